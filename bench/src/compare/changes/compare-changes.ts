/** Sets `client.changes` beside a watch of etcd, each on three servers with their data on disk. */
import { type Cluster, THREE_DURABLE } from '../cluster.js';
import { Contest, type ContestOptions, withClusters } from '../contest.js';
import { type Contestant, etcd, quorate } from '../contestants.js';
import { EtcdSession } from '../etcd.js';
import { Latencies } from '../latencies.js';
import { sendAll } from '../load.js';
import { FOLDER, znode } from '../order.js';
import { setData } from '../requests.js';
import { dial } from '../session.js';
import { etcdFeed } from './etcd-feed.js';
import type { Feed } from './feed.js';
import { quorateFeed } from './quorate-feed.js';

const SETUP = { ...THREE_DURABLE, zooCfgLines: [`quorate.changeReaders.${FOLDER}=world:anyone:r`] };
const OUTSTANDING = 200;

/** @param backlog the number of changes on which a consumer catches up. */
export async function compareChanges(options: ContestOptions, backlog: number): Promise<Contest['rows']> {
  const contestants = [etcd(), quorate()];
  const contest = new Contest({ ...options, contestants });
  await withClusters(contestants, SETUP, async (clusterOf) => {
    const feeds = new Map<Contestant, Feed>();
    for (const contestant of contestants) feeds.set(contestant, await feedOf(contestant, clusterOf(contestant)));
    const feed = (contestant: Contestant): Feed => feeds.get(contestant) as Feed;
    try {
      contest.printHead('a consumer at a follower, and a writer at the leader');
      const live = 'from a write to its change, one at a time';
      await contest.warm(live, contestants, (contestant, timeMs) => delays(feed(contestant), timeMs));
      const waits = await contest.rounds(contestants, (contestant) => delays(feed(contestant), options.timeMs));
      contest.printRow(`${live}: median`, ' ms', waits, ({ medianMs }) => medianMs);
      contest.printRow(`${live}: p99`, ' ms', waits, ({ p99Ms }) => p99Ms);

      for (const contestant of contestants) await feed(contestant).mark();
      for (const contestant of contestants) await writeMany(contestant, clusterOf(contestant), backlog);
      const behind = `catching up on ${backlog.toLocaleString('en')} changes`;
      for (const contestant of contestants) await catchUp(feed(contestant), backlog);
      contest.printRow(behind, '/s', await contest.rounds(contestants, (contestant) => catchUp(feed(contestant), backlog)), Number);
    } finally {
      for (const one of feeds.values()) await one.close();
    }
  });
  return contest.rows;
}

async function feedOf({ protocol }: Contestant, { ports }: Cluster): Promise<Feed> {
  const [writer, consumer] = ports as [number, number];
  return (protocol === 'etcd' ? etcdFeed : quorateFeed)({ writer, consumer });
}

function writeMany({ protocol }: Contestant, { ports }: Cluster, count: number): Promise<void> {
  const port = ports[0] as number;
  if (protocol === 'etcd') return new EtcdSession(dial(port), 'write').run(OUTSTANDING, undefined, count);
  return sendAll(port, count, (index) => setData(znode(index)), OUTSTANDING);
}

/** Returns the changes per second of a consumer that begins at the mark. */
async function catchUp(feed: Feed, backlog: number): Promise<number> {
  const start = performance.now();
  let left = backlog;
  await feed.follow((count) => (left -= count) <= 0);
  return (backlog * 1_000) / (performance.now() - start);
}

/** Measures the time from the call of a write to its change. The next write waits for both. */
async function delays(feed: Feed, timeMs: number): Promise<{ perSecond: number; medianMs: number; p99Ms: number }> {
  await feed.mark();
  const latencies = new Latencies();
  let onChange = (): void => {};
  let isLast = false;
  const following = feed.follow(() => {
    onChange();
    return isLast;
  });
  const writeOne = async (): Promise<void> => {
    const sentAt = performance.now();
    const changed = new Promise<void>((resolve) => (onChange = resolve)).then(() => latencies.add(performance.now() - sentAt));
    await Promise.all([feed.write(), changed]);
  };
  const writing = async (): Promise<void> => {
    // A new watch of etcd gets its first event up to 100 ms late.
    await writeOne();
    latencies.clear();
    for (const endMs = performance.now() + timeMs; !isLast;) {
      isLast = performance.now() >= endMs;
      await writeOne();
    }
  };
  await Promise.all([following, writing()]);
  return { perSecond: (latencies.count * 1_000) / timeMs, medianMs: latencies.quantileMs(0.5), p99Ms: latencies.quantileMs(0.99) };
}
