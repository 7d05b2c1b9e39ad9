/** Clients outlive all the servers that they were given. */
import { CreateMode, type Ensemble } from 'quorate';
import { expect, test } from 'vitest';
import { addressOf, ChangingEnsemble } from '../../../checks/harness/changing-ensemble.ts';
import { until } from '../../../checks/harness/peer-world.ts';
import { connect, listen, openEnsemble } from '../src/index.js';

test('a TCP client with a chroot leaves the only server of its connect string', async () => {
  const ensemble = new ChangingEnsemble({});
  const [one, two] = [await addressOf(1), await addressOf(2)];
  const founder = await ensemble.start(one);
  await founder.ready();
  await using client = await connect(`${founder.clientAddress}/app`, { connectTimeoutMs: Infinity, sessionTimeoutMs: 30_000 });
  await client.create('/', '', { mode: CreateMode.EPHEMERAL });
  let hasLeft = false;
  client.onState(() => {
    hasLeft ||= client.disconnectReason?.message.includes('moving') === true;
  });
  await (await ensemble.start({ ...two, observer: true }, [one])).ready();
  await ensemble.change([two]);
  await until(() => hasLeft);
  await client.setData('/', 'moved');
  await founder.close();
  expect((await client.exists('/'))?.ephemeralOwner).toBe(client.sessionId);
  expect((await client.config()).voters).toEqual([2]);
});

test('the clients of openEnsemble and of listen survive the replacement of the server', async () => {
  await using place = await openEnsemble('memory:1/app');
  const ensemble = place.ensemble as Ensemble;
  await using listener = await listen(ensemble, { port: 0 });
  const early = await place.connect({ sessionTimeoutMs: 60_000 });
  await using remote = await connect(`${listener.address}/app`, { connectTimeoutMs: Infinity, sessionTimeoutMs: 60_000 });
  await ensemble.reconfigure({ voters: [200] });
  for (const client of [early, remote, await place.connect()]) expect((await client.config()).voters).toEqual([200]);
});
