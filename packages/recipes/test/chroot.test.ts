/** Recipes below a chroot that nobody has created. */
import { expect, it } from 'vitest';
import { Lock, Queue, Semaphore, SharedValue } from '../src/index.js';
import { virtualEnsemble } from './virtual-ensemble.js';

const place = virtualEnsemble();

it.each(['/a', '/a/b/c'])('a recipe at %s names the missing chroot, and works once it exists', async (path) => {
  const client = await place.settled(place.ensemble.connect({ chroot: '/app' }));
  const lock = () => new Lock(client, path).acquire();
  const uses = [
    lock,
    () => new Semaphore(client, path, { permits: 2 }).acquire(),
    () => new Queue(client, path).put('item'),
    () => new SharedValue(client, path).set('value'),
  ];
  for (const use of uses) await expect(place.settled<unknown>(use())).rejects.toThrow('the chroot /app does not exist: create it first');
  await place.settled(place.client.create('/app'));
  await expect(place.settled(lock())).resolves.toBeDefined();
});
