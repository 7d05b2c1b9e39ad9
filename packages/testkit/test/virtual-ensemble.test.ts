import { SeededRandom } from '@quorate/ports';
import { Client, CreateMode, Lock, Voting } from 'quorate';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { type VirtualEnsemble, virtualEnsemble } from '../src/index.ts';

const DAY_MS = 86_400_000;

let ensemble: VirtualEnsemble;

// Every test also shows that the runner's fake timers do no harm.
beforeEach(async () => {
  vi.useFakeTimers();
  ensemble = await virtualEnsemble();
});
afterEach(async () => {
  await ensemble.close();
  vi.useRealTimers();
});

test('calls complete without any time passing', async () => {
  const before = ensemble.clock.now();
  const client = await ensemble.connect();
  await client.create('/a', '', { mode: CreateMode.EPHEMERAL });
  let isDeleted = false;
  void client
    .getData('/a')
    .then(() => client.delete('/a'))
    .then(() => (isDeleted = true));
  await ensemble.settle();
  expect(isDeleted).toBe(true);
  expect(ensemble.clock.now()).toBe(before);
});

test('forty voters vote at once without a pause, also while time passes', async () => {
  const voters = Array.from({ length: 40 }, (_, i) => `voter-${i}`);
  const voting = new Voting(await ensemble.connect(), '/vote');
  await voting.open(voters);
  let cast = 0;
  for (const [i, voter] of voters.entries()) void voting.vote(voter, i % 2 === 0 ? 'yes' : 'no').then(() => cast++);
  await ensemble.advance(1);
  expect(cast).toBe(40);
});

test('sixty jobs of a minute take turns at a lock for an hour', async () => {
  const startMs = ensemble.clock.now();
  const minutes: number[] = [];
  const work = async (): Promise<void> => {
    const lock = new Lock(await ensemble.connect(), '/lock');
    for (let job = 0; job < 30; job++) {
      const hold = await lock.acquire();
      await new Promise<void>((resolve) => ensemble.clock.setTimer(60_000, resolve));
      if (!hold.signal.aborted) minutes.push((ensemble.clock.now() - startMs) / 60_000);
      await hold.release();
    }
  };
  await Promise.all([work(), work(), ensemble.advance(3_600_000)]);
  expect(minutes).toEqual(Array.from({ length: 60 }, (_, index) => index + 1));
  expect(ensemble.clock.now() - startMs).toBe(3_600_000);
});

test('settle moves time through an election, and passes a rejection on', async () => {
  const client = await ensemble.connect();
  const crashed = ensemble.crash();
  expect(await ensemble.settle(ensemble.ready())).not.toBe(crashed);
  await expect(ensemble.settle(client.getData('/absent'))).rejects.toMatchObject({ code: 'NO_NODE' });
});

test('misuse is reported', async () => {
  await expect(ensemble.advance(-1)).rejects.toThrow(TypeError);
  await ensemble.close();
  const never = ensemble.settle(new Promise(() => {}));
  await expect(ensemble.advance(1)).rejects.toThrow('already moving');
  await expect(never).rejects.toThrow('still pending');
});

test.each([new Date('2030-03-31T00:59:00Z'), 0, Date.UTC(9999, 0)])('time starts at the startDate %s', async (startDate) => {
  await using dated = await virtualEnsemble({ startDate });
  expect(dated.clock.wallNow() - dated.clock.now()).toBe(Number(startDate));
  await dated.advance(DAY_MS);
  const client = await dated.connect();
  await client.create('/a', '');
  expect((await client.exists('/a'))?.ctime).toBe(Number(startDate) + dated.clock.now());
});

test.each(['2030-01-01', new Date(Number.NaN), -1, 0.5, null, 1e16])('the startDate %s is refused', async (startDate) => {
  await expect(virtualEnsemble({ startDate: startDate as number })).rejects.toThrow(/^startDate must be a Date from 1970/);
});

describe('while the ensemble rests', () => {
  test('a year needs no more timers than a few minutes, and a lock stays held', async () => {
    const hold = await new Lock(await ensemble.connect(), '/lock').acquire();
    const setTimer = vi.spyOn(ensemble.clock, 'setTimer');
    await ensemble.advance(DAY_MS / 24);
    expect(setTimer.mock.calls.length).toBeLessThan(2_000);
    setTimer.mockClear();
    await ensemble.advance(365 * DAY_MS);
    expect(setTimer).not.toHaveBeenCalled();
    expect(hold.signal.aborted).toBe(false);
  });

  /** Events that take time. Each function causes one, and returns a test for its end. */
  const events: Record<string, (ensemble: VirtualEnsemble, client: Client, other: Client) => Promise<() => unknown>> = {
    'a leader that is cut off is replaced': async (ensemble) => {
      const old = ensemble.leader as number;
      ensemble.partition(
        [old],
        [1, 2, 3].filter((sid) => sid !== old),
      );
      return () => (ensemble.leader ?? old) !== old;
    },
    'a lease ends without servers': async (ensemble, client) => {
      const { leaseSignal } = client;
      for (const sid of [1, 2, 3]) ensemble.crash(sid);
      return () => leaseSignal.aborted;
    },
    'the session of a client that has left expires': async (ensemble, client, other) => {
      const left = new Promise((resolve) => client.onState((state) => state === 'CONNECTING' && resolve(client.close())));
      ensemble.crash(1);
      await ensemble.settle(left);
      await ensemble.settle(ensemble.ready());
      return async () => (await other.exists('/ephemeral')) === undefined;
    },
    'a znode outlives its TTL': async (_, client) => {
      await client.create('/ttl', '', { mode: CreateMode.PERSISTENT_WITH_TTL, ttlMs: 600_000 });
      return async () => (await client.exists('/ttl')) === undefined;
    },
    'an empty container goes': async (_, client) => {
      await client.delete('/container/child');
      return async () => (await client.exists('/container')) === undefined;
    },
    'a connection of the test falls silent': async (ensemble, _, other) => {
      const connector = ensemble.connector();
      const silentAtMs = ensemble.clock.now() + 600_000;
      const connect: typeof connector.connect = (index, handler) => {
        if (ensemble.clock.now() >= silentAtMs) return { send() {}, close() {} };
        const connection = connector.connect(index, handler);
        return { send: (message) => void (ensemble.clock.now() < silentAtMs && connection.send(message)), close() {} };
      };
      const client = await Client.connect({ connector: { servers: 3, connect }, clock: ensemble.clock, random: new SeededRandom(1) });
      await client.create('/silent', '', { mode: CreateMode.EPHEMERAL });
      return async () => (await other.exists('/silent')) === undefined;
    },
  };

  async function secondsUntil(event: string, mayRest: boolean): Promise<number> {
    await using ensemble = await virtualEnsemble({ containerCheckIntervalMs: 5_000 });
    if (!mayRest) ensemble.connector();
    const [client, other] = [await ensemble.connect({ server: 1, sessionTimeoutMs: 60_000 }), await ensemble.connect({ server: 2 })];
    void client.leaseSignal;
    await client.create('/ephemeral', '', { mode: CreateMode.EPHEMERAL });
    await client.create('/container', '', { mode: CreateMode.CONTAINER });
    await client.create('/container/child', '');
    await ensemble.advance(600_000);
    const hasEnded = await events[event]?.(ensemble, client, other);
    let seconds = 0;
    for (; seconds < 1_000 && !(await hasEnded?.()); seconds++) await ensemble.advance(1_000);
    return seconds;
  }

  test.each(Object.keys(events))('%s as it does with every heartbeat', async (event) => {
    const expected = await secondsUntil(event, false);
    expect(expected).toBeGreaterThan(1);
    expect(expected).toBeLessThan(1_000);
    // The event meets another phase of the heartbeats, which come every 20 s.
    expect(Math.abs((await secondsUntil(event, true)) - expected)).toBeLessThanOrEqual(20);
  });
});
