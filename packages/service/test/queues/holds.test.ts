/** A run that takes locks and permits: their signals count as its own, and it is awaited once. */
import { describe, expect, test } from 'vitest';
import { type Coordinator, NonRetriableError, type Permit } from '../../src/index.js';
import { NOTHING, openQueue } from '../support/queues.js';
import { type Member, World } from '../support/world.js';

type Work = (hold: Permit) => Promise<unknown>;
type Hold = (coordinator: Coordinator, work: Work) => Promise<unknown>;

const WORK_MS = 20_000;

const lock: Hold = ({ locks }, work) => locks.request('l', work);
const permit: Hold = (coordinator, work) => coordinator.limiter('p', { atOnce: 5 }).run(work);
const HOLDS: [string, Hold][] = [
  ['a lock', lock],
  ['a permit', permit],
  ['a permit within a lock', (coordinator, work) => lock(coordinator, () => permit(coordinator, work))],
  ['a lock around a permit', (coordinator, work) => lock(coordinator, (held) => permit(coordinator, () => work(held)))],
];

async function outage(world: World): Promise<void> {
  world.ensemble.crash(1);
  await world.pass(3_500);
  world.ensemble.restart(1);
}

async function breakLock(world: World): Promise<void> {
  const [entry] = await world.children('/quorate/locks/l');
  await world.settled(world.operator.delete(`/quorate/locks/l/${entry}`));
}

const EVENTS: [string, (world: World, member: Member) => unknown][] = [
  ['close()', (world, { coordinator }) => world.settled(coordinator.close())],
  ['an outage', outage],
  ['an expiry', (_, member) => member.expire()],
];

/** Returns work that returns early at an abort, and the list of its ends. */
function obedient(world: World): { readonly work: Work; readonly ends: string[] } {
  const ends: string[] = [];
  const work: Work = async ({ signal }) => {
    const dueMs = world.nowMs + WORK_MS;
    await world.sleep(WORK_MS, signal);
    ends.push(world.nowMs < dueMs ? 'half' : 'whole');
  };
  return { work, ends };
}

describe.each(HOLDS)('with %s', (_, hold) => {
  describe.each(['a task', 'a job', 'onFailed'])('%s', (kind) => {
    test.each(EVENTS)('that returns early at %s runs again', async (_, event) => {
      const world = await World.start();
      const { work, ends } = obedient(world);
      const at = new Date(world.nowMs + 500);
      const start = async () => {
        const { member, queue } = await openQueue(world);
        const run = () => hold(member.coordinator, work);
        if (kind === 'a job') member.coordinator.job('j', at, { rerun: true }, run);
        else if (kind === 'a task') queue.work(run);
        else queue.work(() => Promise.reject(new NonRetriableError('no')), { onFailed: run });
        return { member, queue };
      };
      const { member, queue } = await start();
      await world.settled(queue.add('a'));
      await world.pass(1_000);
      await event(world, member);
      await start();
      await world.pass(3 * WORK_MS);
      expect(ends).toEqual(['half', 'whole']);
    });
  });

  test.each<[string, number, (world: World, signal: AbortSignal) => Promise<unknown>]>([
    ['reads the signal only before an outage', 1, async (world, signal) => signal.aborted || world.sleep(8_000)],
    ['reads it after the outage', 2, (world, signal) => world.sleep(8_000).then(() => signal.aborted)],
    ['has listened to it in a hold that ended before the outage', 1, (world, signal) => world.sleep(10, signal)],
  ])('a task that %s runs %i times', async (_, expected, use) => {
    const world = await World.start();
    const { member, queue } = await openQueue(world);
    let runs = 0;
    queue.work(async () => {
      runs++;
      await hold(member.coordinator, ({ signal }) => use(world, signal));
      await world.sleep(8_000);
    });
    await world.settled(queue.add('a'));
    await world.pass(1_000);
    await outage(world);
    await world.pass(60_000);
    expect([runs, await world.settled(queue.counts())]).toEqual([expected, NOTHING]);
  });

  test.each(['a worker', 'forEachSession'])('close() does not wait again for the task of %s, and aborts its hold', async (kind) => {
    const world = await World.start();
    const { member, queue } = await openQueue(world);
    const { coordinator } = member;
    const client = member.client();
    const cleanedUp: unknown[] = [];
    const run = () =>
      hold(coordinator, async ({ signal }) => {
        await world.sleep(Infinity, signal);
        await world.sleep(20);
        cleanedUp.push(signal.reason.code, client.state);
        await world.sleep(Infinity);
      });
    const running = kind === 'a worker' ? queue.work(run) : coordinator.forEachSession(run);
    await world.settled(queue.add('a'));
    await world.pass(1_000);
    const beganMs = world.nowMs;
    await world.settled(running.stop().then(() => coordinator.close()));
    expect(world.nowMs - beganMs).toBeLessThan(5_500);
    expect(cleanedUp).toEqual(['DISPOSED', 'CONNECTED']);
  });
});

test('a broken lock interrupts the task that holds it, and no other', async () => {
  const world = await World.start();
  const { member, queue } = await openQueue(world);
  const { work, ends } = obedient(world);
  queue.work(({ data }) => (data === 'holder' ? lock : permit)(member.coordinator, work), { concurrency: 2, attempts: 1 });
  await world.settled(Promise.all(['holder', 'other'].map((id) => queue.add(id, { id }))));
  await world.pass(1_000);
  await breakLock(world);
  await world.pass(1_000);
  expect(await world.settled(queue.find('holder'))).toMatchObject({ state: 'running', attempt: 1, interruptions: 1 });
  await world.pass(3 * WORK_MS);
  expect(ends).toEqual(['half', 'whole', 'whole']);
});

test.each([
  ['returns', 'interrupted', () => {}],
  ['throws', 'failed', () => Promise.reject(new Error('given up'))],
])('a job that %s when its lock is broken has the outcome %s', async (_, outcome, end) => {
  const world = await World.start();
  const { coordinator } = await world.join();
  const job = coordinator.job('j', new Date(world.nowMs + 500), () => lock(coordinator, obedient(world).work).then(end));
  await world.pass(1_000);
  await breakLock(world);
  await world.pass(1_000);
  expect(await world.settled(job.lastRun())).toMatchObject({ outcome });
});

test('a close() during stop() waits for other holders, and not for the task that is given back', async () => {
  const world = await World.start();
  const { member, queue } = await openQueue(world);
  const worker = queue.work(() => world.sleep(Infinity));
  await world.settled(queue.add('a'));
  await world.pass(1_000);
  const beganMs = world.nowMs;
  const wasAborted = lock(member.coordinator, ({ signal }) => world.sleep(6_000).then(() => signal.aborted));
  void worker.stop();
  await world.pass(4_000);
  await world.settled(member.coordinator.close());
  expect(world.nowMs - beganMs).toBeLessThan(6_500);
  expect(await world.settled(wasAborted)).toBe(false);
});
