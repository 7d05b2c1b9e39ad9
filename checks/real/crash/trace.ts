/**
 * Runs servers under strace and sends one write at a time. Each write must be appended to the log
 * and flushed before it is acknowledged to the leader or the client.
 */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { connect } from '@quorate/node';
import type { Sid } from '@quorate/zab';
import { ask } from '../../harness/ask.ts';
import { foundEnsemble } from '../../harness/quorate.ts';
import type { ServerProcess } from '../../harness/server-process.ts';
import { readSystemCalls, type SystemCall } from './system-calls.ts';

const SERVERS = 3;
const WRITES = 50;
/** The size of every second write. The event loop does not wait for the flush of so much. */
const LARGE_BYTES = 20_000;
/** strace slows a server down. */
const START_MS_MAX = 60_000;
const SETTINGS: readonly string[] = ['tickTime=4000'];
/**
 * The most writes during whose flush a follower may send something. A heartbeat, sent every two
 * seconds, can fall into a flush.
 */
const HEARTBEATS_MAX = WRITES / 10;
/** The number of characters of a call that a report shows. */
const TEXT_SHOWN = 200;
const TRACED_CALLS = 'fdatasync,fsync,pwrite64,pwritev,pwritev2,write,writev,sendto,sendmsg';
const SOCKET_CALLS: ReadonlySet<string> = new Set(['write', 'writev', 'sendto', 'sendmsg']);
const LOG_CALLS: ReadonlySet<string> = new Set(['pwrite64', 'pwritev', 'pwritev2', 'write', 'writev']);
const FLUSH_CALLS: ReadonlySet<string> = new Set(['fdatasync', 'fsync']);

export interface TraceResult {
  /** The role of each traced server. */
  readonly modes: readonly string[];
  /** The number of writes checked, over all servers. */
  readonly writes: number;
  readonly faults: readonly string[];
}

/** Traces every server with a client of its own, which covers both leader and followers. */
export async function traceWrites(program: string, folder: string): Promise<TraceResult> {
  const traceOf = (sid: Sid): string => join(folder, `trace-${sid}`);
  const launcher = (sid: Sid): readonly string[] => [
    'strace',
    '-f',
    '-yy',
    '-s',
    '65536',
    '-e',
    `trace=${TRACED_CALLS}`,
    '-o',
    traceOf(sid),
  ];
  const servers = await foundEnsemble({ program, folder, servers: SERVERS, settings: SETTINGS, launcher });
  const modes: string[] = [];
  try {
    await Promise.all(servers.map((server) => server.start(START_MS_MAX)));
    for (const server of servers) {
      modes.push(/^Mode: (\w+)$/m.exec(await ask(server.address, 'srvr'))?.[1] ?? 'nothing');
      await writeOneByOne(server);
    }
  } finally {
    await Promise.all(servers.map((server) => server.kill()));
  }
  const faults: string[] = [];
  for (const [i, server] of servers.entries()) {
    const calls = readSystemCalls(await readFile(traceOf(server.sid), 'latin1'));
    const early: string[] = [];
    for (let write = 0; write < WRITES; write++) {
      const way = { calls, path: pathOf(server, write), clientPort: server.port, isLeader: modes[i] === 'leader' };
      const fault = faultOf(way, early);
      if (fault !== undefined) faults.push(`server ${server.sid}, ${modes[i]}: ${fault}`);
    }
    if (early.length > HEARTBEATS_MAX) faults.push(`server ${server.sid}, ${modes[i]}: ${early.length} times early, as in ${early[0]}`);
  }
  return { modes, writes: SERVERS * WRITES, faults };
}

/** Returns a unique path, which identifies a write both in the log and in the reply. */
function pathOf({ sid }: ServerProcess, write: number): string {
  return `/traced-${sid}-${write}-`;
}

async function writeOneByOne(server: ServerProcess): Promise<void> {
  await using client = await connect(`127.0.0.1:${server.port}`, { sessionTimeoutMs: 60_000 });
  for (let write = 0; write < WRITES; write++)
    await client.create(pathOf(server, write), new Uint8Array(write % 2 === 0 ? 0 : LARGE_BYTES));
}

interface Way {
  readonly calls: readonly SystemCall[];
  readonly path: string;
  readonly clientPort: number;
  readonly isLeader: boolean;
}

/**
 * Returns the fault in the system calls of one write, if any. Adds to `earlySends` if a follower
 * sent something before the flush ended.
 */
function faultOf({ calls, path, clientPort, isLeader }: Way, earlySends: string[]): string | undefined {
  const append = calls.find((call) => LOG_CALLS.has(call.name) && call.target.includes('/segment-') && call.text.includes(path));
  if (append === undefined) return `${path} was not written to the log`;
  const flush = calls.find((call) => FLUSH_CALLS.has(call.name) && call.target === append.target && call.begun > append.done);
  if (flush?.succeeded !== true) return `${path} was written to the log, which was not flushed`;
  const sent = calls.filter((call) => SOCKET_CALLS.has(call.name) && call.target.startsWith('TCP'));
  // A follower's message may be its ACK. A leader may send meanwhile, based on the others' ACKs.
  const early = sent.find((call) => !isLeader && call.begun > append.begun && call.begun < flush.done);
  if (early !== undefined) earlySends.push(`${path} was not flushed when this was sent: ${early.text.slice(0, TEXT_SHOWN)}`);
  const reply = sent.find((call) => call.target.includes(`:${clientPort}->`) && call.text.includes(path));
  if (reply === undefined) return `${path} was not answered`;
  return reply.begun > flush.done ? undefined : `${path} was answered before it was flushed`;
}
