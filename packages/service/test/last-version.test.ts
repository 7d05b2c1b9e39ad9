import { expect, test } from 'vitest';
import { z } from 'zod';
import { aged } from '../../../checks/harness/aged-znode.ts';
import { World } from './support/world.js';

test.each([2 ** 31 - 2, -3])('a value is followed while its version wraps, from %i on', async (first) => {
  const world = await World.start();
  const path = '/shop/values/count';
  await world.settled(world.operator.create(path, '0', { parents: true }));
  const open = async () => {
    const { coordinator, client } = await world.join({ root: '/shop' });
    aged(client(), path, first);
    return world.settled(coordinator.value('count', z.number()));
  };
  const [writer, reader] = [await open(), await open()];
  for (const count of [1, 2, 3]) {
    await world.settled(writer.update((old = 0) => old + 1));
    expect(writer.current).toBe(count);
    await world.pass(100);
    expect(reader.current).toBe(count);
  }
});
