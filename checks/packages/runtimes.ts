/** Runs the installed package on Bun and Deno, whose modules differ from Node's in details. */
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { cpSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { connect } from '@quorate/node';
import { expect, onTestFinished, test } from 'vitest';
import { run } from '../../scripts/run.ts';
import { Authority } from '../harness/certificates.ts';
import { agreement, type EnsembleOptions, foundEnsemble } from '../harness/quorate.ts';
import { withoutSlowDiskWarnings } from '../harness/slow-disk-warnings.ts';
import { IS_LINUX } from '../harness/system.ts';
import { until, WAIT_MS } from '../harness/until.ts';
import { Load, SESSION_TIMEOUT_MS } from '../real/crash/load.ts';
import { Reader } from '../real/crash/read-back.ts';
import { ensure, hashOf } from '../real/crash/rounds.ts';
import { once, projectWith, WORK } from './installed.ts';
import { runExample } from './project.ts';
import { tryReadme } from './readme.ts';

Object.assign(process.env, { DENO_NO_UPDATE_CHECK: '1', DO_NOT_TRACK: '1' });

/** The executable of each runtime within its npm package, and the arguments that run a program. */
const RUNTIMES = {
  Bun: { from: 'bun', executable: 'bin/bun.exe', args: ['--no-install'] },
  Deno: { from: 'deno', executable: 'deno', args: ['run', '--allow-all'] },
} as const;

interface Installed {
  /** A project with the tarball. */
  readonly project: string;
  /** The command that runs a program. */
  readonly runtime: readonly string[];
}

/** The writes that must be acknowledged in each phase of a failover. */
const WRITES_PER_PHASE = 100;

/** A size that takes a peer several reads. */
const LARGE_BYTES = 900_000;

/** The connections that can wait for a listener of Node: the default of `backlog`. */
const QUEUE_LENGTH = 511;

/** Declares the tests of one version. */
export function testRuntime(name: keyof typeof RUNTIMES, version: string): void {
  const { from, executable, args } = RUNTIMES[name];
  const installed = once(async () => {
    const project = await projectWith(`${from}-${version}`, { [from]: version, 'fast-check': '5' });
    // If npm has run no script of Deno's package, this puts the executable in place.
    await run(project, 'npx', '--no-install', from, '--version');
    return { project, runtime: [join(project, 'node_modules', from, executable), ...args] };
  });
  test('three servers on TCP lose no write', async () => tryServers(await installed()));
  test('three servers on TLS lose no write', async () => {
    const authority = await Authority.found('peers');
    await tryServers(await installed(), () => authority.issue('127.0.0.1'));
  });
  test('two processes share file:, and close it without a warning', async () => tryFile(await installed()));
  test('a guest of file: goes on at once if it writes to a host that was killed', async () => tryKilledHost(await installed()));
  test.runIf(IS_LINUX)('a living holder keeps its lock, and a killed one loses it', async () => {
    const { holder, ask } = await lockedOnNode(await installed());
    expect(await ask(QUEUE_LENGTH - 1)).toBe('result LOCKED\n');
    holder.child.kill('SIGKILL');
    expect((await holder.stop()).printed).toBe('result taken\n');
    expect(await ask(1)).toMatch(/result taken\n$/);
  });
  test.runIf(IS_LINUX)('a frozen holder whose queue is full keeps its lock, or is shut out', async () => {
    const { holder, ask } = await lockedOnNode(await installed());
    holder.child.kill('SIGSTOP');
    const isOldBun = name === 'Bun' && /^1\.[34]\./.test(version);
    expect(await ask(2 * QUEUE_LENGTH)).toMatch(isOldBun ? /Quorate takes over .*result taken\n$/s : /^result LOCKED\n$/);
  });
  test('a machine keeps a string with half of a surrogate pair', async () => {
    const { project, runtime } = await installed();
    const program = `import { codecOf, defineMachine } from 'quorate/machine';
      const codec = codecOf(defineMachine({ name: 'text', initial: () => [], commands: {} }));
      const text = '\\ud800\\ufeff'.repeat(100);
      console.log(codec.decode(codec.encode([text]))[0] === text);`;
    writeFileSync(join(project, 'surrogate.mjs'), program);
    expect((await runExample(project, [...runtime, 'surrogate.mjs'])).text).toBe('true\n');
  });
  test('the README runs', async () => {
    const { project, runtime } = await installed();
    await tryReadme(project, { runtime });
  });
}

/** Kills the leader under load, and starts it again. Then a follower loses its data. */
async function tryServers({ project, runtime }: Installed, tls?: EnsembleOptions['tls']): Promise<void> {
  const program = join(project, 'node_modules/quorate/dist/esm/bin.js');
  const folder = mkdtempSync(join(WORK, 'servers-'));
  const servers = await foundEnsemble({ program, runtime, folder, servers: 3, settings: ['snapCount=100'], tls });
  for (const server of servers) onTestFinished(() => server.kill());
  await Promise.all(servers.map((server) => server.start()));
  const serverThatIs = async (mode: string) => {
    let modes: (string | undefined)[] = [];
    await until(`a server is ${mode}`, async () => {
      modes = await Promise.all(servers.map((server) => server.mode()));
      return modes.includes(mode);
    });
    return servers[modes.indexOf(mode)] ?? assert.fail();
  };

  const hosts = servers.map(({ address }) => address).join();
  const load = await Load.connect(hosts, 2);
  onTestFinished(() => load.close());
  await using client = await connect(hosts, { sessionTimeoutMs: SESSION_TIMEOUT_MS });
  await ensure(client, '/created/ledger');
  load.turnTo('/created/ledger');
  await client.create('/large', randomBytes(LARGE_BYTES));
  const writesGoOn = async (): Promise<void> => {
    const goal = load.counts.acknowledged + WRITES_PER_PHASE;
    await until('writes are acknowledged', () => load.failure !== undefined || load.counts.acknowledged >= goal);
    assert.ifError(load.failure);
  };

  load.run();
  await writesGoOn();
  const leader = await serverThatIs('leader');
  await leader.kill();
  await writesGoOn();
  await leader.start();
  await writesGoOn();
  await load.stop();

  const follower = await serverThatIs('follower');
  await follower.kill();
  emptyStore(follower.home);
  await follower.start();

  for (const server of servers) {
    await until('the server serves', async () => (await server.mode()) !== undefined);
    const reader = await Reader.connect(server);
    onTestFinished(() => reader.close());
    expect(await reader.faults(load, load.folders)).toEqual([]);
  }
  await agreement(servers, hashOf, WAIT_MS);
}

function emptyStore(home: string): void {
  const data = join(home, 'data');
  for (const name of readdirSync(data)) if (name !== 'myid') rmSync(join(data, name), { recursive: true });
}

/** The first process hosts the server. When it closes, the second takes over. */
async function tryFile({ project, runtime }: Installed): Promise<void> {
  const program = copyInto(project, 'counting-instance.mjs');
  const folder = mkdtempSync(join(WORK, 'file-'));
  const host = await startProgram([...runtime, program], folder, 'count');
  const guest = await startProgram([...runtime, program], folder, 'count');
  expect(await host.stop()).toEqual({ status: 0, printed: 'count 1\ncount 3\n' });
  expect(await guest.stop()).toEqual({ status: 0, printed: 'count 2\ncount 4\n' });
}

async function tryKilledHost({ project, runtime }: Installed): Promise<void> {
  const program = copyInto(project, 'counting-instance.mjs');
  const folder = mkdtempSync(join(WORK, 'file-'));
  const host = await startProgram([...runtime, program], folder, 'count');
  const guest = await startProgram([...runtime, program, String(host.child.pid)], folder, 'count');
  expect(await guest.stop()).toEqual({ status: 0, printed: 'count 2\ncount 3\n' });
}

/** Locks a new directory. `ask` tries for it on the other runtime, and returns what that prints. */
async function lockedOnNode({ project, runtime }: Installed) {
  const program = copyInto(project, 'lock-taker.mjs');
  const folder = mkdtempSync(join(WORK, 'lock-'));
  const holder = await startProgram([process.execPath, program, folder], folder, 'result');
  const ask = async (attempts: number): Promise<string> => {
    const asker = await startProgram([...runtime, program, folder, String(attempts)], folder, 'result');
    return (await asker.stop()).printed;
  };
  return { holder, ask };
}

/** Returns the path of the copy, from which the program finds the installed package. */
function copyInto(project: string, program: string): string {
  cpSync(join(import.meta.dirname, program), join(project, program));
  return join(project, program);
}

/** Waits until the program has printed a word. `stop` ends its input, and awaits its end. */
async function startProgram([file = '', ...args]: readonly string[], cwd: string, word: string) {
  const child = spawn(file, args, { cwd });
  onTestFinished(() => void child.kill('SIGKILL'));
  let printed = '';
  let hasEnded = false;
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk) => (printed += chunk));
  child.once('close', () => (hasEnded = true));
  await until(`a program has printed "${word}"`, () => hasEnded || printed.includes(word));
  return {
    child,
    async stop() {
      child.stdin.destroy();
      await until('a program has ended', () => hasEnded);
      return { status: child.exitCode, printed: withoutSlowDiskWarnings(printed) };
    },
  };
}
