/** The end of a service's work, after its faults: everything runs, and nothing is left behind. */
import { inspect } from 'node:util';
import type { Client } from '@quorate/client';
import { type Machine, openMachine } from '@quorate/machine';
import type { TaskCounts } from '@quorate/service';
import { limiterMachine } from '../../../../packages/service/src/coordinator/limits/machine/limiter-machine.ts';
import { queueMachine } from '../../../../packages/service/src/coordinator/queues/machine/queue-machine.ts';
import { DAY_MS } from '../../../harness/cron-oracle.ts';
import type { Book, Host, Task } from './book.ts';
import { judge } from './judge.ts';
import type { Data } from './releases.ts';
import { LIMITER, QUEUE, type Shop } from './shop.ts';

/** The time that the work may take after the faults, and that between two looks, in units. */
const DRAIN = 2_500;
const LOOK = 50;

/** The time in which a dead session expires, and a rate has room again, in units. */
const QUIET = 150;

/** The parts of a state that never empty, and those that do so only after minutes or hours. */
const LASTING = /^(joins|last.*|limit|startsInWindow|clock|room|ready|total)$/;
const FADING = /^(usedId.*|waiters|heapBytes)$/;

/** Waits until the calls of an instance have ended, and the queue has nothing more to run. */
export async function drain(book: Book, host: Host, shop: Shop): Promise<void> {
  const { unitMs } = book.rules;
  for (const untilMs = host.now() + DRAIN * unitMs; ; await host.pause(LOOK * unitMs)) {
    const counts = await shop.queue.counts();
    const { size } = shop.calls;
    const left = await tasksLeft(shop, counts);
    // A call of `run` may wait for a task whose key is held.
    if (left?.length === 0 && (size === 0 || counts.waiting + counts.deferred > 0)) return;
    // An instance may have died during its pause.
    if (counts.running === 0 && counts.waiting > 0 && (await shop.queue.isPaused())) await shop.resume();
    book.areOthersDone ||= left?.every(({ nature }) => nature === 'stubborn') === true;
    if (host.now() > untilMs) return book.fail('Progress', `${host.name} has ${size} open calls, and the queue has ${inspect(counts)}`);
  }
}

/**
 * Returns the tasks that are still to run; undefined if some have moved while they were listed. A
 * key is left out if it waits for a later release, because this one refuses a task of it.
 */
async function tasksLeft(shop: Shop, { waiting, deferred, running }: TaskCounts): Promise<Task[] | undefined> {
  if (waiting + deferred + running === 0) return [];
  const lists = await Promise.all((['waiting', 'deferred', 'running'] as const).map((state) => shop.queue.list(state, { limit: 1_000 })));
  const all = lists.flat();
  if (new Set(all.map(({ id }) => id)).size < waiting + deferred + running) return undefined;
  const refused = (await shop.queue.list('rejected', { limit: 1_000 })).filter(({ data }) => !shop.accepts(data as Data));
  const heldKeys = new Set(refused.map(({ key }) => key));
  return all.filter(({ key }) => key === undefined || !heldKeys.has(key)).map(({ data }) => shop.taskOf(data));
}

/** Lets the only instance, whose schema accepts every task, run the rest. Then judges the book. */
export async function conclude(book: Book, host: Host, shop: Shop, connect: () => Promise<Client>): Promise<void> {
  const { queue, limiter, coordinator } = shop;
  await shop.resume();
  await limiter.run(() => {}, { key: 'last' });
  await host.pause(QUIET * book.rules.unitMs);
  await drain(book, host, shop);
  const failed = await queue.list('failed', { limit: 1_000 });
  const { rejected } = await queue.counts();
  if (rejected > 0) book.fail('Progress', `${rejected} tasks stay rejected, although the only worker accepts them`);
  await Promise.all(failed.map(({ id }) => queue.remove(id)));
  await host.pause(LOOK * book.rules.unitMs + book.clockSpreadMs);
  await coordinator.close();
  judge(book, new Map(failed.map(({ data, at }) => [shop.taskOf(data).serial, at.getTime()])));
  host.leap?.(2 * DAY_MS);
  // A task that blocks this process would have ended an earlier session.
  const client = await connect();
  await expectEmpty(book, host, client, `/quorate/queues/${QUEUE}`, queueMachine);
  await expectEmpty(book, host, client, `/quorate/limiters/${LIMITER}`, limiterMachine);
}

async function expectEmpty<State extends object, C>(
  book: Book,
  host: Host,
  client: Client,
  path: string,
  machine: Machine<State, C>,
): Promise<void> {
  await using replica = await openMachine(client, path, machine);
  await host.pause(LOOK * book.rules.unitMs);
  const mayStay = (name: string): boolean => LASTING.test(name) || (host.leap === undefined && FADING.test(name));
  const isUsed = (value: unknown): boolean => Boolean(Object(value).size ?? Object(value).length ?? value);
  const left = await replica.read((state) => Object.entries(state).filter(([name, value]) => !mayStay(name) && isUsed(value)));
  const { children } = await client.getChildren(`${path}/members`);
  if (left.length + children.length > 0) book.fail('NothingLeft', `${path} still has ${inspect([...left, ...children], { depth: 4 })}`);
}
