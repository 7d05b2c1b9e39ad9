/** Starts the measured servers and the load generator, each as a process that `close` ends. */
import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { connect } from '@quorate/node';
import { startApache as launchApache } from '../../../checks/harness/apache.ts';
import { foundEnsemble } from '../../../checks/harness/server-processes.ts';
import { createFolder, DATA_BYTES, FOLDER, type LoadOrder, type LoadResult, ZNODES, znode } from './order.js';

/** The tmpfs of Linux. */
const MEMORY_FOLDER = '/dev/shm';
const SESSIONS_MAX = 64;
export const DURABLE_SERVERS = 3;
/** The start-up timeout of a Quorate server. */
export const START_MS_MAX = 30_000;
/** The bundled `quorate` command. The path is relative to bench/dist. */
export const QUORATE = fileURLToPath(new URL('compare/quorate.js', import.meta.url));

export interface Contestant {
  readonly name: string;
  readonly ports: readonly number[];
  readonly pids: readonly number[];
  close(): Promise<void>;
}

/**
 * Starts Apache ZooKeeper with default JVM flags. It flushes every txn, but its files are in
 * memory, so a flush is almost free.
 */
export async function startApache(): Promise<Contestant> {
  const inMemory = existsSync(MEMORY_FOLDER);
  const { servers, close } = await launchApache(1, { under: inMemory ? MEMORY_FOLDER : tmpdir(), java: [], settings: ['tickTime=2000'] });
  return {
    name: `Apache ZooKeeper 3.8.0, files ${inMemory ? 'on tmpfs' : 'on disk'}`,
    ports: servers.map(({ port }) => port),
    pids: servers.map(({ pid }) => pid),
    close,
  };
}

/** Starts three Apache servers with default settings, which flush every txn to disk. */
export async function startDurableApache(): Promise<Contestant> {
  const { servers, close } = await launchApache(DURABLE_SERVERS, { under: tmpdir(), java: [], settings: ['tickTime=2000'] });
  const ports = servers.map(({ port }) => port);
  return { name: 'Apache ZooKeeper 3.8.0, three servers, on disk', ports, pids: servers.map(({ pid }) => pid), close };
}

/** Starts three `quorate serve` processes with their files on disk. */
export async function startDurableOurs(): Promise<Contestant> {
  const folder = await mkdtemp(join(tmpdir(), 'quorate-durable-'));
  const servers = await foundEnsemble({ program: QUORATE, folder, servers: DURABLE_SERVERS, settings: ['tickTime=2000'] });
  const close = async (): Promise<void> => {
    await Promise.all(servers.map((server) => server.kill()));
    await rm(folder, { recursive: true, force: true });
  };
  try {
    await Promise.all(servers.map((server) => server.start(START_MS_MAX)));
  } catch (error) {
    await close();
    throw error;
  }
  const ports = servers.map(({ port }) => port);
  return { name: 'Quorate, three servers, on disk', ports, pids: servers.map(({ pid }) => pid as number), close };
}

export async function startOurs(): Promise<Contestant> {
  const child = forkBuilt('served.js');
  const port = (await nextMessage(child)) as number;
  return { name: 'Quorate, one server, in memory', ports: [port], pids: [child.pid as number], close: () => end(child) };
}

/** Creates the znodes that the workloads use. */
export async function createZnodes({ ports }: Contestant): Promise<void> {
  await using client = await connect(ports.map((port) => `127.0.0.1:${port}`).join());
  await client.create(FOLDER);
  const paths = Array.from({ length: ZNODES }, (_, index) => znode(index));
  await Promise.all(paths.map((path) => client.create(path, new Uint8Array(DATA_BYTES))));
  await Promise.all(Array.from({ length: SESSIONS_MAX }, (_, session) => client.create(createFolder(session))));
}

export class LoadGenerator {
  readonly #process = forkBuilt('load.js');

  async run(order: LoadOrder): Promise<LoadResult> {
    if (order.sessions > SESSIONS_MAX) throw new RangeError(`at most ${SESSIONS_MAX} sessions`);
    this.#process.send(order);
    return (await nextMessage(this.#process)) as LoadResult;
  }

  close(): Promise<void> {
    return end(this.#process);
  }
}

/** Forks a bundle. The path is relative to bench/dist. */
function forkBuilt(file: string): ChildProcess {
  return fork(fileURLToPath(new URL(`compare/${file}`, import.meta.url)));
}

/** Resolves with the child's next message. Rejects if it exits; it prints the reason itself. */
function nextMessage(child: ChildProcess): Promise<unknown> {
  return new Promise((resolve, reject) => {
    const onExit = (code: number | null): void => reject(new Error(`${child.spawnargs.join(' ')} has ended with the status ${code}`));
    child.once('exit', onExit);
    child.once('message', (message) => {
      child.off('exit', onExit);
      resolve(message);
    });
  });
}

async function end(child: ChildProcess): Promise<void> {
  if (child.exitCode !== null) return;
  const gone = once(child, 'exit');
  child.disconnect();
  await gone;
}
