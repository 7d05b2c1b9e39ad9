/** Runs a service under tools that restart it if a file of its project changes. */
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { freePorts } from '../harness/free-ports.ts';
import { until } from '../harness/until.ts';

/** The settings that keep the tools from calling their makers' servers. */
export const OFFLINE = {
  NO_UPDATE_NOTIFIER: '1',
  PM2_DISCRETE_MODE: 'true',
  PM2_DISABLE_VERSION_CHECK: 'true',
  PM2_NO_INTERACTION: 'true',
};

/** The time after which a process counts as left alone. A host tidies its folder every 5 s. */
const CALM_MS = 7_000;

export interface Watcher {
  /** The command that runs the service. */
  readonly command: readonly string[];
  /** The folder in the project that has the data. */
  readonly data?: string;
}

/** Checks that a service with each kind of store starts once, and once more after a save. */
export async function tryWatcher(project: string, { command, data = 'data' }: Watcher): Promise<void> {
  const folder = mkdtempSync(join(project, 'watched-'));
  const ports = await freePorts(2);
  const save = (version: string): void => writeFileSync(join(folder, 'service.mjs'), service(data, ports, version));
  save('first');
  await using run = new WatchedRun(project, folder, command);
  await run.says('first is calm');
  assert.equal(run.count('first starts'), 1, run.output);
  // The founding of an ensemble writes instance.json, so nodemon restarts this version.
  save('founder');
  await run.says('founder is calm');
  save('member');
  await run.says('member is calm');
  assert.equal(run.count('member starts'), 1, run.output);
}

function service(data: string, [member, peer]: readonly number[], version: string): string {
  const listen = `127.0.0.1:${member}`;
  const options = { name: 'shop', dataDir: `${data}/member`, listen, members: [listen], founders: 1 };
  const places = [`file:./${data}/coordination`, ...(version === 'first' ? [] : [{ join: options }])];
  return `
import { defineMachine } from 'quorate/machine';
import { startMachine, startServer } from 'quorate/node';
import { openCoordinator } from 'quorate/service';

console.log('${version} starts');
for (const where of ${JSON.stringify(places)}) {
  const coordinator = await openCoordinator(where);
  await coordinator.locks.request('a', () => {});
  coordinator.job('tick', '* * * * * *', () => {});
}
await (await startServer({ dataDir: '${data}/server', autocreate: true, client: false })).ready();
const counter = defineMachine({ name: 'counter', initial: () => ({ n: 0 }), commands: { add: (state) => ++state.n } });
await (await startMachine(counter, { sid: 1, dataDir: '${data}/machine', peers: { 1: '127.0.0.1:${peer}' } })).submit('add');
setTimeout(() => console.log('${version} is calm'), ${CALM_MS});
`;
}

/** A watcher, with all its processes. */
class WatchedRun implements AsyncDisposable {
  output = '';
  readonly #ended: Promise<unknown>;
  readonly #stop: () => void;

  constructor(project: string, folder: string, [file = '', ...args]: readonly string[]) {
    const path = join(project, 'node_modules/.bin') + delimiter + process.env.PATH;
    const env = { ...process.env, ...OFFLINE, PATH: path, PM2_HOME: `${folder}.pm2` };
    const child = spawn(file, args, { cwd: folder, env, detached: true });
    for (const stream of [child.stdout, child.stderr]) stream.setEncoding('utf8').on('data', (text) => (this.output += text));
    // This is Ctrl-C. After a kill, pm2 would leave the service behind.
    this.#stop = () => void (child.exitCode === null && process.kill(-(child.pid as number), 'SIGINT'));
    process.on('exit', this.#stop);
    this.#ended = once(child, 'close');
  }

  count(text: string): number {
    return this.output.split(text).length - 1;
  }

  says(text: string): Promise<void> {
    return until(text, () => this.count(text) > 0).catch(() => assert.fail(`no "${text}" in:\n${this.output}`));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    process.off('exit', this.#stop);
    this.#stop();
    await this.#ended;
  }
}
