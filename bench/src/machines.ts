/** Measures a machine in three durable processes, beside a commit and other libraries. */
import { type Build, WORKING_TREE } from './compare/builds.js';
import { type Contender, Group } from './machines/group.js';
import { findMachinePeers } from './peers.js';
import { median, type Report } from './report.js';
import { warmUp } from './warm-up.js';

const COMMAND_BYTES = 100;

const VARIANTS = {
  zab: 'startMachine',
  client: 'openMachine',
  queried: 'startMachine after a query',
};

interface MachineBenchOptions {
  /** The total time of all rounds, per contender and case. */
  readonly timeMs: number;
  readonly rounds: number;
  readonly peers: boolean;
  readonly beside: { readonly commit: string; readonly build: Build } | undefined;
}

/** The rate of one contender in each round. */
interface Series {
  readonly name: string;
  readonly flushes: boolean;
  readonly rates: readonly number[];
  /** The processor time of a command in each round, which other load disturbs less. */
  readonly costsUs: readonly number[];
}

export async function benchMachines(options: MachineBenchOptions, report: Report): Promise<void> {
  const { beside } = options;
  const ours = (['zab', 'queried', 'client'] as const).map((variant) => contenderOf(variant, WORKING_TREE));
  const former =
    beside === undefined ? [] : (['zab', 'client'] as const).map((variant) => contenderOf(variant, beside.build, beside.commit));
  const groups: Group[] = [];
  try {
    for (const contender of [...ours, ...former, ...(options.peers ? findMachinePeers() : [])]) groups.push(await Group.start(contender));
    for (const outstanding of [1, 1_000]) {
      const suited = groups.filter(({ isForSingleCommands }) => outstanding === 1 || !isForSingleCommands);
      const [onZab, queried, throughClient, ...others] = (await takeTurns(suited, outstanding, options)) as [
        Series,
        Series,
        Series,
        ...Series[],
      ];
      const peers = others.slice(former.length);
      const baseline = { name: onZab.name, perSecond: median(onZab.rates) };
      report.heading(`A machine in three durable processes, ${COMMAND_BYTES} B, ${outstanding.toLocaleString('en')} outstanding`, baseline);
      for (const { name, rates } of [queried, throughClient, ...others])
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
      for (const [at, { name, rates }] of others.slice(0, former.length).entries()) {
        for (const present of at === 0 ? [onZab, queried] : [throughClient])
          report.ratio(`${present.name} to ${name}`, ratio(present.rates, rates));
      }
      for (const { name, costsUs } of [onZab, queried, throughClient, ...others.slice(0, former.length)])
        report.amounts(name, { 'µs of processor time for a command, in all three': median(costsUs) });
    }
  } finally {
    for (const group of groups) group.close();
  }
}

function contenderOf(variant: keyof typeof VARIANTS, build: Build, commit?: string): Contender {
  const name = commit === undefined ? VARIANTS[variant] : `${VARIANTS[variant]} of ${commit}`;
  return { name, command: [process.execPath, build.pathOf('machines/replica'), variant] };
}

/** Alternates in both directions, so that other load and leftover work affect all contenders. */
async function takeTurns(groups: readonly Group[], outstanding: number, { timeMs, rounds }: MachineBenchOptions): Promise<Series[]> {
  const load = { bytes: COMMAND_BYTES, outstanding };
  const sides = groups.map((group) => ({ run: (ms: number) => group.measure({ ...load, timeMs: ms }) }));
  for (const [at, text] of (await warmUp({ warmupMs: timeMs }, sides)).entries()) console.log(`${groups[at]?.name}: ${text}`);
  const series = groups.map((group) => ({
    group,
    name: group.name,
    flushes: group.flushes,
    rates: [] as number[],
    costsUs: [] as number[],
  }));
  for (let round = 0; round < rounds; round++)
    for (const { group, rates, costsUs } of round % 2 === 0 ? series : series.toReversed()) {
      const usedMs = group.processorMs;
      const rate = await group.measure({ ...load, timeMs: timeMs / rounds });
      rates.push(rate);
      costsUs.push((1e6 * (group.processorMs - usedMs)) / ((rate * timeMs) / rounds));
    }
  return series;
}

/** Returns the median of the ratios of the rounds, which cancels temporary slowdowns. */
function ratio(rates: readonly number[], others: readonly number[]): number {
  return median(rates.map((rate, round) => rate / (others[round] as number)));
}
