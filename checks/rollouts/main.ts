/**
 * Rolling updates of real processes that use `joinEnsemble`, under writes. Each old instance is
 * killed and loses its directory. Updates with and without surge take turns.
 *
 *     --updates N     the number of rolling updates (30)
 *     --instances N   the size of the service; by default, one of three and one of five
 *     --upgrade       begins with the last release, and upgrades it in two ways
 */
import assert from 'node:assert/strict';
import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { bundle, inTemporaryFolder } from '../harness/bundle.ts';
import { command, whole } from '../harness/command-line.ts';
import { freePorts } from '../harness/free-ports.ts';
import { releasedProgram } from '../harness/released.ts';
import { until } from '../harness/until.ts';
import type { Report } from './instance.ts';

const PROGRAM = new URL('./instance.ts', import.meta.url);
const RELEASE = { name: '0.2.0', commit: '745a66e' };

interface Pod {
  readonly child: ChildProcess;
  readonly dataDir: string;
  readonly address: string;
  isReady: boolean;
  writes: number;
  stored?: readonly string[];
}

class Deployment {
  readonly pods: Pod[] = [];
  readonly #folder: string;
  readonly #acknowledged: string[] = [];
  #lastWriteMs: number | undefined;
  #longestPauseMs = 0;

  constructor(folder: string) {
    this.#folder = mkdtempSync(join(folder, 'service-'));
    process.on('exit', () => {
      for (const { child } of this.pods) child.kill('SIGKILL');
    });
  }

  /** Starts an instance, and waits until it is ready. */
  async start(program: string, dataDir = mkdtempSync(join(this.#folder, 'data-'))): Promise<void> {
    const address = `127.0.0.1:${await freePorts(1)}`;
    const child = fork(program, [dataDir, address, join(this.#folder, 'dns')], { execArgv: [] });
    const pod: Pod = { child, dataDir, address, isReady: false, writes: 0 };
    child.on('message', (report: Report) => this.#onReport(pod, report));
    this.pods.push(pod);
    this.#publish();
    await until(`${address} is ready`, () => {
      assert.equal(child.exitCode, null, `${address} has exited`);
      return pod.isReady;
    });
  }

  async stop(pod: Pod, signal: NodeJS.Signals): Promise<void> {
    assert(pod.child.kill(signal), `${pod.address} has exited by itself`);
    await once(pod.child, 'exit');
    this.pods.splice(this.pods.indexOf(pod), 1);
    this.#publish();
  }

  async update(program: string, hasSurge: boolean, signal: NodeJS.Signals = 'SIGKILL'): Promise<void> {
    for (const old of [...this.pods]) {
      if (hasSurge) await this.start(program);
      await this.stop(old, signal);
      rmSync(old.dataDir, { recursive: true });
      if (!hasSurge) await this.start(program);
    }
    // With surge, the update ends with a kill. The next one must wait for a readiness after that.
    const last = this.pods.at(-1) as Pod;
    last.isReady = false;
    last.child.send('ready?');
    await until(`${last.address} is ready again`, () => last.isReady);
  }

  /** Checks that every instance writes and has every acknowledged write, and stops them all. */
  async finish(title: string): Promise<void> {
    const [acknowledged, before] = [[...this.#acknowledged], this.pods.map(({ writes }) => writes)];
    await until('all instances write', () => this.pods.every(({ writes }, index) => writes > (before[index] as number) + 2));
    for (const { child } of this.pods) child.send('stored?');
    await until('all instances list their data', () => this.pods.every(({ stored }) => stored !== undefined));
    for (const pod of [...this.pods]) {
      const stored = new Set(pod.stored);
      assert.equal(acknowledged.filter((name) => !stored.has(name)).length, 0, `${pod.address} has lost acknowledged writes`);
      await this.stop(pod, 'SIGKILL');
    }
    console.log(
      `${title}: ${acknowledged.length} acknowledged writes, none lost; the longest pause was ${Math.round(this.#longestPauseMs)} ms`,
    );
  }

  #onReport(pod: Pod, report: Report): void {
    if (report === 'ready') pod.isReady = true;
    else if ('stored' in report) pod.stored = report.stored;
    else {
      const nowMs = performance.now();
      this.#longestPauseMs = Math.max(this.#longestPauseMs, nowMs - (this.#lastWriteMs ?? nowMs));
      this.#lastWriteMs = nowMs;
      this.#acknowledged.push(report.acknowledged);
      pod.writes++;
    }
  }

  #publish(): void {
    const file = join(this.#folder, 'dns');
    writeFileSync(`${file}.new`, JSON.stringify(this.pods.map(({ address }) => address)));
    renameSync(`${file}.new`, file);
  }
}

await command(() => {
  const { values } = parseArgs({
    options: { updates: { type: 'string', default: '30' }, instances: { type: 'string' }, upgrade: { type: 'boolean', default: false } },
  });
  const updates = whole('updates', values.updates, 1);
  const sizes = values.instances === undefined ? [3, 5] : [whole('instances', values.instances, 3)];
  return inTemporaryFolder(async (folder) => {
    const current = await bundle(PROGRAM, { folder });
    const first = values.upgrade ? await releasedProgram(RELEASE.commit, PROGRAM, join(folder, 'release')) : current;
    const deploy = async (size: number): Promise<Deployment> => {
      const deployment = new Deployment(folder);
      await Promise.all(Array.from({ length: size }, () => deployment.start(first)));
      return deployment;
    };
    for (const size of sizes) {
      const deployment = await deploy(size);
      for (const old of values.upgrade ? [...deployment.pods] : []) {
        await deployment.stop(old, 'SIGTERM');
        await deployment.start(current, old.dataDir);
      }
      for (let update = 0; update < updates; update++) await deployment.update(current, update % 2 === 0);
      await deployment.finish(
        `${size} instances, ${values.upgrade ? `upgraded from ${RELEASE.name} in place, ` : ''}${updates} rolling updates`,
      );
      if (!values.upgrade) continue;
      const replaced = await deploy(size);
      await replaced.update(current, true, 'SIGTERM');
      await replaced.finish(`${size} instances of ${RELEASE.name}, replaced by a rolling update`);
    }
    return true;
  });
});
