/** Plays the orchestrator of one service: it starts and stops its processes, and keeps its DNS. */
import assert from 'node:assert/strict';
import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { freePorts } from '../../harness/free-ports.ts';
import { until } from '../../harness/until.ts';

export interface Pod {
  readonly child: ChildProcess;
  readonly dataDir: string;
  readonly address: string;
  /** True once the process has sent `'ready'`. */
  isReady: boolean;
}

export class Platform {
  readonly pods: Pod[] = [];
  readonly folder: string;
  readonly #onMessage: (pod: Pod, message: never) => void;

  /** @param onMessage receives every message of a process but `'ready'`. */
  constructor(folder: string, onMessage: (pod: Pod, message: never) => void) {
    this.folder = mkdtempSync(join(folder, 'service-'));
    this.#onMessage = onMessage;
    process.prependListener('exit', () => {
      for (const { child } of this.pods) child.kill('SIGKILL');
    });
  }

  newDirectory(): string {
    return mkdtempSync(join(this.folder, 'data-'));
  }

  /** Starts an instance, and waits until it is ready. */
  async start(program: string, dataDir = this.newDirectory()): Promise<void> {
    const address = `127.0.0.1:${await freePorts(1)}`;
    const child = fork(program, [dataDir, address, this.folder], { execArgv: [] });
    const pod: Pod = { child, dataDir, address, isReady: false };
    child.on('message', (message) => {
      if (message === 'ready') pod.isReady = true;
      else this.#onMessage(pod, message as never);
    });
    this.pods.push(pod);
    this.#publish();
    await until(`${address} is ready`, () => {
      assert.equal(child.exitCode ?? child.signalCode, null, `${address} has exited`);
      return pod.isReady;
    });
  }

  /** Starts several instances at once, with empty directories. */
  async startAll(program: string, count: number): Promise<void> {
    await Promise.all(Array.from({ length: count }, () => this.start(program)));
  }

  /** Sends a signal to pods at once, and waits until they have exited. */
  async stop(pods: readonly Pod[], signal: NodeJS.Signals): Promise<void> {
    await Promise.all(
      pods.map(async (pod) => {
        assert(pod.child.kill(signal), `${pod.address} has exited by itself`);
        await once(pod.child, 'exit');
        this.pods.splice(this.pods.indexOf(pod), 1);
        this.#publish();
      }),
    );
  }

  #publish(): void {
    const file = join(this.folder, 'dns');
    writeFileSync(`${file}.new`, JSON.stringify(this.pods.map(({ address }) => address)));
    renameSync(`${file}.new`, file);
  }
}
