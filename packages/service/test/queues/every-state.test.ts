/** The calls of a queue, each tried on a task in every state, and while its worker shuts down. */
import { describe, expect, test } from 'vitest';
import { z } from 'zod';
import { NonRetriableError, PostponeError, type Queue, type TaskRun, type TaskState } from '../../src/index.js';
import { NOTHING } from '../support/queues.js';
import { World } from '../support/world.js';

const SITUATIONS = {
  waiting: 'waiting',
  delayed: 'deferred',
  retrying: 'deferred',
  postponed: 'deferred',
  running: 'running',
  failed: 'failed',
  rejected: 'rejected',
  succeeded: undefined,
} as const satisfies Record<string, TaskState | undefined>;

type Situation = keyof typeof SITUATIONS;

const NAMES = Object.keys(SITUATIONS) as Situation[];
const PENDING: Situation[] = ['waiting', 'delayed', 'retrying', 'postponed', 'running'];
const SET_ASIDE: Situation[] = ['failed', 'rejected'];
const DELAY_MS = 4_000;

/** Returns a table with a value for some situations, and another for the rest. */
function only<T>(some: Situation[], value: T, otherwise: T): Record<Situation, T> {
  return Object.fromEntries(NAMES.map((name) => [name, some.includes(name) ? value : otherwise])) as Record<Situation, T>;
}

/**
 * Brings a task into each situation, whose name is its id and its key. Then it makes a call for
 * each, and lets a new release run all that is left. The running task takes two seconds.
 */
async function attempt<T>(isClosing: boolean, call: (queue: Queue<string>, id: Situation) => Promise<T>) {
  const world = await World.start();
  const [old, caller, next] = [await world.join({ closeTimeoutMs: 3_000 }), await world.join(), await world.join()];
  const oldSchema = z.string().refine((data) => data !== 'unknown');
  const worked = await world.settled(old.coordinator.queue('q', oldSchema));
  const running = new Set<string>();
  const overlaps: string[] = [];
  const first = async ({ id, signal }: TaskRun<string>): Promise<string> => {
    if (id === 'retrying') throw new Error('not now');
    if (id === 'postponed') throw new PostponeError('later', DELAY_MS);
    if (id === 'failed') throw new NonRetriableError('never');
    running.add(id);
    if (id === 'running') await world.sleep(2_000, signal).then(() => world.sleep(100));
    running.delete(id);
    return 'by the old release';
  };
  const worker = worked.work(first, { backoff: { firstMs: DELAY_MS } });
  await world.pass(10);
  const queue = await world.settled(caller.coordinator.queue('q', z.string()));
  const add = (id: Situation) =>
    queue.add(id === 'rejected' ? 'unknown' : 'old', { id, key: id, delayMs: id === 'delayed' ? DELAY_MS : 0 });
  await world.settled(
    Promise.all(
      NAMES.toReversed()
        .filter((id) => id !== 'running' && id !== 'waiting')
        .map(add),
    ),
  );
  await world.settled(Promise.all([add('running'), add('waiting')]));
  await world.pass(100);
  await world.settled(queue.pause());
  if (isClosing) void old.coordinator.close();

  const answering = Promise.all(NAMES.map(async (id) => [id, await call(queue, id).catch((error) => error.code ?? error.message)]));
  await world.pass(50);
  void worker.stop();
  const ran = only([], '', '');
  const second = ({ id, data }: TaskRun<string>): string => {
    const name = id.split('/')[0] as Situation;
    if (running.has(name)) overlaps.push(id);
    ran[name] = `${ran[name]} ${data === 'unknown' ? 'old' : data}`.trim();
    return data;
  };
  (await world.settled(next.coordinator.queue('q', z.string()))).work(second, { concurrency: 20 });
  await world.pass(10);
  expect(ran, 'a paused queue starts nothing').toEqual(only([], '', ''));
  await world.settled(queue.resume());
  await world.pass(2 * DELAY_MS);
  expect(overlaps).toEqual([]);
  const { failed, ...rest } = await world.settled(queue.counts());
  expect({ ...rest, failed: 0 }).toEqual(NOTHING);
  return { answers: Object.fromEntries(await world.settled(answering)), ran, failed };
}

/** The runs at the new release, if the calls change nothing. */
const UNTOUCHED = { ran: only(['running', 'failed', 'succeeded'], '', 'old'), failed: 1 };

describe.each([
  ['at work', false],
  ['during a shutdown', true],
])('%s', (_, isClosing) => {
  test('find, list, tasks and counts agree', async () => {
    const look = async (queue: Queue<string>, id: Situation): Promise<unknown> => {
      const found = await queue.find(id);
      if (found === undefined) return undefined;
      const all = [];
      for await (const task of queue.tasks(found.state)) all.push(task);
      expect(all).toContainEqual(found);
      expect([await queue.list(found.state), (await queue.counts())[found.state]]).toEqual([all, all.length]);
      return found.state;
    };
    expect(await attempt(isClosing, look)).toEqual({ ...UNTOUCHED, answers: SITUATIONS });
  });

  test('add with a known id adds nothing', async () => {
    const seen = await attempt(isClosing, async (queue, id) => (await queue.add('new', { id })).isNew);
    expect(seen).toEqual({ ...UNTOUCHED, answers: only([], false, false) });
  });

  test('a later task of the key runs afterwards, whatever its priority', async () => {
    const { ran } = await attempt(isClosing, (queue, key) => queue.add('new', { id: `${key}/2`, key, priority: 9 }));
    expect(ran).toEqual({ ...only(['running', 'failed', 'succeeded'], 'new', 'old new'), delayed: 'new old' });
  });

  test.each([true, false])('replace runs the new task once, and not the old one; with its key: %s', async (hasKey) => {
    const seen = await attempt(isClosing, async (queue, id) => {
      await queue.add('outdated', { id, replace: true, key: hasKey ? id : 'other', priority: 3 });
      return (await queue.add('new', { id, replace: true, key: hasKey ? id : undefined })).isNew;
    });
    expect(seen).toEqual({ answers: only([], true, true), ran: only([], 'new', 'new'), failed: 0 });
  });

  test('cancel frees the id at once', async () => {
    const seen = await attempt(isClosing, async (queue, id) => [await queue.cancel(id), (await queue.add('new', { id })).isNew]);
    const ran = { ...only(PENDING, 'new', ''), rejected: 'old' };
    expect(seen).toEqual({ answers: only(PENDING, [true, true], [false, false]), ran, failed: 1 });
  });

  test('cancel drops a replacement too', async () => {
    const seen = await attempt(isClosing, async (queue, id) => {
      await queue.add('new', { id, replace: true });
      return [await queue.cancel(id), await queue.cancel(id)];
    });
    expect(seen).toEqual({ answers: only([], [], [true, false]), ran: only([], '', ''), failed: 0 });
  });

  test('remove frees the id at once', async () => {
    const seen = await attempt(isClosing, async (queue, id) => [await queue.remove(id), (await queue.add('new', { id })).isNew]);
    const ran = { ...UNTOUCHED.ran, failed: 'new', rejected: 'new' };
    expect(seen).toEqual({ answers: only(SET_ASIDE, [true, true], [false, false]), ran, failed: 0 });
  });

  test('retry and retryAll take only what is set aside', async () => {
    const retried = { ran: { ...UNTOUCHED.ran, failed: 'old' }, failed: 0 };
    expect(await attempt(isClosing, (queue, id) => queue.retry(id))).toEqual({ ...retried, answers: only(SET_ASIDE, true, false) });
    expect(await attempt(isClosing, (queue) => queue.retryAll())).toEqual({ ...retried, answers: only(['waiting'], 1, 0) });
  });

  test('clear drops every task that is not running, and frees its key', async () => {
    const { answers, ran, failed } = await attempt(isClosing, async (queue, id) => {
      const count = await queue.clear(SITUATIONS[id] as 'waiting');
      await queue.add('new', { id, key: id });
      return count;
    });
    const refused = expect.stringContaining('the state to clear must be');
    expect(answers).toEqual({ ...only(['retrying', 'postponed'], 0, 1), delayed: 3, running: refused, succeeded: refused });
    expect([ran, failed]).toEqual([only(['running', 'succeeded'], '', 'new'), 0]);
  });

  test('run with a known id waits for that task', async () => {
    const answers = { ...only([], '', 'old'), running: 'by the old release', failed: 'never', rejected: 'unknown', succeeded: 'CONFLICT' };
    expect(await attempt(isClosing, (queue, id) => queue.run('new', { id }))).toEqual({ ...UNTOUCHED, answers });
  });

  test('run gets the result of a replacement, unless its own task ends first', async () => {
    const { answers } = await attempt(isClosing, (queue, id) => {
      const result = queue.run('ignored', { id });
      void queue.add('new', { id, replace: true });
      return result;
    });
    expect(answers).toEqual({ ...only([], '', 'new'), running: 'by the old release', failed: 'never', succeeded: 'CONFLICT' });
  });

  test('run rejects if its task is dropped', async () => {
    const { answers } = await attempt(isClosing, (queue, id) => Promise.all([queue.run('', { id }), queue.cancel(id), queue.remove(id)]));
    expect(answers).toEqual({ ...only([], '', 'DISPOSED'), failed: 'never', succeeded: 'CONFLICT' });
  });
});
