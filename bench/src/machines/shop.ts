/** A process with a replica of a large state. It times its own calls. */
import { readFileSync } from 'node:fs';
import { PerformanceObserver } from 'node:perf_hooks';
import { setTimeout as pause } from 'node:timers/promises';
import { defineMachine, type MachineMember } from '@quorate/machine';
import { type StartMachineOptions, startMachine } from '@quorate/node';
import { liveBytes } from '../../../checks/harness/garbage.ts';
import { serve } from '../../../checks/harness/remote.ts';

/** The encoded size of an order, roughly. */
const ORDER_BYTES = 91;
/** The number of orders that one command adds. */
const FILL_ORDERS = 5_000;
/** The pause between two timed calls. */
const PAUSE_MS = 2;
/** The ballast that lets the log grow, by which a comparison of the state becomes due. */
const BALLAST = { bytes: new Uint8Array(32 * 1024), everyMs: 20 };

const orderOf = (n: number) => ({ id: `order-${n}`, customer: `c${n}`, cents: n, state: 'paid', at: 1.7e12 + n });

const shop = defineMachine({
  name: 'shop',
  initial: () => ({ orders: new Map<string, ReturnType<typeof orderOf>>() }),
  commands: {
    add({ orders }, count: number) {
      for (let left = count; left > 0; left--) {
        const order = orderOf(orders.size);
        orders.set(order.id, order);
      }
    },
    ignore(_state, _ballast: Uint8Array) {},
  },
});

let replica: MachineMember<ReturnType<typeof shop.initial>, typeof shop.commands>;
let isCalling = false;

/** Returns the processor time of all threads, and that of this one as far as the system tells. */
function processorMs(): { readonly all: number; readonly own: number } {
  const { user, system } = process.cpuUsage();
  const all = (user + system) / 1_000;
  return { all, own: process.platform === 'linux' ? Number.parseInt(readFileSync('/proc/thread-self/schedstat', 'utf8'), 10) / 1e6 : all };
}

/** Alternates commands and linearizable reads. */
async function timeCalls() {
  const waitsMs: number[] = [];
  const longestMs = { own: 0, all: 0, collection: 0 };
  const collections = new PerformanceObserver((list) => {
    for (const { duration } of list.getEntries()) longestMs.collection = Math.max(longestMs.collection, duration);
  });
  collections.observe({ entryTypes: ['gc'] });
  while (isCalling) {
    // The pause counts if it is late, or a stall that began in it would be missed.
    const [beganMs, before] = [performance.now() + PAUSE_MS, processorMs()];
    await pause(PAUSE_MS);
    await (waitsMs.length % 2 === 0 ? replica.submit('add', 1) : replica.read(({ orders }) => orders.size));
    const waitMs = performance.now() - beganMs;
    waitsMs.push(waitMs);
    const after = processorMs();
    longestMs.own = Math.max(longestMs.own, after.own - before.own);
    longestMs.all = Math.max(longestMs.all, after.all - before.all);
  }
  collections.disconnect();
  return { waitsMs, longestMs };
}

async function sendBallast(): Promise<void> {
  while (isCalling) await Promise.all([replica.submit('ignore', BALLAST.bytes), pause(BALLAST.everyMs)]);
}

const functions = {
  async open(options: StartMachineOptions) {
    replica = await startMachine(shop, { ...options, timeoutMs: 120_000 });
    await replica.ready();
  },
  async fill(bytes: number) {
    for (let left = bytes; left > 0; left -= FILL_ORDERS * ORDER_BYTES) await replica.submit('add', FILL_ORDERS);
  },
  /** Waits until both copies of the state have all commands. */
  async ready() {
    await replica.ready();
    while (replica.status.backlogBytes > 0) await pause(PAUSE_MS);
  },
  stateBytes: () => replica.status.stateBytes,
  /** Calls until `stop`, and returns the waits. */
  async call() {
    isCalling = true;
    const [waits] = await Promise.all([timeCalls(), sendBallast()]);
    return waits;
  },
  stop() {
    isCalling = false;
  },
  memory: () => ({ liveBytes: liveBytes(), residentBytes: process.resourceUsage().maxRSS * 1024 }),
};

export type Shop = typeof functions;

serve(functions);
