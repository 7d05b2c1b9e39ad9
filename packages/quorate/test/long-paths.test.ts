import { expect, test } from 'vitest';
import { Ensemble, SubtreeCache } from '../src/index.js';

test('a cache and deleteSubtree keep their calls within callBytesMax', async () => {
  await using ensemble = await Ensemble.start({ servers: 1 });
  const client = await ensemble.connect({ callBytesMax: 4 * 1024 * 1024 });
  const top = `/${'a'.repeat(20_000)}`;
  await client.create(top);
  for (let index = 0; index < 100; index++) await client.create(`${top}/${index}`);
  const cache = await SubtreeCache.open(client, top);
  expect(cache.size).toBe(101);
  await cache.close();
  await client.deleteSubtree(top);
  expect(await client.exists(top)).toBeUndefined();
});
