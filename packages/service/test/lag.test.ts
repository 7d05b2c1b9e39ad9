/** An instance whose link is too slow for its log. */
import { defineMachine } from '@quorate/machine';
import { expect, test } from 'vitest';
import { SlowLink } from '../../../checks/harness/slow-link.ts';
import { World } from './support/world.js';

/** Twenty of these take ten seconds on the link. */
const LARGE = 'x'.repeat(50_000);

async function twoInstances() {
  const world = await World.start();
  const link = Object.assign(new SlowLink(world.ensemble.connector(), world.clock), { bytesPerMs: 100 });
  const { coordinator: quick } = await world.join();
  const { coordinator: slow } = await world.join({ client: { connector: link, sessionTimeoutMs: 40_000 } });
  return { world, quick, slow };
}

const lagOf = (subject: string) => ({ isReady: false, reason: expect.stringContaining(subject), lagMs: expect.any(Number) });

test('a worker that lags is not ready, and gets no task until it has caught up', async () => {
  const { world, quick, slow } = await twoInstances();
  const [here, there] = await world.settled(Promise.all([quick.queue('mails'), slow.queue('mails')]));
  const ran: string[] = [];
  const worker = here.work(() => void ran.push('quick'));
  there.work(() => void ran.push('slow'), { concurrency: 10 });
  await world.pass(2_000);
  for (let added = 0; added < 40; added++) await world.settled(here.add(LARGE, { delayMs: 3_600_000 }));
  await world.pass(12_000);
  expect([quick.health, slow.health]).toStrictEqual([{ isReady: true }, lagOf('the queue "mails"')]);
  await world.settled(Promise.all([1, 2, 3].map((task) => here.add(task))));
  await world.pass(100);
  expect(ran.splice(0)).toEqual(['quick', 'quick', 'quick']);
  await world.settled(worker.stop().then(() => here.add(4)));
  await world.pass(15_000);
  expect([ran, slow.health]).toStrictEqual([['slow'], { isReady: true }]);
});

test('the health shows the lag of a machine, while its replica runs', async () => {
  const { world, quick, slow } = await twoInstances();
  const sink = defineMachine({ name: 'sink', initial: () => ({}), commands: { put: (_state, _text: string) => {} } });
  const [here, there] = await world.settled(Promise.all([quick.machine(sink), slow.machine(sink)]));
  for (let added = 0; added < 20; added++) await world.settled(here.submit('put', LARGE));
  await world.pass(6_000);
  expect(slow.health).toEqual(lagOf('the machine "sink"'));
  await world.settled(there.close());
  expect(slow.health).toEqual({ isReady: true });
});

test('an add does not wait until the worker of its instance has loaded the queue', async () => {
  const { world, quick, slow } = await twoInstances();
  const here = await world.settled(quick.queue('mails'));
  for (let added = 0; added < 60; added++) await world.settled(here.add(LARGE));
  const there = await world.settled(slow.queue('mails'));
  const worker = there.work(() => {});
  void there.add('small');
  await world.pass(20_000);
  expect(await world.settled(here.counts())).toMatchObject({ waiting: 61 });
  await world.settled(worker.stop());
});
