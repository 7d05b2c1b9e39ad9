/**
 * Runs a workload at its usual size and at ten times that. For each step it prints the CPU time of
 * both, their ratio, and the longest turn of the event loop at the larger size. A ratio of 10 is
 * linear. Servers and clients share the process, so the figures are their sum.
 */
import { setImmediate as nextTurn } from 'node:timers/promises';
import { type Client, Ensemble, READ_ACL_UNSAFE } from 'quorate';
import { connect, listen } from 'quorate/node';
import { collectGarbage } from '../../checks/harness/garbage.ts';
import { grouped, median, type Report } from './report.js';
import type { Setup, Workload } from './scale/workload.js';
import { cpuMs, watchTurns } from './turns.js';

export interface ScaleOptions {
  /** The factor for the usual size of each workload. */
  readonly times: number;
  /** The number of runs of each size. The figures are their medians. */
  readonly rounds: number;
}

interface Cost {
  readonly cpuMs: number;
  readonly turnMs: number;
}

const GROWTH = 10;
const LONG_LIVED = { sessionTimeoutMs: 60_000 };

export async function benchScale(workload: Workload, { times, rounds }: ScaleOptions, report: Report): Promise<void> {
  const size = Math.ceil(workload.size * times);
  report.title(`${workload.title}: ${grouped(size)} and ${grouped(GROWTH * size)}`);
  // Cold code would make the smaller size look dear, and so the ratio good.
  await runSteps(workload, size);
  const small: Map<string, Cost>[] = [];
  const large: Map<string, Cost>[] = [];
  for (let round = 0; round < rounds; round++) {
    large.push(await runSteps(workload, GROWTH * size));
    small.push(await runSteps(workload, size));
  }
  for (const step of small[0]?.keys() ?? []) {
    const figure = (runs: readonly Map<string, Cost>[], name: keyof Cost): number =>
      median(runs.map((run) => (run.get(step) as Cost)[name]));
    const [smallMs, largeMs] = [figure(small, 'cpuMs'), figure(large, 'cpuMs')];
    report.amounts(step, { ms: smallMs, 'ms larger': largeMs, times: largeMs / smallMs, 'ms turn': figure(large, 'turnMs') });
  }
}

async function runSteps(workload: Workload, size: number): Promise<Map<string, Cost>> {
  // A stall of over two ticks extends all session timeouts. With the default tick of 50 ms,
  // sessions would expire late on a busy machine.
  const ensemble = await Ensemble.start({ servers: 1, tickTimeMs: 1_000, changeReaders: { '/': READ_ACL_UNSAFE } });
  const listener = await listen(ensemble, { host: '127.0.0.1', port: 0, connectionsPerAddressMax: 100_000 });
  const address = `127.0.0.1:${listener.port}`;
  const clients: Client[] = [];
  const open = async (): Promise<Client> => {
    const client = await (workload.isEmbedded === true ? ensemble.connect(LONG_LIVED) : connect(address, LONG_LIVED));
    clients.push(client);
    return client;
  };
  const costs = new Map<string, Cost>();
  const measure: Setup['measure'] = async (step, task) => {
    await nextTurn();
    const startMs = cpuMs();
    const done = task();
    // The caller's own synchronous work does not count as a turn.
    const stop = watchTurns();
    const result = await done;
    costs.set(step, { cpuMs: cpuMs() - startMs, turnMs: (await stop()).at(-1) as number });
    return result;
  };
  // No run pays for the garbage of the run before.
  collectGarbage();
  await workload.run({ size, ensemble, address, client: await open(), connect: open, measure });
  await Promise.all(clients.map((client) => client.close()));
  await listener.close();
  await ensemble.close();
  return costs;
}
