import { unless } from '@quorate/client/internal';
import { shuffled } from '@quorate/ports/internal';
import { type Client, READ_ACL_UNSAFE, SeededRandom } from 'quorate';
import { describe, expect, test } from 'vitest';
import type { Queue } from '../src/index.js';
import { NOTHING, openQueue } from './support/queues.js';
import { joinByWire } from './support/wire.js';
import { World } from './support/world.js';

const PATH = '/quorate/queues/q';
const SEEDS = Array.from({ length: process.env.QUORATE_THOROUGH === '1' ? 60 : 12 }, (_, at) => at + 1);

const addMany = (queue: Queue<string>, length: number) => Promise.all(Array.from({ length }, () => queue.add('x')));

/** Lists a subtree with each znode after its children, and otherwise in any order. */
async function childrenFirst(client: Client, path: string, random: SeededRandom): Promise<string[]> {
  const names = (await unless('NO_NODE', client.getChildren(path)))?.children ?? [];
  const below = await Promise.all(shuffled(random, names).map((name) => childrenFirst(client, `${path}/${name}`, random)));
  return [...below.flat(), path];
}

describe('queue.delete()', () => {
  test('leaves no znode, ends the calls of run, and lets the next call begin anew', async () => {
    const world = await World.start();
    const { queue, member } = await openQueue(world);
    const waiting = queue.run('a', { id: 'a' }).catch((error) => error);
    await world.settled(Promise.all([queue.pause(), queue.delete(), queue.delete()]));
    await world.settled(queue.delete());
    await world.pass(3_000);
    expect([await waiting, await world.children('/quorate/queues')]).toMatchObject([{ code: 'DISPOSED' }, []]);
    const result = queue.run('b', { id: 'a' });
    queue.work(({ data }) => data);
    expect([await world.settled(result), member.log]).toEqual(['b', []]);
  });

  test('aborts the running tasks of all instances, whose workers go on', async () => {
    const world = await World.start();
    const [here, there, caller] = [await openQueue(world), await openQueue(world), await openQueue(world)];
    const signals: AbortSignal[] = [];
    for (const { queue } of [here, there])
      queue.work(({ data, signal }) => (data === 'x' && signals.push(signal) ? world.sleep(Infinity, signal) : data));
    await world.settled(addMany(here.queue, 5));
    const waiting = caller.queue.run('old').catch((error) => error);
    await world.pass(100);
    await world.settled(here.queue.delete());
    expect(signals.map(({ aborted }) => aborted)).toEqual([true, true]);
    for (const { queue } of [here, there, caller]) expect(await world.settled(queue.run('new'))).toBe('new');
    expect([await world.settled(waiting), signals.length]).toMatchObject([{ code: 'LOST' }, 2]);
  });

  test.each([
    ['dies', /^multi delete \S+entry/],
    ['stalls', /^multi delete \S+\/head/],
    ['stalls', /^multi delete \S+\/snapshots\//],
    ['stalls', /^multi .*delete \S+\/replicas/],
  ])('spares the next queue if its process %s at %s', async (fate, request) => {
    const world = await World.start();
    const { coordinator, wire, expire } = await joinByWire(world);
    const doomed = await world.settled(coordinator.queue<string>('q'));
    await world.settled(addMany(doomed, 3));
    const deleted = doomed.delete().catch(() => {});
    await wire.requests.holdFrom(/^sync/);
    wire.requests.release();
    await wire.requests.holdFrom(request);
    if (request.source.includes('head')) await world.settled(world.operator.deleteSubtree(PATH));
    const { queue } = await openQueue(world);
    await world.settled(queue.add('kept'));
    if (fate === 'dies') expire();
    wire.requests.release();
    await world.settled(deleted);
    await world.pass(1_000);
    expect(await world.settled(queue.list('waiting'))).toMatchObject([{ data: 'kept' }]);
  });
});

test.each(SEEDS)(
  'a deletion in any order that stops anywhere leaves a queue and a limiter whole, empty or stopped: seed %i',
  async (seed) => {
    const random = new SeededRandom(seed);
    const world = await World.start();
    const [worker, caller] = [await openQueue(world), await openQueue(world)];
    const permit = ({ member }: typeof worker) => member.coordinator.limiter('l', { atOnce: 1 }).run(() => 'permitted');
    worker.queue.work(({ data }) => data);
    for (let count = 0; count < 3; count++) await world.settled(Promise.all([caller.queue.add('old', { delayMs: 1e9 }), permit(worker)]));
    const isInUse = seed % 3 > 0;
    if (!isInUse) for (const { member } of [worker, caller]) await world.settled(member.coordinator.close());
    const late = await world.join();
    let opening: Promise<unknown> | undefined;
    for (const root of [PATH, '/quorate/limiters/l']) {
      const paths = await world.settled(childrenFirst(world.operator, root, random));
      for (const path of paths.slice(0, 1 + (random.uint32() % paths.length))) {
        if (random.uint32() % 8 === 0) opening ??= late.coordinator.queue('q').then(() => undefined, String);
        caller.queue.add('traffic').catch(() => {});
        await world.settled(unless('NO_NODE', unless('NOT_EMPTY', world.operator.delete(path))));
        if (random.uint32() % 6 === 0) await world.pass(300);
      }
    }
    await world.pass(3_000);
    const probe = (await world.join()).coordinator;
    for (const use of [() => probe.queue('q').then((queue) => queue.counts()), () => probe.limiter('l', { atOnce: 1 }).run(() => {})]) {
      const advised = await world.settled(
        use().then(
          () => undefined,
          ({ message }) => /"deleteall (.*)"/.exec(message)?.[1] ?? message,
        ),
      );
      if (advised !== undefined) await world.settled(world.operator.deleteSubtree(advised));
    }
    await world.settled(probe.close());
    await world.pass(40_000);
    // What is accepted from now on must not be lost when the next instance reads the log.
    if (isInUse) await world.settled(caller.queue.add('new', { delayMs: 1e9 }));
    const fresh = await openQueue(world);
    fresh.queue.work(({ data }) => data);
    for (const instance of isInUse ? [fresh, worker, caller] : [fresh]) {
      expect(await world.settled(Promise.all([instance.queue.run('ran'), permit(instance)]))).toEqual(['ran', 'permitted']);
      expect(instance.member.coordinator.health).toEqual({ isReady: true });
    }
    const kept = (await world.settled(fresh.queue.list('deferred'))).map(({ data }) => data).join('');
    expect(kept).toMatch(isInUse ? /^(oldoldold)?new$/ : /^(oldoldold)?$/);
    expect((await opening) ?? 'deleteall').toContain('deleteall');
  },
);

/** Deletes the last znode of a queue with one task that matches each pattern, with all below it. */
async function afterLossOf(...parts: RegExp[]) {
  const world = await World.start();
  const { queue, member } = await openQueue(world);
  await world.pass(100);
  await world.settled(queue.add('a'));
  const znodes = async () => (await world.settled(childrenFirst(world.operator, PATH, new SeededRandom(1)))).sort();
  const paths = await znodes();
  const lost = parts.map((part) => paths.findLast((path) => part.test(path)) as string);
  const isLost = (path: string): boolean => lost.some((each) => path.startsWith(each));
  const deletes = paths.filter(isLost).map((path) => ({ op: 'delete', path }) as const);
  await world.settled(world.operator.multi(deletes.reverse()));
  await world.pass(10);
  return { world, queue, member, znodes, others: paths.filter((path) => !isLost(path)) };
}

test.each([/\/entry-/, /\/snapshots\//, /\/snapshots$/, /\/log\/[^/]+$/])(
  'a queue stops and deletes nothing if it loses %s',
  async (part) => {
    const { world, queue, member, znodes, others } = await afterLossOf(part);
    expect(member.log[0]).toContain('is missing. Quorate has deleted nothing');
    await world.pass(60_000);
    const refusal = { code: 'FAILED', message: expect.stringContaining(`"deleteall ${PATH}"`) };
    expect(await world.settled(queue.counts().catch((error) => error))).toMatchObject(refusal);
    expect(await znodes()).toEqual(expect.arrayContaining(others.filter((path) => /\/(head|log|snapshots)/.test(path))));
    await world.settled(queue.delete());
    expect(await world.settled(queue.counts())).toEqual(NOTHING);
  },
);

test.each([
  { parts: [/\/log$/], waiting: 0 },
  { parts: [/\/snapshots$/, /\/entry-/], waiting: 0 },
  { parts: [/\/replicas$/], waiting: 1 },
])('a replica notices at once that $parts have gone, and keeps $waiting tasks', async ({ parts, waiting }) => {
  const { world, queue, member } = await afterLossOf(...parts);
  expect(member.log.some((line) => line.includes('begun to delete its znodes'))).toBe(waiting === 0);
  expect(await world.settled(queue.counts())).toEqual({ ...NOTHING, waiting });
  expect(await world.children(`${PATH}/replicas`)).toHaveLength(1);
});

describe('the tokens of tasks', () => {
  async function working() {
    const world = await World.start();
    const { queue, member } = await openQueue(world);
    const tokens: number[] = [];
    queue.work(({ fencingToken }) => void tokens.push(fencingToken), { concurrency: 100 });
    const run = async (count: number): Promise<void> => {
      await world.pass(1_000);
      await world.settled(addMany(queue, count));
      await world.pass(100);
    };
    return { world, queue, member, tokens, run, warnings: () => member.log.filter((line) => line.includes('begun anew')) };
  }

  test('rise after the queue was deleted, by a call or by hand', async () => {
    const { world, queue, tokens, run, warnings } = await working();
    await run(600);
    for (const remove of [() => queue.delete(), () => world.operator.deleteSubtree('/quorate/queues')]) {
      await world.settled(remove());
      await run(1);
    }
    expect([tokens.length, warnings()]).toEqual([602, []]);
    expect(tokens).toEqual([...new Set(tokens)].sort((a, b) => a - b));
  });

  test('are said to fall after the whole root was deleted', async () => {
    const { world, run, warnings } = await working();
    await run(600);
    await world.settled(world.operator.deleteSubtree('/quorate'));
    await run(2);
    expect(warnings()).toHaveLength(1);
  });

  test('rise or are said to fall after the store has gone back', async () => {
    const { world, tokens, run, warnings } = await working();
    await run(1);
    const copy = await world.copyStore();
    await world.putBack(copy);
    await run(300);
    await world.putBack(copy);
    await world.pass(10_000);
    await run(1);
    expect(warnings().length > 0).toBe((tokens[301] as number) <= (tokens[300] as number));
  });

  test('are not given out while the ceiling cannot be written, and the log says so', async () => {
    const { world, queue, member, tokens, run } = await working();
    await world.pass(100);
    await world.settled(world.operator.setACL('/quorate/task-tokens', READ_ACL_UNSAFE));
    await run(1);
    expect([tokens, member.log]).toEqual([[], [expect.stringContaining('until /quorate/task-tokens can be written')]]);
    await world.settled(world.operator.delete('/quorate/task-tokens'));
    await world.pass(6_000);
    expect(await world.settled(queue.counts())).toEqual(NOTHING);
  });
});
