import { Ensemble, ZooKeeperError } from 'quorate';
import { expect, test, vi } from 'vitest';
import { commands } from '../src/shell-commands.js';

test.each(['gains', 'loses'])('deleteall deletes a subtree that %s a znode after it was listed', async (change) => {
  await using ensemble = await Ensemble.start({ servers: 1 });
  const client = await ensemble.connect();
  await client.ensurePath('/a/b');
  vi.spyOn(client, 'multi').mockImplementationOnce(async (operations) => {
    await (change === 'gains' ? client.create('/a/c') : client.delete('/a/b'));
    return client.multi(operations);
  });
  await commands.get('deleteall')?.run({ client, values: {}, args: ['/a'], onEvent: () => {} });
  expect(await client.exists('/a')).toBeUndefined();
});

test.each([
  { name: 'a', options: {}, multis: 1 },
  { name: '€'.repeat(10_000), options: {}, multis: 2 },
  { name: 'a', options: { chroot: `/${'c'.repeat(400)}`, requestBytesMax: 10_000 }, multis: 2 },
])('deleteall fills each request, and none beyond its limit (%#)', async ({ name, options, multis }) => {
  await using ensemble = await Ensemble.start({ servers: 1 });
  const client = await ensemble.connect(options);
  for (let index = 0; index < 40; index++) await client.ensurePath(`/a/${name}${index}`);
  const multi = vi.spyOn(client, 'multi');
  await commands.get('deleteall')?.run({ client, values: {}, args: ['/a'], onEvent: () => {} });
  expect(await client.exists('/a')).toBeUndefined();
  expect(multi).toHaveBeenCalledTimes(multis);
});

test('deleteall reads a list in pages if a reply has no room for it', async () => {
  await using ensemble = await Ensemble.start({ servers: 1 });
  const client = await ensemble.connect();
  await client.ensurePath('/a/b');
  vi.spyOn(client, 'getChildren').mockRejectedValueOnce(new ZooKeeperError('BAD_ARGUMENTS', 'too long'));
  await commands.get('deleteall')?.run({ client, values: {}, args: ['/a'], onEvent: () => {} });
  expect(await client.exists('/a')).toBeUndefined();
});
