/**
 * A latency histogram whose quantiles are accurate to one eighth. Recording is cheap enough to
 * measure every request, whereas a quantile sketch would need sampling.
 *
 * There is one bucket per microsecond below 8, then eight per power of two, up to 35 minutes.
 */

const BUCKETS_OF_POWER_LOG2 = 3;
const BUCKETS_OF_POWER = 1 << BUCKETS_OF_POWER_LOG2;
const MICROSECONDS_MAX = 2 ** 31 - 1;
const BUCKETS = bucketOf(MICROSECONDS_MAX) + 1;

/** A copy of the histogram at one moment. */
export interface LatencyReading {
  readonly count: number;
  readonly sumMs: number;
  /** The count in each bucket, for `quantileMs`. */
  readonly buckets: Float64Array;
}

export class LatencyCounts {
  #count = 0;
  #sumMs = 0;
  readonly #buckets = new Float64Array(BUCKETS);

  add(latencyMs: number): void {
    this.#count++;
    this.#sumMs += latencyMs;
    const bucket = latencyMs === 0 ? 0 : bucketOf(Math.min(latencyMs * 1_000, MICROSECONDS_MAX) | 0);
    (this.#buckets[bucket] as number)++;
  }

  read(): LatencyReading {
    return { count: this.#count, sumMs: this.#sumMs, buckets: this.#buckets.slice() };
  }
}

/**
 * Returns a quantile of the latencies between two readings, in milliseconds. It may be up to one
 * eighth too high. Returns NaN if there are no samples, as Prometheus does.
 *
 * @param share the quantile, from 0 to 1.
 */
export function quantileMs(
  share: number,
  { until, since }: { readonly until: LatencyReading; readonly since?: LatencyReading | undefined },
): number {
  const count = until.count - (since?.count ?? 0);
  const rank = Math.max(1, Math.ceil(share * count));
  let seen = 0;
  for (let bucket = 0; bucket < BUCKETS; bucket++) {
    seen += (until.buckets[bucket] as number) - (since?.buckets[bucket] ?? 0);
    if (seen >= rank) return endOf(bucket) / 1_000;
  }
  return Number.NaN;
}

function bucketOf(microseconds: number): number {
  if (microseconds < BUCKETS_OF_POWER) return microseconds;
  const shift = 31 - Math.clz32(microseconds) - BUCKETS_OF_POWER_LOG2;
  return (shift << BUCKETS_OF_POWER_LOG2) + (microseconds >>> shift);
}

/** Returns the last microsecond of a bucket. */
function endOf(bucket: number): number {
  if (bucket < BUCKETS_OF_POWER) return bucket;
  const shift = (bucket >> BUCKETS_OF_POWER_LOG2) - 1;
  return (bucket - (shift << BUCKETS_OF_POWER_LOG2) + 1) * 2 ** shift - 1;
}
