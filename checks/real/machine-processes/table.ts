/** A process with a replica of a large table. It writes to the table, and measures itself. */
import { defineMachine, type MachineMember } from '@quorate/machine';
import { type StartMachineOptions, startMachine } from '@quorate/node';
import { collectGarbage } from '../../harness/garbage.ts';
import { serve } from '../../harness/remote.ts';

const OUTSTANDING = 1_000;
const PULSE_MS = 5;

const table = defineMachine({
  name: 'table',
  initial: () => new Map<string, number>(),
  commands: { increment: (counts, key: string) => void counts.set(key, (counts.get(key) ?? 0) + 1) },
});

let replica: MachineMember<Map<string, number>, typeof table.commands>;

/** The longest time between two pulses, by the clock and in processor time of all threads. */
let longest = { pauseMs: 0, busyMs: 0 };
let last = now();
setInterval(() => {
  const { wallMs, cpuMs } = now();
  const pauseMs = wallMs - last.wallMs;
  longest = { pauseMs: Math.max(longest.pauseMs, pauseMs), busyMs: Math.max(longest.busyMs, Math.min(pauseMs, cpuMs - last.cpuMs)) };
  last = { wallMs, cpuMs };
}, PULSE_MS);

function now() {
  const { user, system } = process.cpuUsage();
  return { wallMs: performance.now(), cpuMs: (user + system) / 1_000 };
}

const functions = {
  async open(options: StartMachineOptions) {
    replica = await startMachine(table, { ...options, timeoutMs: 120_000 });
    await replica.ready();
  },
  /** Submits the commands from `first` to below `end`. */
  async write(first: number, end: number, entries: number) {
    let next = first;
    const loop = async (): Promise<void> => {
      while (next < end) await replica.submit('increment', `account-${next++ % entries}`);
    };
    await Promise.all(Array.from({ length: OUTSTANDING }, loop));
  },
  /** Counts the entries and the commands. The pause that this takes is not measured. */
  async measure() {
    await replica.ready();
    const pauses = longest;
    const totals = await replica.read((counts) => ({ entries: counts.size, commands: [...counts.values()].reduce((a, b) => a + b, 0) }));
    collectGarbage();
    const { heapUsed, arrayBuffers, rss } = process.memoryUsage();
    last = now();
    longest = { pauseMs: 0, busyMs: 0 };
    return { ...totals, ...pauses, memoryBytes: heapUsed + arrayBuffers, rss, stateBytes: replica.status.stateBytes };
  },
};

export type Table = typeof functions;

serve(functions);
