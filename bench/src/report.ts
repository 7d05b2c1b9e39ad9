/**
 * Prints each rate with its ratio to a simple baseline from the same run, because machines differ
 * and are noisy.
 */
import { writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';

export interface Baseline {
  readonly name: string;
  readonly perSecond: number;
}

/** The spread of a measurement whose rounds alternate with those of the baseline. */
export interface Rounds {
  readonly low: number;
  readonly high: number;
  /** The median of the per-round ratios, which cancels temporary slowdowns of the machine. */
  readonly timesBaseline: number;
}

interface Figure {
  readonly title: string;
  readonly name: string;
  readonly perSecond: number;
  readonly timesBaseline: number;
  readonly low?: number;
  readonly high?: number;
}

interface Amount {
  readonly title: string;
  readonly name: string;
  readonly amount: number;
  readonly unit: string;
}

export class Report {
  readonly #figures: Figure[] = [];
  readonly #amounts: Amount[] = [];
  #title = '';

  /** Starts a section without a baseline. */
  title(title: string): void {
    this.#title = title;
    console.log(`\n${title}`);
  }

  heading(title: string, baseline: Baseline): void {
    this.#title = title;
    const name = 'baseline: ' + baseline.name;
    const { perSecond } = baseline;
    console.log(`\n${title}\n  ${line(name, perSecond)}`);
    this.#figures.push({ title, name, perSecond, timesBaseline: 1 });
  }

  rate(name: string, perSecond: number, baseline: Baseline, rounds?: Rounds): void {
    const { timesBaseline, ...spread } = rounds ?? { timesBaseline: perSecond / baseline.perSecond };
    const between = rounds === undefined ? '' : `   ${grouped(rounds.low)} to ${grouped(rounds.high)}`;
    console.log(`  ${line(name, perSecond)}   ${factor(timesBaseline).padStart(6)} × baseline${between}`);
    this.#figures.push({ title: this.#title, name, perSecond, timesBaseline, ...spread });
  }

  /** Reports how many times as fast one contender is as another. */
  ratio(name: string, times: number): void {
    console.log(`  ${name.padEnd(58)} ${times.toFixed(2).padStart(12)} ×`);
    this.#amounts.push({ title: this.#title, name, amount: times, unit: 'times' });
  }

  /** Reports a figure that is not a rate and has no baseline. */
  amount(name: string, amount: number, unit: string): void {
    console.log(`  ${name.padEnd(58)} ${grouped(amount).padStart(12)} ${unit}`);
    this.#amounts.push({ title: this.#title, name, amount, unit });
  }

  /** Reports several such figures, given by their units, in one line. */
  amounts(name: string, amounts: Readonly<Record<string, number>>): void {
    const entries = Object.entries(amounts);
    const cells = entries.map(([unit, amount]) => `${(amount < 100 ? amount.toFixed(1) : grouped(amount)).padStart(10)} ${unit}`);
    console.log(`  ${name.padEnd(52)}${cells.join('')}`);
    for (const [unit, amount] of entries) this.#amounts.push({ title: this.#title, name, amount, unit });
  }

  /** Writes all that was reported as JSON. */
  save(file: string): void {
    const machine = { node: process.versions.node, cores: availableParallelism() };
    writeFileSync(file, JSON.stringify({ machine, figures: this.#figures, amounts: this.#amounts }, undefined, 2) + '\n');
  }
}

function line(name: string, perSecond: number): string {
  return `${name.padEnd(58)} ${grouped(perSecond).padStart(12)}/s`;
}

function factor(times: number): string {
  return times.toPrecision(2);
}

/** Formats a number with thousands separators. */
export function grouped(amount: number): string {
  return Math.round(amount).toLocaleString('en');
}

/** Returns the median. For an even count, that is the mean of the two middle values. */
export function median(values: readonly number[]): number {
  const sorted = values.toSorted((a, b) => a - b);
  return ((sorted[(sorted.length - 1) >> 1] as number) + (sorted[sorted.length >> 1] as number)) / 2;
}
