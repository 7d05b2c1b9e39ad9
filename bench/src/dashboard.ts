/**
 * What the dashboard costs one server in memory, on whose admin port it is open: the first look at
 * each view, a large directory, and an open page.
 * The calls are those of the page, at its pace, without a browser.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { connect } from '@quorate/node';
import { type Client, Lock } from 'quorate';
import { freePorts } from '../../checks/harness/free-ports.ts';
import { Cluster, type Launcher, ONE_IN_MEMORY } from './compare/cluster.js';
import { quorate } from './compare/contestants.js';
import { load, prepare } from './compare/load.js';
import { processorMs } from './compare/processes.js';
import { median, type Report } from './report.js';

const CHILDREN = 450_000;
const LOCKS = 200;

/** The sizes of the first part, in which each view is opened once. */
const CROWD = { children: 100_000, locks: 10_000 };

const TOPICS = ['locks', 'elections', 'jobs', 'values', 'queues', 'limiters', 'partitions', 'machines', 'sessions'];

/** The calls with which each view opens. */
const OPENINGS: Record<string, readonly string[]> = {
  health: ['health', 'history'],
  ...Object.fromEntries(TOPICS.map((topic) => [topic, [`list?topic=${topic}`]])),
  'locks, filtered': ['list?topic=locks&find=9999'],
  'one lock': ['line?path=/locks/9999'],
  tree: ['znode?path=/large', 'children?path=/large'],
  'tree, searched': ['znode?path=/large', 'children?path=/large&find=9999'],
  'a script': ['coordination'],
};

/** The calls of each view, with the pauses between them in milliseconds. */
const VIEWS: Record<string, Record<string, number>> = {
  health: { health: 400, history: 5_000, access: 1_000 },
  [`${LOCKS} locks`]: { health: 1_000, 'list?topic=locks': 1_000, access: 1_000 },
  'large directory': { health: 1_000, 'znode?path=/large': 1_000, 'children?path=/large': 1_000, access: 1_000 },
};

type Call = (route: string, body?: object) => Promise<void>;

interface Stage extends AsyncDisposable {
  readonly cluster: Cluster;
  readonly client: Client;
  readonly call: Call;
}

export async function benchDashboard(options: { readonly timeMs: number; readonly rounds: number }, report: Report): Promise<void> {
  await benchOpenings(report);
  await benchOpenPage(options, report);
}

async function benchOpenings(report: Report): Promise<void> {
  await using stage = await startStage(CROWD);
  const { client, call } = stage;
  report.title(`The dashboard: opening each view, with ${CROWD.locks} held locks and a directory of ${CROWD.children} children`);
  await client.create('/touched');
  for (const [version, [name, routes]] of Object.entries(OPENINGS).entries()) {
    // A change through the dashboard empties its caches.
    await call('set', { path: '/touched', version, text: '' });
    report.amounts(name, await beside(client, () => Promise.all(routes.map((route) => call(route)))));
  }
}

async function benchOpenPage({ timeMs, rounds }: { readonly timeMs: number; readonly rounds: number }, report: Report): Promise<void> {
  await using stage = await startStage({ children: CHILDREN, locks: LOCKS });
  const { cluster, client, call } = stage;
  await prepare('zookeeper', cluster.ports[0] as number);

  report.title(`The dashboard: opening a directory of ${CHILDREN} children`);
  await call('health');
  const open = (): Promise<void> => call('znode?path=/large').then(() => call('children?path=/large'));
  report.amounts('the first time', await beside(client, open));
  report.amounts('again', await beside(client, open));
  report.amounts('no page, for as long', await beside(client, () => sleep(20)));

  report.title('The dashboard: the share of a core that an otherwise idle server takes');
  const share = async (): Promise<number> => {
    const before = processorMs(cluster.pids);
    await sleep(timeMs);
    return (100 * (processorMs(cluster.pids) - before)) / timeMs;
  };
  // The server first saves a snapshot, collects its garbage, and compiles the dashboard.
  for (const calls of Object.values(VIEWS)) await withPage(call, calls, () => sleep(timeMs / 2));
  report.amounts('no page', { '%': await share() });
  for (const [name, calls] of Object.entries(VIEWS)) report.amounts(name, { '%': await withPage(call, calls, share) });

  report.title('The dashboard: setData, 8 × 100, with a page ÷ without');
  const order = { protocol: 'zookeeper', work: 'write', on: 'all', sessions: 8, outstanding: 100, warmupMs: 200 } as const;
  const rate = async (): Promise<number> =>
    (await load({ ...order, ports: cluster.ports, pids: cluster.pids, timeMs: timeMs / 6 })).perSecond;
  await rate();
  for (const [name, calls] of Object.entries(VIEWS)) {
    const ratios: number[] = [];
    for (let round = 0, before = await rate(); round < rounds; round++) {
      const [watched, after] = [await withPage(call, calls, rate), await rate()];
      ratios.push((2 * watched) / (before + after));
      before = after;
    }
    report.ratio(`${name}, from ${Math.min(...ratios).toFixed(2)} to ${Math.max(...ratios).toFixed(2)}`, median(ratios));
  }
}

async function startStage({ children, locks }: typeof CROWD): Promise<Stage> {
  const [adminPort] = await freePorts(1);
  const ours = quorate();
  const flags = [`--admin-port=${adminPort}`, '--admin-unrestricted', '--admin-allow-changes'];
  const configure: Launcher['configure'] = (...given) => [...ours.configure(...given), ...flags];
  await using stack = new AsyncDisposableStack();
  const cluster = stack.use(await Cluster.create({ ...ours, configure }, ONE_IN_MEMORY));
  cluster.start();
  await cluster.serving();
  const client = stack.use(await connect(`127.0.0.1:${cluster.ports[0]}`));
  await client.create('/large');
  for (let from = 0; from < children; from += 1_000)
    await client.multi(Array.from({ length: 1_000 }, (_, index) => ({ op: 'create', path: `/large/child-${from + index}` })));
  for (let from = 0; from < locks; from += 100)
    await Promise.all(Array.from({ length: 100 }, (_, index) => new Lock(client, `/locks/${from + index}`).acquire()));
  const call: Call = async (route, body) => {
    const init = body && { method: 'POST', headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) };
    const response = await fetch(`http://127.0.0.1:${adminPort}/dashboard/api/${route}`, init);
    const text = await response.text();
    if (!response.ok) throw new Error(`${route} has failed: ${text}`);
  };
  const kept = stack.move();
  return { cluster, client, call, [Symbol.asyncDispose]: () => kept.disposeAsync() };
}

/** Times work, and the longest of the reads that another client makes meanwhile. */
async function beside(client: Client, work: () => Promise<unknown>): Promise<Record<string, number>> {
  const beganMs = performance.now();
  let [tookMs, longestMs] = [0, 0];
  const working = work().finally(() => (tookMs = performance.now() - beganMs));
  while (tookMs === 0) {
    const askedMs = performance.now();
    await client.exists('/');
    longestMs = Math.max(longestMs, performance.now() - askedMs);
  }
  await working;
  return { ms: tookMs, 'ms for the longest read of another client': longestMs };
}

async function withPage<T>(call: Call, calls: Record<string, number>, work: () => Promise<T>): Promise<T> {
  const closing = new AbortController();
  const loops = Object.entries(calls).map(async ([route, pauseMs]) => {
    while (!closing.signal.aborted) await call(route).then(() => sleep(pauseMs, undefined, closing).catch(() => {}));
  });
  const result = await work();
  closing.abort();
  await Promise.all(loops);
  return result;
}
