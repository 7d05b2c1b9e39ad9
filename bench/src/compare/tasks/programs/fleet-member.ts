/**
 * One of many processes that share a queue. The arguments are the library, the folder in which it
 * is installed, and the port of its server.
 */
import { randomBytes, randomUUID } from 'node:crypto';
import { on } from 'node:events';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import type * as Service from '@quorate/service';
import type { FleetOrder } from '../order.js';

const TASK_BYTES = 1_000;
const CONCURRENCY = 10;
const BATCH = 500;

interface Queue {
  add(data: object, id: string): Promise<unknown>;
  work(run: () => Promise<void>, concurrency: number): unknown;
}

const [library, folder, port] = process.argv.slice(2) as [keyof typeof libraries, string, string];

const libraries = {
  async quorate(): Promise<Queue> {
    const { openCoordinator }: typeof Service = await import(pathToFileURL(join(folder, 'library.mjs')).href);
    const logger = { info() {}, warn() {}, error: (_: object, message: string) => console.error(message) };
    const queue = await (await openCoordinator(`127.0.0.1:${port}`, { logger })).queue('bench');
    return { add: (data, id) => queue.add(data, { id }), work: (run, concurrency) => queue.work(run, { concurrency }) };
  },

  async bullmq(): Promise<Queue> {
    const { Queue, Worker } = createRequire(folder)('bullmq');
    const connection = { host: '127.0.0.1', port: Number(port) };
    const queue = new Queue('bench', { connection, defaultJobOptions: { removeOnComplete: true } });
    return {
      add: (data, jobId) => queue.add('task', data, { jobId }),
      work: (run, concurrency) => new Worker('bench', run, { connection, concurrency }).waitUntilReady(),
    };
  },
};

process.on('disconnect', () => process.exit());
const orders = on(process, 'message');
const queue = await libraries[library]();
let runs = 0;

for await (const [order] of orders) process.send?.(await perform(order));

async function perform(order: FleetOrder): Promise<number> {
  if (order.type === 'time') return medianAddMs(order);
  if (order.type === 'work') await queue.work(async () => void runs++, CONCURRENCY);
  if (order.type === 'compute') await queue.work(async () => holdEventLoop(order.taskMs), 1);
  if (order.type === 'fill')
    for (let left = order.count; left > 0; left -= BATCH) await Promise.all(Array.from({ length: Math.min(left, BATCH) }, add));
  if (order.type === 'spread') await Promise.all(Array.from({ length: order.count }, () => sleep(Math.random() * order.timeMs).then(add)));
  return runs;
}

/** Uses no processor, so that the worker takes none from the other entrants. */
function holdEventLoop(ms: number): void {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms);
}

async function medianAddMs({ count, timeMs }: { readonly count: number; readonly timeMs: number }): Promise<number> {
  const timedAdd = async (): Promise<number> => {
    const beganAtMs = performance.now();
    await add();
    return performance.now() - beganAtMs;
  };
  const times = await Promise.all(Array.from({ length: count }, () => sleep(Math.random() * timeMs).then(timedAdd)));
  return times.sort((a, b) => a - b)[count >> 1] as number;
}

function add(): Promise<unknown> {
  return queue.add({ text: randomBytes(TASK_BYTES / 2).toString('hex') }, randomUUID());
}
