/** Workloads of queues. */
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import type { AddOptions, Queue } from '@quorate/service';
import { atOnce, countdown, repeat, take } from '../workload.js';
import { nothing, type Service } from './setup.js';

const KINDS: Readonly<Record<string, (index: number) => AddOptions>> = {
  'an id each': (i) => ({ id: `id${i}` }),
  'a key each': (i) => ({ key: `k${i}` }),
  '50 keys': (i) => ({ key: `k${i % 50}` }),
  priorities: (i) => ({ priority: ((i * 7) % 2_001) - 1_000 }),
  delayed: (i) => ({ delayMs: 1 + (i % 50) }),
};

/** Runs a worker until it has had `count` tasks. */
async function drain(queue: Queue<unknown>, count: number): Promise<void> {
  const tasks = countdown(count);
  const worker = queue.work(tasks.tick, { concurrency: 100 });
  await tasks.done;
  await worker.stop();
}

export async function tasks({ coordinator, open, size, measure }: Service): Promise<void> {
  const queue = await coordinator.queue('tasks');
  await measure('queue.add', () => atOnce(size, (i) => queue.add(i)));
  await measure('queue.work', () => drain(queue, size));
  // A worker has at most 10,000 slots.
  const slots = Math.min(size, 9_999);
  await atOnce(slots, (i) => queue.add(i));
  const [started, released] = [countdown(slots), countdown(1)];
  const busy = queue.work(({ data }) => data === 'quick' || (started.tick(), released.done), { concurrency: slots + 1 });
  await measure('queue.work, all tasks at once', () => started.done);
  await measure('queue.run, in a row beside running tasks', () => repeat(size / 20, () => queue.run('quick'), 1));
  released.tick();
  await busy.stop();
  queue.work(nothing, { concurrency: 100 });
  await measure('queue.run', () => atOnce(size / 2, (i) => queue.run(i)));
  const caller = await (await open()).queue('tasks');
  await measure('queue.run, without a worker here', () => atOnce(size / 2, (i) => caller.run(i)));
  await measure('queue.run, one id', () => Promise.all([queue.pause(), atOnce(size, () => queue.run(0, { id: 'one' })), queue.resume()]));
}

export async function kindsOfTasks({ coordinator, size, measure }: Service): Promise<void> {
  for (const [kind, optionsOf] of Object.entries(KINDS)) {
    const queue = await coordinator.queue(kind);
    await measure(`queue.add, ${kind}`, () => atOnce(size, (i) => queue.add(i, optionsOf(i))));
    await measure(`queue.work, ${kind}`, () => drain(queue, size));
  }
  const limited = await coordinator.queue('limited', undefined, { limit: { atOnce: 50, rate: { count: 1_000_000, perMs: 60_000 } } });
  await atOnce(size, (i) => limited.add(i));
  await measure('queue.work, with a limit', () => drain(limited, size));
}

export async function backlog({ coordinator, open, size, measure }: Service): Promise<void> {
  const queue = await coordinator.queue('backlog');
  const fill = (options?: AddOptions) => atOnce(size, (i) => queue.add(i, { id: `id${i}`, key: `k${i % 10}`, ...options }));
  const each = (call: (id: string) => Promise<unknown>) => repeat(size, (i) => call(`id${size - 1 - i}`));
  await fill();
  await measure('queue.add, known ids', () => fill());
  await measure('queue.add, replace', () => fill({ replace: true, priority: 1 }));
  await measure('queue.find', () => each((id) => queue.find(id)));
  for (const call of ['counts', 'isPaused', 'pause', 'resume'] as const) await measure(`queue.${call}`, () => each(() => queue[call]()));
  await measure('queue.list', () => repeat(size / 100, () => queue.list('waiting'), 1));
  await measure('queue.tasks', () => take(size, queue.tasks('waiting')));
  await measure('queue.cancel', () => each((id) => queue.cancel(id)));
  await fill({ delayMs: 600_000 });
  await measure('queue.clear', () => queue.clear('deferred'));
  await fill();
  await measure('close', () => coordinator.close());
  const loaded = await measure('queue, with a backlog', async () => (await open()).queue('backlog'));
  await measure('queue.delete', () => loaded.delete());
}

export async function failures({ coordinator, size, measure }: Service): Promise<void> {
  const queue = await coordinator.queue('failures');
  const each = (call: (id: string) => Promise<unknown>) => atOnce(size, (i) => call(`id${i}`));
  const failAll = async (attempts: number): Promise<void> => {
    const failed = countdown(size);
    const worker = queue.work(() => assert.fail(), { concurrency: 100, attempts, backoff: { firstMs: 1 }, onFailed: failed.tick });
    await failed.done;
    await worker.stop();
  };
  await each((id) => queue.add(0, { id }));
  await measure('queue.work, two attempts and onFailed', () => failAll(2));
  await measure('queue.tasks, failed', () => take(size, queue.tasks('failed')));
  await measure('queue.retry', () => each((id) => queue.retry(id)));
  await failAll(1);
  await measure('queue.retryAll', () => queue.retryAll());
  await failAll(1);
  await measure('queue.remove', () => each((id) => queue.remove(id)));

  await each((id) => queue.add(0, { id }));
  const running = countdown(Math.min(size, 10_000));
  const worker = queue.work(({ signal }) => (running.tick(), sleep(600_000, 0, { signal })), { concurrency: Math.min(size, 10_000) });
  await running.done;
  await measure('worker.stop, all tasks running', () => worker.stop({ timeoutMs: 0 }));
}

export async function queues({ coordinator, size, measure }: Service): Promise<void> {
  const all = await measure('queue', () => atOnce(size, (i) => coordinator.queue(`n${i}`)));
  await measure('queue.work and queue.run', () => Promise.all(all.map((queue) => (queue.work(nothing), queue.run(0)))));
  await measure('health, 100 times', async () => {
    for (let i = 0; i < 100; i++) if (coordinator.health.isReady) await sleep(0);
  });
  const [first] = all;
  await measure('queue.work, workers of one queue', () => atOnce(size, async (i) => (first?.work(nothing), first?.run(i))));
  await measure('close', () => coordinator.close());
}
