/**
 * `npm run bench cost` counts what one write costs each of three durable servers, beside a release.
 * One session sets 100 bytes, and waits for each reply. Needs Linux and strace.
 *
 *     --beside REV     a release or commit; the newest release by default. It may be repeated
 *     --node 26        runs everything on this version of Node, fetched from the npm registry
 *     --follower       writes through a follower, instead of the leader
 *     --details        also lists the system calls, and the functions that allocate
 *     --warmup 20000   the writes before the first count
 *     --writes 500     the writes of a round
 *     --rounds 15      the rounds for CPU time, trips and turns, in which the sides alternate
 */
import { parseArgs } from 'node:util';
import { command, whole } from '../../checks/harness/command-line.ts';
import { NEWEST_RELEASE } from '../../checks/harness/release-table.ts';
import { buildOf, built, isCommit } from './compare/builds.js';
import { type Cluster, THREE_DURABLE } from './compare/cluster.js';
import { withClusters } from './compare/contest.js';
import { quorate } from './compare/contestants.js';
import { isOtherNode, runOnNode } from './compare/other-node.js';
import { setData } from './compare/requests.js';
import { call, closeSession, openSession } from './compare/session.js';
import { quantile, rounded, tableHead, tableRow } from './compare/table.js';
import { ask, type Counters } from './cost/questions.js';
import { traceCalls } from './cost/system-calls.js';

const SET_DATA = setData('/');
const COUNTER_TITLES: Record<keyof Counters, string> = {
  trips: 'trips to a thread',
  turns: 'turns of the event loop',
  cpuUs: 'CPU time, µs',
};
/** `--details` leaves out what has a smaller share of the total. */
const DETAIL_SHARE_MIN = 0.003;

/** Amounts by name. A name may be repeated. */
type Amounts = readonly (readonly [string, number])[];

/** The servers of one build. Each method returns one result for each server, the leader first. */
class Side {
  readonly #cluster: Cluster;
  readonly #port: number;

  constructor(cluster: Cluster, throughFollower: boolean) {
    this.#cluster = cluster;
    this.#port = cluster.ports[throughFollower ? 1 : 0] as number;
  }

  counters(writes: number): Promise<Counters[]> {
    return this.#during(writes, async (server) => {
      const before = await ask(server, 'counters');
      return async () => {
        const { cpuUs, trips, turns } = await ask(server, 'counters');
        return { cpuUs: cpuUs - before.cpuUs, trips: trips - before.trips, turns: turns - before.turns };
      };
    });
  }

  allocations(writes: number): Promise<Amounts[]> {
    return this.#during(writes, async (server) => {
      await ask(server, 'startSampling');
      return () => ask(server, 'stopSampling');
    });
  }

  systemCalls(writes: number): Promise<Amounts[]> {
    return this.#during(writes, ({ pid }) => traceCalls(pid as number));
  }

  /** @param start begins to measure a server, and returns the function that ends that. */
  async #during<T>(writes: number, start: (server: Cluster['members'][number]) => Promise<() => Promise<T>>): Promise<T[]> {
    const session = await openSession(this.#port);
    const stops = await Promise.all(this.#cluster.members.map(start));
    for (let i = 0; i < writes; i++) await call(session, SET_DATA);
    const results = await Promise.all(stops.map((stop) => stop()));
    await closeSession(session);
    return results;
  }
}

async function cost(): Promise<boolean> {
  const { values } = parseArgs({
    options: {
      beside: { type: 'string', multiple: true, default: [NEWEST_RELEASE] },
      node: { type: 'string' },
      follower: { type: 'boolean', default: false },
      details: { type: 'boolean', default: false },
      warmup: { type: 'string', default: '20000' },
      writes: { type: 'string', default: '500' },
      rounds: { type: 'string', default: '15' },
    },
  });
  if (isOtherNode(values.node)) return runOnNode(values.node);
  const [warmup, writes, rounds] = [
    whole('warmup', values.warmup, 0),
    whole('writes', values.writes, 1),
    whole('rounds', values.rounds, 1),
  ];
  const unknown = values.beside.find((name) => !isCommit(name));
  if (unknown !== undefined) throw new RangeError(`--beside must be a release or a commit that this clone has, not '${unknown}'`);
  // Each child process and each folder has a listener that removes it at exit.
  process.setMaxListeners(0);
  const programs = [...values.beside.map((commit) => buildOf(commit).pathOf('bin')), undefined];
  const contestants = programs.map((program) => quorate({ program, nodeOptions: ['--import', built('cost/probe.js')] }));
  const names = [...values.beside, 'this build'];

  /** @param bySide the amounts of each side, round and server. */
  const printRows = (title: string, bySide: readonly (readonly number[])[][]): void => {
    for (const [side, byRound] of bySide.entries()) {
      const columns = [...[0, 1, 2].map((server) => byRound.map((amounts) => amounts[server] as number)), byRound.map(sum)];
      const ratios = byRound.map((amounts, round) => sum(amounts) / sum(bySide[0]?.[round] ?? []));
      const cells = columns.map((column) => rounded(quantile(column, 0.5) / writes));
      console.log(
        tableRow([side === 0 ? title : '', names[side] as string, ...cells, side === 0 ? '' : rounded(quantile(ratios, 0.5), 2)]),
      );
    }
  };

  await withClusters(contestants, THREE_DURABLE, async (clusterOf) => {
    const sides = contestants.map((contestant) => new Side(clusterOf(contestant), values.follower));
    for (let done = 0; done < warmup; done += writes) for (const side of sides) await side.counters(writes);
    const counters = sides.map((): Counters[][] => []);
    for (let round = 0; round < rounds; round++) for (const [i, side] of sides.entries()) counters[i]?.push(await side.counters(writes));
    // Sampling and tracing slow a server down, so each has a round of its own.
    const traced = { 'bytes allocated': [] as Amounts[][], 'system calls': [] as Amounts[][] };
    for (const side of sides) {
      traced['bytes allocated'].push(await side.allocations(writes));
      traced['system calls'].push(await side.systemCalls(writes));
    }
    console.log(tableHead([`one write on Node ${process.versions.node}`, '', 'leader', 'follower', 'follower', 'all', `÷ ${names[0]}`]));
    for (const [title, bySide] of Object.entries(traced))
      printRows(
        title,
        bySide.map((byServer) => [byServer.map(totalOf)]),
      );
    for (const [key, title] of Object.entries(COUNTER_TITLES) as [keyof Counters, string][])
      printRows(
        title,
        counters.map((byRound) => byRound.map((byServer) => byServer.map((each) => each[key]))),
      );
    if (values.details) for (const [title, bySide] of Object.entries(traced)) printDetails(title, bySide.at(-1)?.flat() ?? [], writes);
  });
  return true;
}

function printDetails(title: string, amounts: Amounts, writes: number): void {
  const byName = new Map<string, number>();
  for (const [name, amount] of amounts) byName.set(name, (byName.get(name) ?? 0) + amount);
  const least = DETAIL_SHARE_MIN * totalOf(amounts);
  console.log(tableHead([`${title} by this build`, 'all']));
  for (const [name, amount] of [...byName].sort(([, a], [, b]) => b - a))
    if (amount >= least) console.log(tableRow([name, rounded(amount / writes)]));
}

function totalOf(amounts: Amounts): number {
  return sum(amounts.map(([, amount]) => amount));
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, number) => total + number, 0);
}

await command(cost);
