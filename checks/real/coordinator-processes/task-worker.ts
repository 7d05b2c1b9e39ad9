/**
 * An instance that works on a queue. Its environment is as for instance.ts. It notes its
 * runs in a file of its own beside the journal, a line for each start and each end.
 */
import { openSync, writeSync } from 'node:fs';
import { setTimeout as pause } from 'node:timers/promises';
import { openCoordinator, type TaskRun } from '@quorate/service';
import { Journal, nowMs } from './journal.ts';
import { CONCURRENCY, KILLER, LIMIT, type Mark, SESSION_MS } from './task-marks.ts';

/** The rarity of a task that has a key, and of one that makes a limited call. */
const KEYED_ONE_IN = 2;
const LIMITED_ONE_IN = 25;
const KEYS = 200;

const NUMBER = { '~standard': { version: 1, vendor: 'check', validate: (value: unknown) => ({ value: Number(value) }) } } as const;

const journal = new Journal(String(process.env.JOURNAL));
journal.note({ type: 'started' });
const marks = openSync(`${journal.path}.${process.pid}`, 'a');
const coordinator = await openCoordinator(JSON.parse(String(process.env.WHERE)), {
  sessionTimeoutMs: Number(process.env.SESSION_TIMEOUT_MS ?? SESSION_MS),
  closeTimeoutMs: 30_000,
  logger: journal.logger,
});
const queue = await coordinator.queue('tasks', NUMBER);
const limiter = coordinator.limiter('calls', LIMIT);

function mark(type: Mark['type'], { data: task, key, fencingToken: token }: TaskRun<number>): void {
  writeSync(marks, `${JSON.stringify({ type, task, key, token, pid: process.pid, atMs: nowMs() } satisfies Mark)}\n`);
}

async function work(run: TaskRun<number>): Promise<void> {
  const { data, signal } = run;
  mark('start', run);
  if (data === KILLER) process.kill(process.pid, 'SIGKILL');
  try {
    if (data % LIMITED_ONE_IN === 0) await limiter.run((permit) => call(run, permit.signal), { signal });
    else await pause(1);
    signal.throwIfAborted();
  } catch (error) {
    if (signal.aborted) mark('aborted', run);
    throw error;
  }
  mark('end', run);
}

async function call(run: TaskRun<number>, signal: AbortSignal): Promise<void> {
  mark('granted', run);
  await pause(2);
  if (!signal.aborted) mark('released', run);
}

queue.work(work, { concurrency: CONCURRENCY });

const orders = {
  /** Adds the tasks with these numbers. Their ids make it safe to repeat. */
  async add(numbers: readonly number[]): Promise<void> {
    const keyOf = (number: number) => (number % KEYED_ONE_IN === 0 ? `key ${number % (KEYED_ONE_IN * KEYS)}` : undefined);
    await Promise.all(numbers.map((number) => queue.add(number, { id: `task ${number}`, key: keyOf(number) })));
  },
  /** Answers first, because one of the tasks may kill this process. */
  addSoon: (numbers: readonly number[]): void => void setImmediate(() => void orders.add(numbers)),
  counts: () => queue.counts(),
  failed: async () => (await queue.list('failed')).map(({ data }) => data),
};
export type WorkerOrders = typeof orders;

async function obey({ name, args }: { name: keyof WorkerOrders; args: unknown[] }): Promise<void> {
  process.send?.({ result: await Reflect.apply(orders[name], undefined, args) });
}

process.on('message', (order: Parameters<typeof obey>[0]) => void obey(order));
process.once('SIGINT', () => void coordinator.close().then(() => process.disconnect?.()));
journal.note({ type: 'opened' });
