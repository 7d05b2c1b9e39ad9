/** Sets Zab alone beside batched etcd/raft: three state machines in memory, with txns of 1 kB. */
import { startEtcdRaft } from '../peers.js';
import { type Contestant, zab } from '../zab.js';
import { Contest, type ContestOptions, type Entrant } from './contest.js';

const TXN_BYTES = 1_000;
const OUTSTANDING = 1_000;

type Side = Contestant & Entrant;

export async function compareZab(options: Omit<ContestOptions, 'contestants'>): Promise<Contest['rows']> {
  const peers = await startEtcdRaft(['batched']);
  const contestants = [
    ...peers.map((peer) => ({ ...peer, isOurs: false })),
    ...[zab(true), zab(false)].map((ours) => ({ ...ours, isOurs: true })),
  ];
  const contest = new Contest<Side>({ ...options, contestants });
  const run = async (side: Side, timeMs: number): Promise<{ perSecond: number }> => {
    const perSecond = await side.measure(TXN_BYTES, OUTSTANDING, timeMs);
    if (perSecond === undefined) throw new Error('its process has ended');
    return { perSecond };
  };
  const title = 'commits of 1 kB, 1,000 outstanding';
  try {
    contest.printHead('three state machines joined in memory');
    await contest.warm(title, contestants, run);
    contest.printRow(title, '/s', await contest.rounds(contestants, (side) => run(side, options.timeMs)), ({ perSecond }) => perSecond);
    return contest.rows;
  } finally {
    for (const side of contestants) side.close();
  }
}
