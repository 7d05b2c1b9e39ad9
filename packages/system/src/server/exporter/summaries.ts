/**
 * Prometheus summaries like ZooKeeper's: quantiles over the last ten minutes, sum and count since
 * the start.
 */
import type { Clock } from '@quorate/ports';
import { type LatencyReading, quantileMs } from '@quorate/server/internal';
import type { MetricFamily, Sample } from './metric-registry.js';

export const PERCENTILES: number[] = [0.5, 0.9, 0.99];
export const WINDOW_SECONDS = 600;
export const WINDOW_PARTS = 5;

/** Returns the sum and count samples of a summary. */
export function totalsOf(name: string, { sum, count }: { readonly sum: number; readonly count: number }): Sample[] {
  return [
    { metricName: `${name}_sum`, labels: {}, value: sum },
    { metricName: `${name}_count`, labels: {}, value: count },
  ];
}

export interface CountedSummaryOptions {
  readonly name: string;
  readonly help: string;
  readonly clock: Pick<Clock, 'now'>;
  /** Returns the latencies that the server has recorded so far. */
  readonly read: () => LatencyReading;
}

interface Reading {
  readonly atMs: number;
  readonly reading: LatencyReading;
}

/**
 * A summary of the latencies that the server records itself, so it covers every request. Quantiles
 * may be up to an eighth too high. Their window begins at the newest scrape that is at least ten
 * minutes old, or at the server's start if there is none.
 */
export class CountedSummary {
  readonly #options: CountedSummaryOptions;
  /** The readings of earlier scrapes. Invariant: only the first may be older than the window. */
  readonly #earlier: Reading[] = [];

  constructor(options: CountedSummaryOptions) {
    this.#options = options;
  }

  read(): MetricFamily {
    const { name, help, clock, read } = this.#options;
    const [nowMs, until] = [clock.now(), read()];
    const since = this.#readingBeforeWindow(nowMs);
    this.#saveReading({ atMs: nowMs, reading: until });
    const quantiles = PERCENTILES.map((quantile) => ({ labels: { quantile }, value: quantileMs(quantile, { until, since }) }));
    const totals = totalsOf(name, { sum: until.sumMs, count: until.count });
    return { name, help, type: 'summary', values: [...quantiles, ...totals] };
  }

  #readingBeforeWindow(nowMs: number): LatencyReading | undefined {
    const beginMs = nowMs - WINDOW_SECONDS * 1_000;
    while ((this.#earlier[1]?.atMs ?? Number.POSITIVE_INFINITY) <= beginMs) this.#earlier.shift();
    const first = this.#earlier[0];
    return first !== undefined && first.atMs <= beginMs ? first.reading : undefined;
  }

  #saveReading(now: Reading): void {
    const last = this.#earlier.at(-1);
    if (last === undefined || now.atMs - last.atMs >= (WINDOW_SECONDS * 1_000) / WINDOW_PARTS) this.#earlier.push(now);
  }
}
