/**
 * Runs a workload at growing sizes, and prints the cost of each step per item. A cost that stays
 * the same from size to size is linear.
 */
import { setImmediate as nextTurn } from 'node:timers/promises';
import { Ensemble } from 'quorate';
import { liveBytes } from '../../checks/harness/garbage.ts';
import { grouped, median, type Report } from './report.js';
import type { Workload } from './scale-workloads.js';
import { cpuMs, watchTurns } from './turns.js';

const WARM_UP_FRACTION = 0.01;

/** @param fractions the sizes to run, as fractions of the workload's full size. */
export async function benchScale(workload: Workload, fractions: readonly number[], report: Report): Promise<void> {
  report.title(`Scale: ${workload.title}; one server and its clients in the process`);
  await measureSteps(workload, WARM_UP_FRACTION);
  for (const fraction of fractions) await measureSteps(workload, fraction, report);
}

async function measureSteps(workload: Workload, fraction: number, report?: Report): Promise<void> {
  const size = Math.ceil(workload.size * fraction);
  // A stall of over two ticks extends all session timeouts. With the default tick of 50 ms,
  // sessions would expire late on a busy machine.
  const ensemble = await Ensemble.start({ servers: 1, tickTimeMs: 1_000 });
  const client = await ensemble.connect({ sessionTimeoutMs: 60_000 });
  await nextTurn();
  const empty = liveBytes();
  const measure = async (step: string, task: () => Promise<unknown>, count = size): Promise<void> => {
    await nextTurn();
    const startMs = cpuMs();
    const done = task();
    // The caller's own synchronous work does not count as a turn.
    const stop = watchTurns();
    await done;
    const usedMs = cpuMs() - startMs;
    const turns = await stop();
    report?.amounts(`${grouped(size)}: ${step}`, {
      'µs each': (usedMs * 1_000) / count,
      'B each': (liveBytes() - empty) / size,
      'ms median turn': median(turns),
      'ms p99': turns[Math.floor(turns.length * 0.99)] as number,
      'ms longest': turns.at(-1) as number,
    });
  };
  await workload.run({ ensemble, client, size, measure });
  await ensemble.close();
}
