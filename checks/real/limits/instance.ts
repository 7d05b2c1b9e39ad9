/** The service under test. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { setTimeout as pause } from 'node:timers/promises';
import { defineMachine } from '@quorate/machine';
import { type Coordinator, openCoordinator, type QueueOptions, type QueueWorker, type TaskCounts } from '@quorate/service';
import { Registry } from 'prom-client';
import { collectGarbage } from '../../harness/garbage.ts';
import { serve } from '../../harness/remote.ts';
import { ANY, COUNTS, type CountName } from './counts.ts';
import { SHAPES, type Shape, type ShapeName } from './shapes.ts';

const MIB = 2 ** 20;

const notes = defineMachine({
  name: 'notes',
  initial: () => ({ all: [] as { number: number; text: string }[] }),
  commands: { add: ({ all }, note: { number: number; text: string }) => void all.push(note), clear: ({ all }) => all.splice(0).length },
});

const registry = new Registry();
const warnings: string[] = [];
let coordinator: Coordinator;
let idleWorker: QueueWorker | undefined;
let emptyHeapMib = 0;
let hasOutgrown = false;

/** The calls that were accepted, the sum of their numbers, and the first error. */
export interface Filled {
  count: number;
  sum: number;
  refusal?: string;
}

/** Makes calls in batches until one is refused. Without `wait`, it awaits each batch. */
async function untilRefused(batch: number, call: (number: number) => unknown, wait?: () => Promise<unknown>) {
  const filled: Filled = { count: 0, sum: 0 };
  const batches: Promise<unknown>[] = [];
  const attempt = async (number: number): Promise<void> => {
    try {
      await call(number);
      filled.count++;
      filled.sum += number;
    } catch (error) {
      filled.refusal ??= `${Object(error).code}: ${Object(error).message}`;
    }
  };
  for (let first = 0; filled.refusal === undefined; first += batch) {
    batches.push(Promise.all(Array.from({ length: batch }, (_, at) => attempt(first + at))));
    await (wait?.() ?? batches.pop());
  }
  return { ended: Promise.all(batches).then(() => filled) };
}

function heapMib(): number {
  collectGarbage();
  return Math.round(process.memoryUsage().heapUsed / MIB) - emptyHeapMib;
}

/** Leaves out the pages of Node's executable. Linux drops those before it ends a container. */
function peakMib(): number {
  if (process.platform !== 'linux') return Math.round(process.resourceUsage().maxRSS / 1024);
  // On Linux, `maxRSS` begins at the size of the parent process.
  const status = readFileSync('/proc/self/status', 'latin1');
  const kibOf = (name: string): number => Number(new RegExp(`^${name}:\\s*(\\d+)`, 'm').exec(status)?.[1]);
  return Math.round((kibOf('VmHWM') - kibOf('RssFile')) / 1024);
}

function visit(key: string) {
  return coordinator
    .limiter('visits', { rate: { count: 2, perMs: 3_600_000 } })
    .run(() => {}, { key: key.padEnd(1_000, '語'), ifAvailable: true });
}

const orders = {
  /** @param containerMib the limit that the process is told. Nothing enforces it. */
  async open(where: unknown, containerMib: number, { memoryBytes }: { memoryBytes: number | undefined }) {
    process.constrainedMemory = () => containerMib * MIB;
    const note = (_: object, message: string): void => {
      hasOutgrown ||= message.includes('its state needs');
      if (warnings.length < 100) warnings.push(message);
    };
    coordinator = await openCoordinator(where as string, {
      registry,
      ...(memoryBytes !== undefined && { memoryBytes }),
      sessionTimeoutMs: 10_000,
      logger: { info() {}, warn: note, error: note },
    });
    emptyHeapMib = heapMib();
  },

  close: () => coordinator.close(),
  warnings: () => warnings,
  lock: () => coordinator.locks.request('lock', () => true),
  counts: async (name: string) => (await coordinator.queue(name)).counts(),
  visit: async (key: string) => (await visit(key)).isGranted,
  fillKeys: async () => (await untilRefused(500, (number) => visit(`address ${number}`))).ended,

  async cost() {
    const { values = [] } = (await registry.getSingleMetric('quorate_machine_state_bytes')?.get()) ?? {};
    const footprintMib = Math.round(
      values.reduce((sum, { labels, value }) => (labels.machine === notes.name ? sum : sum + value), 0) / MIB,
    );
    return { footprintMib, heapMib: heapMib(), peakMib: peakMib(), containerMib: process.constrainedMemory() / MIB };
  },

  /** @param batchMib the size of the tasks that are added in one turn. */
  async fill(names: readonly string[], shapeName: ShapeName, { batchMib = 1, ...options }: QueueOptions & { batchMib?: number } = {}) {
    const shape: Shape = SHAPES[shapeName];
    const queues = await Promise.all(names.map((name) => coordinator.queue(name, undefined, options)));
    const add = (number: number) => queues[number % queues.length]?.add([number, shape.text], shape.optionsOf?.(number));
    return (await untilRefused(Math.ceil((batchMib * MIB) / (shape.text.length + 1_000)), add)).ended;
  },

  /** Runs all waiting tasks. If it `fails`, each throws a long error, and is deferred for a day. */
  async drain(names: readonly string[], { fails = false, attempts = 5 } = {}): Promise<Filled> {
    const numbers = new Set<number>();
    for (const name of names) {
      const queue = await coordinator.queue<[number]>(name);
      const task = ({ data }: { data: [number] }): void => {
        numbers.add(data[0]);
        if (fails) throw new Error('語'.repeat(300), { cause: 'x'.repeat(300) });
      };
      const worker = queue.work(task, { concurrency: 200, attempts, backoff: { firstMs: 86_400_000, maxMs: 86_400_000 } });
      const leftOf = ({ waiting, running, deferred }: TaskCounts): number => waiting + running + (fails ? 0 : deferred);
      while (leftOf(await queue.counts()) > 0) await pause(200);
      await worker.stop();
    }
    return { count: numbers.size, sum: [...numbers].reduce((sum, number) => sum + number, 0) };
  },

  /** Holds the queue by a worker that gets no task, until `letGo`. */
  async hold() {
    const queue = await coordinator.queue('q');
    await queue.pause();
    idleWorker = queue.work(() => {});
  },

  letGo: async () => idleWorker?.stop(),
  resume: async () => (await coordinator.queue('q')).resume(),

  /** Sends tasks that a full queue refuses. They pass through its log and its server anyway. */
  async press(mib: number) {
    const queue = await coordinator.queue('q');
    for (let sent = 0; sent < mib; sent++) await Promise.allSettled(Array.from({ length: 16 }, () => queue.add('x'.repeat(MIB / 16))));
  },

  /** Asks as an instance with a worker does, which has to hold the queue. */
  async countAsWorker(name = 'q') {
    const queue = await coordinator.queue(name);
    queue.work(({ signal }) => once(signal, 'abort'));
    return queue.counts();
  },

  /** Lets tasks fail until the replica has outgrown the process. */
  async failUntilStopped() {
    const queue = await coordinator.queue('q');
    queue.work(() => Promise.reject(new Error('down')), { concurrency: 200, backoff: { firstMs: 86_400_000, maxMs: 86_400_000 } });
    while (!hasOutgrown) await pause(200);
  },

  clearDeferred: async (name: string) => (await coordinator.queue(name)).clear('deferred'),
  retryAll: async (name: string) => (await coordinator.queue(name)).retryAll(),
  isNewId: async (number: number) => (await (await coordinator.queue('q')).add(0, { id: `${number}`.padEnd(1_000, '語') })).isNew,

  /** Resolves when a worker has a task in each of its slots. The tasks never end. */
  async occupy(concurrency: number) {
    const queue = await coordinator.queue('q');
    let running = 0;
    queue.work(({ signal }) => ++running && once(signal, 'abort'), { concurrency });
    while (running < concurrency) await pause(200);
  },

  /** Lets tasks succeed until the queue forgets ids. Returns their number. */
  async useIds(): Promise<number> {
    (await coordinator.queue('q')).work(() => {}, { concurrency: 1_000 });
    let count = 0;
    while (!warnings.some((line) => line.includes('forgets ids')))
      await Promise.all(Array.from({ length: 500 }, () => orders.isNewId(count++)));
    return count;
  },

  setValue: async (length: number) => void (await (await coordinator.value('v', ANY)).set('x'.repeat(length))),
  lengthOfValue: async () => String((await coordinator.value('v', ANY)).current).length,

  /** Calls one key until its rate is used up. Returns the number of calls that were granted. */
  async useRate(count: number): Promise<number> {
    const limiter = coordinator.limiter('rate', { rate: { count, perMs: 86_400_000 } });
    const call = async () => assert.ok((await limiter.run(() => {}, { ifAvailable: true })).isGranted);
    return (await (await untilRefused(2_000, call)).ended).count;
  },

  async fillMachine() {
    const replica = await coordinator.machine(notes);
    return (await untilRefused(500, (number) => replica.submit('add', { number, text: `${'x'.repeat(1_000)}語` }))).ended;
  },

  clearMachine: async () => (await coordinator.machine(notes)).submit('clear', undefined, { shrinks: true }),

  async exhaust(name: CountName) {
    let open!: () => void;
    const gate = new Promise<void>((resolve) => (open = resolve));
    const counted = COUNTS[name];
    const make = (number: number): unknown => counted.make(coordinator, `n${number}`, gate);
    const { ended } = await ('waits' in counted ? untilRefused(500, make, () => pause(1)) : untilRefused(200, make));
    const usedMib = heapMib();
    open();
    const filled = await ended;
    assert.equal(await orders.lock(), true);
    return { ...filled, heapMib: usedMib };
  },
};

export type Orders = typeof orders;

serve(orders);
