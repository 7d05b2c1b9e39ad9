/** Recipes whose znode has been written so often that its version wraps. */
import { ZooKeeperError } from 'quorate';
import { expect, it } from 'vitest';
import { aged } from '../../../checks/harness/aged-znode.ts';
import { DoubleBarrier, SharedValue, VersionedConfig } from '../src/index.js';
import { virtualEnsemble } from './virtual-ensemble.js';

const place = virtualEnsemble();

it.each([
  [2 ** 31 - 2, [2 ** 31 - 1, 2 ** 31, 2 ** 31 + 1]],
  [-3, [2 ** 32 - 2, 0, 1]],
])('a value goes on from the version %i, and returns the versions that it then reads', async (first, versions) => {
  await place.settled(place.client.create('/v', '0'));
  const value = new SharedValue<number>(aged(place.client, '/v', first), '/v');
  for (const [count, version] of versions.entries()) {
    expect(await place.settled(value.update((old = 0) => old + 1))).toEqual({ value: count + 1, version });
    expect(await place.settled(value.get())).toEqual({ value: count + 1, version });
  }
});

it('a configuration keeps its history beyond 2^31 versions', async () => {
  await place.settled(place.client.create('/v', '0'));
  const config = new VersionedConfig<number>(aged(place.client, '/v', 2 ** 31 - 2), '/v', { versionsKept: 2 });
  for (const value of [1, 2, 3, 4]) await place.settled(config.publish(value));
  expect(await place.settled(config.history())).toMatchObject([{ version: 2 ** 31 + 1 }, { version: 2 ** 31 + 2 }]);
});

it.each([
  [2 ** 31 - 1, 'request'],
  [2 ** 31 - 1, 'answer'],
  [2 ** 31 - 2, 'request'],
  [-2, 'request'],
  [-2, 'answer'],
])('a receipt at the version %i applies an update once if the %s is lost', async (first, lost) => {
  const client = aged(place.client, 'receipt', first);
  const { multi } = client;
  client.multi = async (...args) => {
    client.multi = multi;
    if (lost === 'answer') await multi(...args);
    throw new ZooKeeperError('CONNECTION_LOSS', 'cut');
  };
  const value = new SharedValue<number>(client, '/v');
  for (const count of [1, 2, 3]) expect(await place.settled(value.update((old = 0) => old + 1))).toEqual({ value: count, version: count });
});

it.each([2 ** 31 - 1, -2])('a double barrier has further rounds from the version %i', async (first) => {
  const client = aged(place.client, '/barrier', first);
  const members = [1, 2].map(() => new DoubleBarrier(client, '/barrier', { members: 2 }));
  await place.settled(client.create('/barrier'));
  for (let round = 0; round < 2; round++) {
    await place.settled(Promise.all(members.map((member) => member.enter())));
    await place.settled(Promise.all(members.map((member) => member.leave())));
  }
  expect(await place.settled(client.getChildren('/barrier'))).toMatchObject({ children: [], stat: { version: 2 } });
});
