/** A coordinator in folders that an operator has made, below a parent that it may not change. */
import { READ_ACL_UNSAFE } from 'quorate';
import { expect, test } from 'vitest';
import { z } from 'zod';
import { World } from './support/world.js';

const FOLDERS = ['locks', 'leaders', 'jobs', 'values'];

test.each([
  ['its root', '/tenants', ['/tenants/shop']],
  ['the folders in its root', '/tenants/shop', FOLDERS.map((folder) => `/tenants/shop/${folder}`)],
])('a coordinator works if %s may not be created, but are there', async (_, closed, prepared) => {
  const world = await World.start();
  for (const path of prepared) await world.settled(world.operator.ensurePath(path));
  await world.settled(world.operator.setACL(closed, READ_ACL_UNSAFE));
  const { coordinator } = await world.join({ root: '/tenants/shop' });
  expect(await world.settled(coordinator.locks.request('a', () => 'held'))).toBe('held');
  const value = await world.settled(coordinator.value('b', z.number(), { initial: 1 }));
  await world.settled(value.set(2));
  expect(value.current).toBe(2);
});
