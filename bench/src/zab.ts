/** Measures Zab alone: three replicas in memory, without clients, disk or network. */
import { VirtualClock } from '@quorate/ports';
import { type Application, MemoryNetwork, MemoryStorage, Replica, type Run } from '@quorate/zab';
import { measureMean } from './measure.js';
import { findPeers } from './peers.js';
import { type Baseline, median, type Report } from './report.js';
import { warmUp } from './warm-up.js';

/** A consensus implementation under measurement. */
export interface Contestant {
  readonly name: string;
  /**
   * Commits txns of `bytes` on three new nodes, `outstanding` at a time, for at least `timeMs`.
   *
   * @returns commits per second, or undefined if the contestant has failed.
   */
  measure(bytes: number, outstanding: number, timeMs: number): Promise<number | undefined> | number | undefined;
  close(): void;
}

interface ZabBenchOptions {
  /** The total time of all rounds, per contestant and case. */
  readonly timeMs: number;
  readonly rounds: number;
  readonly peers: boolean;
}

export async function benchZab({ timeMs, rounds, peers }: ZabBenchOptions, report: Report): Promise<void> {
  const contestants = [toy, zab(true), zab(false), ...(peers ? await findPeers() : [])];
  for (const bytes of [100, 1_000]) {
    for (const outstanding of [1, 256, 1_000]) {
      const sides = contestants.map((each) => ({ run: async (ms: number) => (await each.measure(bytes, outstanding, ms)) ?? 0 }));
      for (const [at, text] of (await warmUp({ warmupMs: timeMs / 3 }, sides)).entries()) console.log(`${contestants[at]?.name}: ${text}`);
      const results = contestants.map(({ name }): Result => ({ name, rates: [], ratios: [] }));
      // Alternate, so that other load on the machine affects all contestants.
      for (let round = 0; round < rounds; round++) {
        let toyRate = 0;
        for (const [index, contestant] of contestants.entries()) {
          const perSecond = await contestant.measure(bytes, outstanding, timeMs / rounds);
          if (contestant === toy) toyRate = perSecond ?? 0;
          if (perSecond === undefined) continue;
          results[index]?.rates.push(perSecond);
          results[index]?.ratios.push(perSecond / toyRate);
        }
      }
      const [first, ...others] = results.filter(({ rates }) => rates.length > 0) as [Result, ...Result[]];
      const baseline: Baseline = { name: first.name, perSecond: median(first.rates) };
      const size = bytes === 100 ? '100 B' : '1 kB';
      report.heading(
        `Commits of three state machines joined in memory, ${size}, ${outstanding.toLocaleString('en')} outstanding`,
        baseline,
      );
      for (const { name, rates, ratios } of others) {
        const timesBaseline = median(ratios);
        report.rate(name, median(rates), baseline, { low: Math.min(...rates), high: Math.max(...rates), timesBaseline });
      }
    }
  }
  for (const contestant of contestants) contestant.close();
}

interface Result {
  readonly name: string;
  readonly rates: number[];
  readonly ratios: number[];
}

const toy: Contestant = {
  name: 'a toy of three arrays, nothing checked',
  measure: (bytes, _outstanding, timeMs) => {
    const payload = new Uint8Array(bytes);
    return measureMean(timeMs, 100_000, () => {
      if (toyCommits(100_000, payload) !== 200_000) throw new Error('not everything was delivered');
    });
  },
  close: () => {},
};

/**
 * Gives an upper bound for a protocol without batching. It only allocates the proposal, log
 * entries, acknowledgements and commits of each txn, and checks nothing.
 */
function toyCommits(count: number, payload: Uint8Array): number {
  const logs: { zxid: number; payload: Uint8Array }[][] = [[], [], []];
  let delivered = 0;
  for (let zxid = 1; zxid <= count; zxid++) {
    const proposal = { type: 'PROPOSAL', zxid, payload };
    let acks = 0;
    for (const log of logs) {
      log.push({ zxid: proposal.zxid, payload: proposal.payload });
      const ack = { type: 'ACK', zxid };
      acks += ack.zxid === zxid ? 1 : 0;
      if (acks < 2) continue;
      const commit = { type: 'COMMIT', zxid };
      delivered += commit.zxid === zxid ? 1 : 0;
    }
  }
  return delivered;
}

/** etcd/raft shares its payloads, as `copyBytes: false` does. */
export const zab = (copyBytes: boolean): Contestant => ({
  name: copyBytes ? '@quorate/zab' : '@quorate/zab with copyBytes: false',
  measure: async (bytes, outstanding, timeMs) => {
    const clock = new VirtualClock();
    const network = new MemoryNetwork({ clock });
    const config = { version: 0, voters: [1, 2, 3] };
    const payload = new Uint8Array(bytes);
    const sinks = config.voters.map(() => new Sink());
    const replicas = config.voters.map((sid, index) => {
      const storage = new MemoryStorage({ clock }).format({ ensembleId: 'bench' });
      const replica = new Replica({
        sid,
        config,
        transport: network.transport(sid),
        storage,
        clock,
        application: sinks[index] as Sink,
        copyBytes,
      });
      replica.start();
      return replica;
    });
    clock.advance(0);
    const leader = replicas.find(({ isServingLeader }) => isServingLeader);
    if (leader === undefined) throw new Error('no leader');

    let proposed = 0;
    const turns = Math.ceil(1_000 / outstanding);
    const perSecond = await measureMean(timeMs, turns * outstanding, () => {
      for (let turn = 0; turn < turns; turn++) {
        for (let i = 0; i < outstanding; i++) leader.propose(payload);
        clock.advance(0);
        proposed += outstanding;
      }
      if (sinks.some(({ delivered }) => delivered !== proposed)) throw new Error('not everything was delivered');
    });
    for (const replica of replicas) replica.stop();
    return perSecond;
  },
  close: () => {},
});

class Sink implements Application {
  delivered = 0;

  deliver(run: Run): void {
    this.delivered += run.payloads.length;
  }

  snapshot(): Uint8Array[] {
    return [];
  }

  restore(): void {}
  onStatus(): void {}
}
