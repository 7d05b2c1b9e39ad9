/** Runs contestants in alternating rounds, and prints their figures as rows of a Markdown table. */

import { median } from '../report.js';
import { type WarmUpOptions, warmUp } from '../warm-up.js';
import { Cluster, type Setup } from './cluster.js';
import type { Contestant } from './contestants.js';
import { prepare } from './load.js';
import { compilingMs } from './processes.js';
import { rounded, tableHead, tableRow } from './table.js';

/** The result of each round, for each contestant that took part. */
export type Results<T, C = Contestant> = ReadonlyMap<C, readonly T[]>;

/** A column of a table. */
export interface Entrant {
  readonly name: string;
  readonly isOurs: boolean;
}

export interface ContestOptions<C = Contestant> extends WarmUpOptions {
  readonly contestants: readonly C[];
  readonly rounds: number;
  /** The measured time of one round under load. */
  readonly timeMs: number;
}

export class Contest<C extends Entrant = Contestant> {
  readonly options: ContestOptions<C>;
  /** The printed rows, with the figure of each round. */
  readonly rows: { table: string; row: string; unit: string; rounds: Record<string, readonly number[]> }[] = [];
  readonly #pairs: readonly (readonly [ours: C, peer: C])[];
  #table = '';

  constructor(options: ContestOptions<C>) {
    this.options = options;
    const peers = options.contestants.filter(({ isOurs }) => !isOurs);
    this.#pairs = options.contestants.filter(({ isOurs }) => isOurs).flatMap((ours) => peers.map((peer) => [ours, peer] as const));
  }

  /** The contestants that have sessions and znodes. */
  get zookeepers(): readonly C[] {
    return this.options.contestants.filter((contestant) => 'protocol' in contestant && contestant.protocol === 'zookeeper');
  }

  /** Warms each contestant under the load of a row, and prints how long that has taken. */
  async warm(
    title: string,
    contestants: readonly C[],
    run: (contestant: C, timeMs: number) => Promise<{ readonly perSecond: number }>,
    pidsOf?: (contestant: C) => readonly number[],
  ): Promise<void> {
    const sides = contestants.map((contestant) => ({
      run: (ms: number) => run(contestant, ms).then(({ perSecond }) => perSecond, blame(contestant)),
      compilingMs: () => compilingMs(pidsOf?.(contestant) ?? []),
    }));
    const texts = await warmUp(this.options, sides);
    this.printTexts(`${title}: warm-up`, (contestant) => texts[contestants.indexOf(contestant)]);
  }

  /** Measures each contestant once per round. Every second round has the reverse order. */
  async rounds<T>(contestants: readonly C[], measure: (contestant: C) => Promise<T>): Promise<Results<T, C>> {
    const results = new Map(contestants.map((contestant): [C, T[]] => [contestant, []]));
    for (let round = 0; round < this.options.rounds; round++)
      for (const contestant of round % 2 === 0 ? contestants : contestants.toReversed())
        results.get(contestant)?.push(await measure(contestant).catch(blame(contestant)));
    return results;
  }

  printHead(title: string): void {
    this.#table = title;
    const ratios = this.#pairs.map(([ours, peer]) => `${ours.name} ÷ ${peer.name}`);
    console.log(tableHead([title, ...this.options.contestants.map(({ name }) => name), ...ratios]));
  }

  printTexts(title: string, textOf: (contestant: C) => string | undefined): void {
    console.log(tableRow([title, ...this.options.contestants.map((each) => textOf(each) ?? '–'), ...this.#pairs.map(() => '')]));
  }

  /** Prints a rate, and below it the latency of the same rounds. */
  printRate(title: string, results: Results<{ readonly perSecond: number; readonly p99Ms: number }, C>): void {
    this.printRow(title, '/s', results, ({ perSecond }) => perSecond);
    this.printRow(`${title}: p99`, ' ms', results, ({ p99Ms }) => p99Ms);
  }

  /** Prints the median and range of each contestant, and of the ratios within a round. */
  printRow<T>(title: string, unit: string, results: Results<T, C>, figureOf: (result: T) => number): void {
    const figures = new Map([...results].map(([contestant, rounds]) => [contestant, rounds.map(figureOf)]));
    const medians = this.options.contestants.map((contestant) => {
      const rounds = figures.get(contestant);
      return rounds === undefined ? '–' : `${rounded(median(rounds))}${unit} ${rangeText(rounds)}`;
    });
    console.log(tableRow([title, ...medians, ...this.#pairs.map(([ours, peer]) => ratioText(figures.get(ours), figures.get(peer)))]));
    const rounds = Object.fromEntries([...figures].map(([{ name }, values]) => [name, values]));
    this.rows.push({ table: this.#table, row: title, unit: unit.trim(), rounds });
  }
}

/** Returns a handler that throws an error again, with the name of the contestant. */
export function blame({ name }: Entrant): (cause: Error) => never {
  return (cause) => {
    throw new Error(`${name}: ${cause.message}`, { cause });
  };
}

function ratioText(ours: readonly number[] | undefined, theirs: readonly number[] | undefined): string {
  if (ours === undefined || theirs === undefined) return '–';
  const ratios = ours.map((figure, round) => figure / (theirs[round] as number));
  return `**${rounded(median(ratios), 2)}** ${rangeText(ratios)}`;
}

function rangeText(figures: readonly number[]): string {
  return `(${rounded(Math.min(...figures), 2)} to ${rounded(Math.max(...figures), 2)})`;
}

/** Keeps a prepared cluster of each contestant running during `work`. */
export async function withClusters<T>(
  contestants: readonly Contestant[],
  setup: Setup,
  work: (clusterOf: (contestant: Contestant) => Cluster) => Promise<T>,
): Promise<T> {
  const clusters = new Map<Contestant, Cluster>();
  try {
    for (const contestant of contestants) {
      const cluster = await Cluster.create(contestant, setup);
      clusters.set(contestant, cluster);
      cluster.start();
      await cluster.serving();
      await prepare(contestant.protocol, cluster.ports[0] as number).catch(blame(contestant));
    }
    return await work((contestant) => clusters.get(contestant) as Cluster);
  } finally {
    for (const cluster of clusters.values()) await cluster[Symbol.asyncDispose]();
  }
}
