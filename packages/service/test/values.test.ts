import { expect, expectTypeOf, test } from 'vitest';
import { z } from 'zod';
import { World } from './support/world.js';

const schema = z.object({ limit: z.number() });
const initial = { limit: 0 };

test('every instance sees each change, and no update is lost', async () => {
  const world = await World.start(3);
  const open = async () => world.settled((await world.join()).coordinator.value('flags', schema, { initial }));
  const [a, b] = [await open(), await open()];
  const seen: number[] = [];
  b.onChange(({ limit }) => seen.push(limit));
  await world.settled(a.set({ limit: 10 }));
  expect(a.current).toEqual({ limit: 10 });
  expect(await world.settled(b.get())).toEqual({ limit: 10 });
  await world.settled(Promise.all([a, b, a, b].map((value) => value.update(({ limit }) => ({ limit: limit + 1 })))));
  await world.pass(100);
  expect([a.current, b.current, (await open()).current]).toEqual(Array(3).fill({ limit: 14 }));
  expect(seen).toEqual([...new Set(seen)].sort());
});

test('is current again after an expiry, and a loop goes on until the coordinator closes', async () => {
  const world = await World.start();
  const [a, b] = [await world.join(), await world.join()];
  const mine = await world.settled(a.coordinator.value('flags', schema, { initial }));
  const theirs = await world.settled(b.coordinator.value('flags', schema, { initial }));
  const seen: number[] = [];
  const loop = (async () => {
    for await (const { limit } of mine) seen.push(limit);
  })();
  a.expire();
  await world.settled(theirs.set({ limit: 1 }));
  await world.pass(2_000);
  await world.settled(mine.set({ limit: 2 }));
  await world.settled(a.coordinator.close());
  await loop;
  expect(seen).toEqual([0, 1, 2]);
});

test('keeps inputs and outputs of a schema apart', async () => {
  const world = await World.start();
  const seconds = z.string().transform((text) => Number(text) * 1_000);
  const value = await world.settled((await world.join()).coordinator.value('ms', seconds, { initial: '1' }));
  expectTypeOf(value.current).toEqualTypeOf<number>();
  expect(await world.settled(value.update((text) => text))).toBe(1_000);
});

test('refuses what others could not read, and outlives what an operator writes', async () => {
  const world = await World.start();
  const { coordinator, log } = await world.join();
  expect(await world.failure(coordinator.value('day', z.date(), { initial: new Date(0) }))).toMatchObject({ code: 'INVALID_DATA' });
  const value = await world.settled(coordinator.value('flags', schema, { initial }));
  expect(await world.failure(value.set({ limit: Number.NaN }))).toMatchObject({ code: 'INVALID_DATA' });
  const after = async (change: Promise<unknown>): Promise<number> => {
    await world.settled(change);
    await world.pass(100);
    return value.current.limit;
  };
  const path = '/quorate/values/flags';
  expect(await after(world.operator.setData(path, '{"limit":5}'))).toBe(5);
  expect(await after(world.operator.setData(path, '{limit'))).toBe(5);
  expect(log).toEqual([expect.stringMatching(/cannot be read/)]);
  expect(await after(value.set({ limit: 6 }))).toBe(6);
  expect(await after(world.operator.deleteSubtree(path))).toBe(0);
});

test('is undefined until it is set, if it has no initial value', async () => {
  const world = await World.start();
  const value = await world.settled((await world.join()).coordinator.value('n', z.number()));
  expectTypeOf(value.current).toEqualTypeOf<number | undefined>();
  expect(value.current).toBeUndefined();
  await world.settled(world.operator.create('/quorate/values/n', '4'));
  await world.pass(100);
  expect(value.current).toBe(4);
});

test('one name and schema give one object, whose close leaves no watch', async () => {
  const world = await World.start();
  const { coordinator, client, log } = await world.join();
  const open = () => world.settled(coordinator.value('flags', schema, { initial }));
  const value = await open();
  expect(await open()).toBe(value);
  value.onChange(() => Promise.reject(new Error('mine')));
  await world.settled(value.set({ limit: 1 }));
  await world.settled(value.close());
  await world.pass(100);
  expect(log).toEqual(['a listener of "flags" has failed']);
  expect(await world.settled(client().checkWatches('/quorate/values/flags'))).toBe(false);
  expect(await world.failure(value.get())).toMatchObject({ code: 'DISPOSED' });
  expect(await open()).not.toBe(value);
});

test('a change whose session expires says what a user of a coordinator can do, and that works', async () => {
  const world = await World.start();
  const { coordinator, expire } = await world.join();
  const value = await world.settled(coordinator.value('flags', schema, { initial }));
  const slowly = async ({ limit }: typeof initial): Promise<typeof initial> => {
    expire();
    await world.sleep(1_000);
    return { limit: limit + 1 };
  };
  const message = expect.stringMatching(/"flags" may or may not have been changed.*read the value before you try again$/);
  expect(await world.failure(value.update(slowly))).toMatchObject({ code: 'SESSION_EXPIRED', message });
  expect(await world.settled(value.get())).toEqual(initial);
  expect(await world.settled(value.update(({ limit }) => ({ limit: limit + 1 })))).toEqual({ limit: 1 });
});
