/** The tokens of grants, while the servers change the spans by which tokens lie below zxids. */
import { TOKENS_PATH } from '@quorate/server/internal';
import { ZooKeeperError } from 'quorate';
import { expect, test, vi } from 'vitest';
import { Sessions } from '../../src/coordinator/sessions.js';
import type { Coordinator } from '../../src/index.js';
import { joinByWire } from '../support/wire.js';
import { World } from '../support/world.js';

type Work = (held: { readonly fencingToken: number }) => void;

/** Starts an instance that reads spans, as with `file:`. The test writes them. */
async function start() {
  const world = await World.start();
  const { open } = Sessions;
  using _ = vi.spyOn(Sessions, 'open').mockImplementation((place, options) => open(Object.assign(place, { hasTokenSpans: true }), options));
  const member = await joinByWire(world);
  await world.settled(world.operator.ensurePath(TOKENS_PATH));

  /** Lets the tokens go on from a number of thousands, and forgets those before. */
  async function beginAt(thousands: number): Promise<void> {
    const { mzxid } = await world.settled(world.operator.setData('/', ''));
    const spans = { format: 1, since: mzxid, spans: [[mzxid, mzxid - thousands * 1_000]] };
    await world.settled(world.operator.setData(TOKENS_PATH, JSON.stringify(spans)));
  }
  await beginAt(1);
  return { ...member, world, beginAt, lock: () => member.coordinator.locks.request('l', thousandsOf) };
}

function thousandsOf({ fencingToken }: Parameters<Work>[0]): number {
  return Math.floor(fencingToken / 1_000);
}

test.each<[string, (coordinator: Coordinator, work: Work) => unknown]>([
  ['a job', (coordinator, work) => coordinator.job('x', '1 * * * * *', work)],
  ['a lock', (coordinator, work) => coordinator.locks.request('x', work)],
  ['a task', (coordinator, work) => coordinator.queue('x').then((queue) => queue.add(1).then(() => queue.work(work)))],
])('%s gets its token from the newest spans', async (_, ask) => {
  const { world, coordinator, beginAt, lock } = await start();
  expect(await world.settled(lock())).toBe(1);
  await beginAt(2);
  expect(thousandsOf(await world.settled(new Promise((resolve) => ask(coordinator, resolve))))).toBe(2);
});

test('spans that change while they are read are read again, and a request whose token is forgotten enters again', async () => {
  const { world, wire, beginAt, lock } = await start();
  const tokens = Promise.all([lock(), lock()]);
  await wire.answers.holdFrom(/^getData .*fencing/);
  await beginAt(2);
  wire.answers.release();
  expect(await world.settled(tokens)).toEqual([2, 2]);
});

test('a claim whose token is forgotten enters again', async () => {
  const { world, wire, beginAt, lock } = await start();
  const token = lock();
  await wire.requests.holdFrom(/fencing/);
  await beginAt(2);
  wire.requests.release();
  expect(await world.settled(token)).toBe(2);
});

test('a new session reads the spans again, because it has no watch', async () => {
  const { world, expire, beginAt, lock } = await start();
  await world.settled(lock());
  expire();
  await beginAt(2);
  expect(await world.settled(lock())).toBe(2);
});

test('a read of the spans that has failed is neither believed nor kept', async () => {
  const { world, client, lock } = await start();
  vi.spyOn(client(), 'getData').mockRejectedValueOnce(new ZooKeeperError('NO_AUTH', 'not now'));
  expect(await world.failure(lock())).toMatchObject({ code: 'NO_AUTH' });
  expect(await world.settled(lock())).toBe(1);
});

test('tokens that fall from one session to the next are logged once', async () => {
  const { world, expire, beginAt, lock, log } = await start();
  for (const thousands of [2, 3, 1]) {
    expire();
    await beginAt(thousands);
    await world.settled(lock().then(lock));
  }
  expect(log.filter((line) => line.includes('begun anew'))).toEqual([expect.stringMatching(/at 1\d{3} after 3\d{3}/)]);
});
