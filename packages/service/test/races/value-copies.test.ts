/** The local copy of a value, if reads and writes overtake each other. */
import { expect, test } from 'vitest';
import { joinByWire } from '../support/wire.js';
import { World } from '../support/world.js';

const PATH = '/quorate/values/v';

/** Opens a value whose next checks take the times in `delaysMs`. */
async function start() {
  const world = await World.start();
  const member = await joinByWire(world);
  const delaysMs: number[] = [];
  const validate = (value: unknown) => world.sleep(delaysMs.shift() ?? 0).then(() => ({ value }));
  const value = await world.settled(
    member.coordinator.value('v', { '~standard': { version: 1, vendor: 'test', validate } }, { initial: 1 }),
  );
  const seen: unknown[] = [];
  value.onChange((each) => seen.push(each));
  await world.pass(10);
  return { ...member, world, value, seen, delaysMs };
}

test('a slow read does not undo a later write', async () => {
  const { world, value, seen, delaysMs } = await start();
  delaysMs.push(100);
  const read = value.get();
  await world.pass(10);
  await world.settled(value.set(2));
  expect([await world.settled(read), seen]).toEqual([2, [2]]);
});

test('a slow read does not bring back what the store has lost', async () => {
  const { world, value, seen, delaysMs } = await start();
  const copy = await world.copyStore();
  await world.settled(value.set(2));
  await world.pass(10);
  delaysMs.push(3_000);
  const read = value.get();
  await world.pass(10);
  await world.putBack(copy);
  expect([await world.settled(read), seen]).toEqual([1, [2, 1]]);
});

test('a read that another one has overtaken still counts, if it is the newer one', async () => {
  const { world, value, delaysMs } = await start();
  delaysMs.push(50, 100, 500);
  await world.settled(world.operator.setData(PATH, '2'));
  await world.pass(10);
  await world.settled(world.operator.setData(PATH, '3'));
  expect(await world.settled(value.get())).toBe(3);
});

test.each(['the store has gone back', 'the znode was replaced'])('a write with a lower version shows at once, after %s', async (event) => {
  const { world, client, value, delaysMs } = await start();
  const copy = await world.copyStore();
  for (const next of [2, 3, 4]) await world.settled(value.set(next));
  await world.pass(10);
  delaysMs.push(1_000);
  if (event === 'the store has gone back') await world.putBack(copy);
  else {
    const { operator } = world;
    const removals = (await world.children(PATH)).map((child) => operator.delete(`${PATH}/${child}`));
    await world.settled(Promise.all([...removals, operator.delete(PATH), operator.create(PATH, '1')]));
  }
  await world.settled(client().connected());
  await world.pass(100);
  await world.settled(value.set(5));
  expect(value.current).toBe(5);
});

test('the initial value does not replace one that another instance has just set', async () => {
  const { world, wire, coordinator } = await start();
  const any = { '~standard': { version: 1, vendor: 'test', validate: (value: unknown) => ({ value }) } } as const;
  const other = await world.settled((await world.join()).coordinator.value('w', any));
  const opening = coordinator.value('w', any, { initial: 1 });
  await wire.answers.holdFrom(/^getData .*\/w$/);
  await world.settled(other.set(2));
  wire.answers.release();
  expect((await world.settled(opening)).current).toBe(2);
});

test('other data of the same version shows, if the store has gone back unseen', async () => {
  const { world, wire, value, log } = await start();
  const copy = await world.copyStore();
  await world.settled(value.set(2));
  wire.answers.hold();
  await world.putBack(copy);
  await world.settled(world.operator.setData(PATH, '3'));
  wire.cut();
  expect(await world.settled(value.get())).toBe(3);
  expect(log).toContainEqual(expect.stringContaining('has lost changes'));
});
