/** A task of `forEachSession` that is still busy when its session or its loop ends. */
import { RecipeError } from 'quorate';
import { expect, test, vi } from 'vitest';
import { Sessions } from '../../src/coordinator/sessions.js';
import { World } from '../support/world.js';

test.each(['returns', 'throws'])('what it %s after its session has expired reaches no caller', async (end) => {
  const world = await World.start();
  let sessions = 0;
  const loop = (await world.join()).coordinator.forEachSession(async ({ client, signal }) => {
    if (++sessions > 1) return 'new';
    world.ensemble.expireSession(client);
    await world.sleep(Infinity, signal);
    if (end === 'throws') throw new Error('old');
    return 'old';
  });
  expect(await world.settled(loop.current())).toBe('new');
});

test('the error of a recipe reaches the caller while the session lives', async () => {
  const world = await World.start();
  const error = new RecipeError('LOST', 'gone');
  const loop = (await world.join()).coordinator.forEachSession(vi.fn().mockRejectedValueOnce(error));
  expect(await world.failure(loop.current())).toBe(error);
});

test('its replacement begins when it has ended', async () => {
  const world = await World.start();
  const { coordinator } = await world.join();
  const events: string[] = [];
  coordinator.forEachSession(() => world.sleep(100).then(() => events.push('old')), { name: 'n' });
  await world.pass(10);
  await world.settled(coordinator.forEachSession(() => events.push('new'), { name: 'n' }).current());
  expect(events).toEqual(['old', 'new']);
});

test('it is not called if it is stopped while its session opens', async () => {
  const world = await World.start();
  const { coordinator } = await world.join();
  using _ = vi.spyOn(Sessions.prototype, 'openAnother').mockImplementation(() => world.ensemble.connect().finally(() => void loop.stop()));
  const task = vi.fn();
  const loop = coordinator.forEachSession(task);
  expect(await world.failure(loop.current())).toMatchObject({ code: 'DISPOSED' });
  await world.pass(10);
  expect(task).not.toHaveBeenCalled();
});
