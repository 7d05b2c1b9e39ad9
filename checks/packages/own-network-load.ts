/**
 * Writes to the three servers of the page "On your own network", kills them in turn, and counts the
 * writes that they have. It runs beside that page's files, and prints a `LoadResult`.
 */
import assert from 'node:assert/strict';
import { setTimeout as pause } from 'node:timers/promises';
import { Worker } from 'node:worker_threads';
import { Client, type Connector, isZooKeeperError, mediumConnector } from 'quorate';
import { tcpConnector } from 'quorate/node';

export interface Load {
  readonly kills: number;
  readonly writesMin: number;
  /** The client ports of servers that use TCP instead of the medium. */
  readonly tcpPorts?: readonly number[];
}

export interface LoadResult {
  readonly writes: number;
  /** The peak memory of the process, with its three servers. */
  readonly peakBytes: number;
}

const SIDS = [1, 2, 3];
const WRITERS = 16;
const WRITES_BETWEEN_KILLS = 500;

const { kills, writesMin, tcpPorts }: Load = JSON.parse(process.argv[2] as string);
const { medium } = await import(new URL('medium.mjs', import.meta.url).href);

function start(sid: number): Worker {
  return new Worker(new URL('server.mjs', import.meta.url), { workerData: { sid } });
}

function connectorTo(servers: readonly number[]): Connector {
  if (tcpPorts !== undefined) return tcpConnector(servers.map((sid) => `127.0.0.1:${tcpPorts[sid - 1]}`).join());
  return mediumConnector({ medium, servers });
}

function connect(servers: readonly number[]): Promise<Client> {
  return Client.connect({ connector: connectorTo(servers), connectTimeoutMs: 120_000, sessionTimeoutMs: 40_000 });
}

const workers = SIDS.map(start);
const client = await connect(SIDS);
let writes = 0;
let killed = 0;

/** Changes one znode again and again. Returns its last version that was acknowledged. */
async function write(path: string): Promise<number> {
  let version = 0;
  while (killed < kills || writes < writesMin) {
    try {
      const stat = await client.setData(path, 'x'.repeat(20));
      assert(stat.version > version, `${path} has gone back from version ${version}`);
      version = stat.version;
      writes++;
    } catch (error) {
      if (!isZooKeeperError(error, 'CONNECTION_LOSS')) throw error;
    }
  }
  return version;
}

async function furtherWrites(): Promise<void> {
  for (const goal = writes + WRITES_BETWEEN_KILLS; writes < goal;) await pause(10);
}

const paths = Array.from({ length: WRITERS }, (_, i) => `/${i}`);
for (const path of paths) await client.ensurePath(path);
const writing = Promise.all(paths.map(write));
for (; killed < kills; killed++) {
  const sid = SIDS.length - (killed % SIDS.length);
  await furtherWrites();
  await workers[sid - 1]?.terminate();
  // Every other server stays down until the rest has gone on without it.
  if (killed % 2 === 0) await furtherWrites();
  workers[sid - 1] = start(sid);
}
const versions = await writing;
for (const sid of SIDS) {
  const reader = await connect([sid]);
  await reader.sync('/');
  for (const [i, path] of paths.entries())
    assert((await reader.getData(path)).stat.version >= (versions[i] as number), `server ${sid} has lost a write to ${path}`);
}
const result: LoadResult = { writes, peakBytes: process.resourceUsage().maxRSS * 1024 };
process.stdout.write(`${JSON.stringify(result)}\n`, () => process.exit());
