/** An instance reports another's death only if the leader confirms it. */
import { ZooKeeperError } from 'quorate';
import { expect, test, vi } from 'vitest';
import { World } from './support/world.js';

test.each([1, 3])('a member keeps its permit although %i reads of a lagging server miss its znode, until it dies', async (misses) => {
  const world = await World.start();
  const [holder, waiter] = [await world.join(), await world.join()];
  const holding = holder.coordinator.limiter('api', { atOnce: 1 }).run(({ signal }) => world.sleep(Infinity, signal));
  holding.catch(() => {});
  await world.pass(100);
  const [name] = await world.children('/quorate/limiters/api/members');

  const client = waiter.client();
  const [getData, exists] = [client.getData.bind(client), client.exists.bind(client)];
  let missed = 0;
  const lags = (path: string): boolean => path.endsWith(`/members/${name}`) && missed++ < misses;
  vi.spyOn(client, 'exists').mockImplementation((path, options) => (lags(path) ? Promise.resolve(undefined) : exists(path, options)));
  vi.spyOn(client, 'getData').mockImplementation((path, options) =>
    lags(path) ? Promise.reject(new ZooKeeperError('NO_NODE', path)) : getData(path, options),
  );
  const task = vi.fn();
  const waiting = waiter.coordinator.limiter('api', { atOnce: 1 }).run(task);
  await world.pass(1_000);
  expect(task).not.toHaveBeenCalled();
  expect(missed).toBe(misses + 1);

  holder.expire();
  await world.settled(waiting);
  expect(task).toHaveBeenCalledOnce();
});
