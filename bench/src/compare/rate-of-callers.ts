import type { Rate } from '../embedded/ensemble.js';
import { Latencies } from './latencies.js';

/** Runs all callers at once for `timeMs`. Each is called again as soon as it has its answer. */
export async function rateOfCallers(callers: readonly (() => Promise<unknown>)[], timeMs: number): Promise<Rate> {
  const latencies = new Latencies();
  const start = performance.now();
  await Promise.all(
    callers.map(async (call) => {
      for (let before = start; before - start < timeMs; before = performance.now()) {
        await call();
        latencies.add(performance.now() - before);
      }
    }),
  );
  return { perSecond: (latencies.count * 1_000) / (performance.now() - start), p99Ms: latencies.quantileMs(0.99) };
}
