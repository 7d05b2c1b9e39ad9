/**
 * `npm run bench timeline` shows where the time of one durable write goes in three server
 * processes. Lower bounds are measured in alternation with it. Needs Linux.
 *
 *     --writes 3000    the number of measured writes through each of two servers
 *     --node PATH      the Node executable of the servers
 *     --program PATH   another build of the `quorate` command
 */
import { readFileSync } from 'node:fs';
import type { Socket } from 'node:net';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { command, whole } from '../../checks/harness/command-line.ts';
import { built } from './compare/builds.js';
import { Cluster, type Launcher, THREE_DURABLE } from './compare/cluster.js';
import { quorate } from './compare/contestants.js';
import { setData } from './compare/requests.js';
import { call, dial, ERR_OFFSET, exchange, openSession } from './compare/session.js';
import { quantile, rounded, tableHead, tableRow } from './compare/table.js';
import { BareLog } from './timeline/bare-log.js';
import { MARKS_FILE, type Mark, nowUs } from './timeline/marks.js';
import { stepsOf, type Write } from './timeline/steps.js';

/** The number of operations of one kind before the next kind has its turn. */
const BLOCK = 100;
const BOUND_BLOCK = 30;
const SET_DATA = setData('/');
/** The requests that a bare server knows. */
const ECHO = Buffer.from('e');
const WRITE = Buffer.from('w');

/** The measurements through one server. */
interface Column {
  readonly writes: Write[];
  /** The durations of each lower bound. */
  readonly bounds: Map<string, number[]>;
}

async function timeline(): Promise<boolean> {
  const { values } = parseArgs({
    options: { writes: { type: 'string', default: '3000' }, node: { type: 'string' }, program: { type: 'string' } },
  });
  const blocks = Math.ceil(whole('writes', values.writes, 1) / BLOCK);
  const node = resolve(values.node ?? process.execPath);
  const program = values.program && resolve(values.program);
  await using real = await Cluster.create(quorate({ node, program, nodeOptions: ['--import', built('timeline/probe.js')] }), THREE_DURABLE);
  await using bare = await Cluster.create(bareServers(node), THREE_DURABLE);
  for (const cluster of [real, bare]) {
    cluster.start();
    await cluster.serving();
  }
  using log = new BareLog(join(real.members[0]?.home as string, 'bare-log'));
  const sessions = await Promise.all(real.ports.slice(0, 2).map(openSession));
  const bareSockets = bare.ports.slice(0, 2).map(dial);
  const measure = async (): Promise<Column[]> => {
    const columns = sessions.map((): Column => ({ writes: [], bounds: new Map() }));
    for (let block = 0; block < blocks; block++) {
      for (const [entry, { writes, bounds }] of columns.entries()) {
        for (let i = 0; i < BLOCK; i++) writes.push(await write(sessions[entry] as Socket));
        await measureBounds(bounds, bareSockets[entry] as Socket, log);
      }
    }
    return columns;
  };
  // The first pass warms up the JIT compiler.
  await measure();
  const columns = await measure();
  for (const socket of [...sessions, ...bareSockets]) socket.destroy();
  await real.stop('SIGTERM');
  const marks = real.members.map(({ home }) => JSON.parse(readFileSync(join(home, MARKS_FILE), 'utf8')) as Mark[]);
  print(columns, marks);
  return true;
}

function bareServers(node: string): Launcher {
  return {
    name: 'the bare server',
    configure: ({ port }, [leader]) => [node, built('timeline/bare-server.js'), String(port), String(leader?.port)],
    async leads(port) {
      const socket = dial(port).on('error', () => {});
      const followers = await askBare(socket, ECHO).catch(() => undefined);
      socket.destroy();
      return followers && followers.toString() === '2';
    },
  };
}

/** A bare server answers with one letter, which has no frame. */
function askBare(socket: Socket, request: Buffer): Promise<Buffer> {
  return exchange(socket, request, () => true);
}

async function write(session: Socket): Promise<Write> {
  const sentUs = nowUs();
  const reply = await call(session, SET_DATA);
  return { sentUs, answeredUs: nowUs(), counter: reply.readUInt32BE(ERR_OFFSET - 4) };
}

async function measureBounds(durations: Map<string, number[]>, bare: Socket, log: BareLog): Promise<void> {
  const bounds = {
    'bound: three bare processes with the same hops and flushes': () => askBare(bare, WRITE),
    'bound: one round trip on loopback': () => askBare(bare, ECHO),
    'bound: one write and flush in the event loop': async () => log.append(),
    'bound: the same with two hand-overs to the thread pool': () => log.appendInPool(),
  };
  for (const [title, operation] of Object.entries(bounds)) {
    for (let i = 0; i < BOUND_BLOCK; i++) {
      const startUs = nowUs();
      await operation();
      add(durations, title, nowUs() - startUs);
    }
  }
}

function add(durations: Map<string, number[]>, title: string, us: number): void {
  if (!durations.has(title)) durations.set(title, []);
  if (Number.isFinite(us)) durations.get(title)?.push(us);
}

function print(columns: readonly Column[], marks: readonly (readonly Mark[])[]): void {
  const durations = columns.map(({ writes, bounds }, entry) => {
    const steps = new Map<string, number[]>();
    for (const write of writes) for (const [title, us] of stepsOf(write, marks, entry)) add(steps, title, us);
    return new Map([...steps, ...bounds]);
  });
  const cells = (us: readonly number[] = []): string[] =>
    [0.5, 0.99].map((share) => (us.length === 0 ? '–' : rounded(Math.round(quantile(us, share)))));
  console.log(tableHead(['µs', 'through the leader: median', 'p99', 'through a follower: median', 'p99']));
  for (const title of durations[1]?.keys() ?? [])
    console.log(tableRow([title, ...durations.flatMap((column) => cells(column.get(title)))]));
}

await command(timeline);
