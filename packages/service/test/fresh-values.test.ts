/** A callback begins with the changes of values that came before its grant. */
import type { StandardSchema } from 'quorate';
import { describe, expect, test } from 'vitest';
import type { Coordinator } from '../src/index.js';
import { joinByWire } from './support/wire.js';
import { World } from './support/world.js';

const PATH = '/quorate/values/v';

function schemaOf(check: () => unknown = () => {}): StandardSchema<number> {
  return { '~standard': { version: 1, vendor: 'test', validate: async (value) => (await check(), { value: value as number }) } };
}

/** Opens a value whose next checks take the times in `delaysMs`. */
async function start() {
  const world = await World.start();
  const member = await joinByWire(world);
  const delaysMs: number[] = [];
  const schema = schemaOf(() => delaysMs.length > 0 && world.sleep(delaysMs.shift() as number));
  const value = await world.settled(member.coordinator.value('v', schema, { initial: 0 }));
  await world.pass(10);
  const change = (next: number, checkMs: number): Promise<unknown> => {
    delaysMs.push(checkMs);
    return world.settled(world.operator.setData(PATH, String(next)));
  };
  return { ...member, world, value, change, delaysMs };
}

type Callback = (held: { readonly signal: AbortSignal }) => unknown;

/** For each kind of callback, a function that prepares it, and returns the cause of a grant. */
const KINDS: Record<string, (coordinator: Coordinator, callback: Callback) => Promise<() => unknown>> = {
  lock: async (it, callback) => () => it.locks.request('a', callback),
  limiter: async (it, callback) => () => it.limiter('a', { atOnce: 1 }).run(callback),
  leader: async (it, callback) => () => {
    const leadership = it.lead('a', (term) => Promise.all([callback(term), leadership.stop()]));
  },
  job: async (it, callback) => {
    const job = it.job('a', '@yearly', callback);
    return () => job.runNow();
  },
  task: async (it, callback) => {
    const queue = await it.queue('a');
    queue.work(callback);
    return () => queue.add(1);
  },
};

describe.each(Object.entries(KINDS))('the callback of a %s', (_, prepare) => {
  test('sees a change from before its grant', async () => {
    const { world, coordinator, value, change, log } = await start();
    const seen: number[] = [];
    const grant = await world.settled(prepare(coordinator, () => seen.push(value.current)));
    await world.pass(100);
    await change(1, 500);
    grant();
    await world.pass(900);
    expect([seen, log]).toEqual([[1], []]);
  });

  test.each(['silence', 'expiry'])('does not begin with a grant that it loses during the wait, by %s', async (loss) => {
    const { world, coordinator, wire, change, expire } = await start();
    const wasAborted: boolean[] = [];
    const grant = await world.settled(prepare(coordinator, ({ signal }) => wasAborted.push(signal.aborted)));
    await world.pass(100);
    await change(1, 3_500);
    grant();
    await world.pass(100);
    if (loss === 'expiry') expire();
    else wire.answers.hold();
    await world.pass(4_500);
    wire.answers.release();
    await world.pass(20_000);
    expect(wasAborted).not.toContain(true);
  });
});

test('two instances that count under a lock lose no update', async () => {
  const world = await World.start(3);
  const count = async ({ coordinator }: { coordinator: Coordinator }): Promise<number> => {
    const value = await coordinator.value('v', schemaOf(), { initial: 0 });
    for (let round = 0; round < 20; round++) await coordinator.locks.request('a', () => value.set(value.current + 1));
    return value.get();
  };
  const members = [await joinByWire(world), await joinByWire(world, { sid: 2 })];
  expect(Math.max(...(await world.settled(Promise.all(members.map(count)))))).toBe(40);
});

test.each(['connection', 'session'])('a holder sees a change that was made while its instance had no %s', async (lost) => {
  const { world, coordinator, wire, value, change, expire } = await start();
  wire.answers.hold();
  await change(1, 500);
  if (lost === 'session') expire();
  wire.cut();
  expect(await world.settled(coordinator.locks.request('a', () => value.current))).toBe(1);
});

test('a holder sees that a value was deleted, and that it was created', async () => {
  const { world, coordinator } = await start();
  const value = await world.settled(coordinator.value('w', schemaOf()));
  await world.pass(10);
  const read = () => coordinator.locks.request('a', () => value.current);
  expect(await world.settled(world.operator.create('/quorate/values/w', '1').then(read))).toBe(1);
  expect(await world.settled(world.operator.delete('/quorate/values/w').then(read))).toBeUndefined();
});

test('a lock reads no value that has not changed', async () => {
  const { world, coordinator, wire } = await start();
  const requests: string[] = [];
  wire.requests.delay(1, (name) => requests.push(name));
  await world.settled(coordinator.locks.request('a', () => {}));
  expect(requests).toEqual([expect.stringMatching(/^multi create/)]);
});

test('a change by this instance is not read back', async () => {
  const { world, coordinator, wire, value } = await start();
  await world.settled(value.set(1));
  await world.pass(10);
  const answers: string[] = [];
  wire.answers.delay(1, (name) => answers.push(name));
  await world.settled(value.set(2));
  answers.length = 0;
  await world.settled(coordinator.locks.request('a', () => {}));
  await world.pass(10);
  expect(answers.filter((name) => name.endsWith(PATH))).toEqual([`exists ${PATH}`]);
});

test('a value that is replaced by one of the same version is read', async () => {
  const { world, coordinator, value } = await start();
  await world.settled(value.set(1));
  await world.pass(10);
  const { operator } = world;
  const { version } = (await world.settled(operator.getData(PATH))).stat;
  const removals = (await world.children(PATH)).map((child) => ({ op: 'delete', path: `${PATH}/${child}` }) as const);
  const writes = Array.from({ length: version }, () => ({ op: 'setData', path: PATH, data: '7' }) as const);
  await world.settled(operator.multi([...removals, { op: 'delete', path: PATH }, { op: 'create', path: PATH, data: '7' }, ...writes]));
  expect(await world.settled(coordinator.locks.request('a', () => value.current))).toBe(7);
});

test('a value that changes all the time does not starve a lock', async () => {
  const { world, coordinator, change } = await start();
  let hasBegun = false;
  await change(1, 100);
  void coordinator.locks.request('a', () => (hasBegun = true));
  for (let next = 2; next < 8; next++) await change(next, 100).then(() => world.pass(50));
  expect(hasBegun).toBe(true);
});

test('tasks that have waited for a value start in their order', async () => {
  const { world, coordinator, change } = await start();
  const queue = await world.settled(coordinator.queue<number>('a'));
  const started: number[] = [];
  queue.work(({ data }) => started.push(data), { concurrency: 10 });
  for (const data of [1, 2, 3]) await change(data, 100).then(() => world.settled(queue.add(data)));
  await world.pass(1_000);
  expect(started).toEqual([1, 2, 3]);
});

test('timeoutMs ends the wait for a value, and the lock is free again', async () => {
  const { world, coordinator, change } = await start();
  await change(1, 3_000);
  expect(await world.failure(coordinator.locks.request('a', { timeoutMs: 100 }, () => {}))).toMatchObject({ code: 'TIMEOUT' });
  await world.pass(100);
  expect(await world.children('/quorate/locks')).toEqual([]);
});

test.each(['closed', 'invalid', 'forbidden'])('a value that is %s holds up no lock', async (state) => {
  const { world, coordinator, value, change } = await start();
  if (state === 'closed') await world.settled(change(1, 4_000).then(() => world.sleep(10).then(() => value.close())));
  if (state === 'forbidden') await world.settled(world.operator.setACL(PATH, [{ perms: 2, id: { scheme: 'world', id: 'anyone' } }]));
  if (state !== 'closed') await world.settled(world.operator.setData(PATH, '{'));
  expect(await world.settled(coordinator.locks.request('a', { timeoutMs: 100 }, () => value.current))).toBe(0);
});

test.each([
  [4_900, 1, []],
  [5_100, 0, [expect.stringMatching(/schema of the value "v" has taken over 5000 ms/)]],
])('with a schema that takes %i ms, a holder sees %i', async (checkMs, seen, lines) => {
  const { world, coordinator, value, change, log } = await start();
  await change(1, checkMs);
  const read = () => world.settled(coordinator.locks.request('a', () => value.current));
  expect([await read(), log]).toEqual([seen, lines]);
  await world.pass(1_000);
  await change(2, 100);
  expect(await read()).toBe(2);
});

test('a call of get that hangs in the schema leaves the holders fresh', async () => {
  const { world, coordinator, value, change, delaysMs, log } = await start();
  delaysMs.push(Infinity);
  value.get().catch(() => {});
  await world.pass(6_000);
  await change(1, 100);
  expect([await world.settled(coordinator.locks.request('a', () => value.current)), log]).toEqual([1, []]);
});
