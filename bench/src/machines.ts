/** Measures a replicated machine in three durable processes, beside other libraries if asked. */
import { fileURLToPath } from 'node:url';
import { type Contender, Group } from './machines/group.js';
import { findMachinePeers } from './peers.js';
import { median, type Report } from './report.js';

const COMMAND_BYTES = 100;

const replica = fileURLToPath(new URL('machines/replica.js', import.meta.url));
const ON_ZAB: Contender = { name: 'startMachine', command: [process.execPath, replica, 'zab'] };
const BLOCKING: Contender = { name: 'startMachine with blockingFlush', command: [process.execPath, replica, 'blocking'] };
const THROUGH_CLIENT: Contender = { name: 'openMachine', command: [process.execPath, replica, 'client'] };

interface MachineBenchOptions {
  /** The total time of all rounds, per contender and case. */
  readonly timeMs: number;
  readonly rounds: number;
  readonly peers: boolean;
}

/** The rate of one contender in each round. */
interface Series {
  readonly name: string;
  readonly flushes: boolean;
  readonly rates: readonly number[];
}

export async function benchMachines(options: MachineBenchOptions, report: Report): Promise<void> {
  const groups: Group[] = [];
  try {
    for (const contender of [ON_ZAB, BLOCKING, THROUGH_CLIENT, ...(options.peers ? findMachinePeers() : [])])
      groups.push(await Group.start(contender));
    for (const outstanding of [1, 1_000]) {
      const suited = groups.filter(({ isForSingleCommands }) => outstanding === 1 || !isForSingleCommands);
      const [onZab, blocking, throughClient, ...peers] = (await takeTurns(suited, outstanding, options)) as [
        Series,
        Series,
        Series,
        ...Series[],
      ];
      const baseline = { name: onZab.name, perSecond: median(onZab.rates) };
      report.heading(`A machine in three durable processes, ${COMMAND_BYTES} B, ${outstanding.toLocaleString('en')} outstanding`, baseline);
      for (const { name, rates } of [blocking, throughClient, ...peers])
        report.rate(name, median(rates), baseline, {
          low: Math.min(...rates),
          high: Math.max(...rates),
          timesBaseline: ratio(rates, onZab.rates),
        });
      const ranking = peers.toSorted((a, b) => median(b.rates) - median(a.rates));
      const rivals = { 'the fastest peer that flushes': ranking.find(({ flushes }) => flushes), 'the fastest peer of all': ranking[0] };
      for (const [name, rival] of Object.entries(rivals))
        if (rival !== undefined) report.ratio(`${onZab.name} to ${name}`, ratio(onZab.rates, rival.rates));
      report.ratio(`${throughClient.name} to ${onZab.name}`, ratio(throughClient.rates, onZab.rates));
    }
  } finally {
    for (const group of groups) group.close();
  }
}

/** Alternates, so that other load on the machine affects all contenders. */
async function takeTurns(groups: readonly Group[], outstanding: number, { timeMs, rounds }: MachineBenchOptions): Promise<Series[]> {
  const load = { bytes: COMMAND_BYTES, outstanding };
  // Warm up the JIT compilers.
  for (const group of groups) await group.measure({ ...load, timeMs: timeMs / 2 });
  const series = groups.map((group) => ({ group, name: group.name, flushes: group.flushes, rates: [] as number[] }));
  for (let round = 0; round < rounds; round++)
    for (const { group, rates } of series) rates.push(await group.measure({ ...load, timeMs: timeMs / rounds }));
  return series;
}

/** Returns the median of the ratios of the rounds, which cancels temporary slowdowns. */
function ratio(rates: readonly number[], others: readonly number[]): number {
  return median(rates.map((rate, round) => rate / (others[round] as number)));
}
