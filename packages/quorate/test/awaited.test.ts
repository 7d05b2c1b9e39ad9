/** The calls that wait for followers still end if those never come. */
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { expectWarnings } from '../../../checks/harness/warnings.ts';
import {
  type Client,
  type Clock,
  Ensemble,
  EnsembleError,
  type EnsembleOptions,
  MemoryNetwork,
  MemoryStorage,
  realClock,
  SeededRandom,
  VirtualClock,
} from '../src/index.js';
import { settle } from './virtual-time.js';

const TICK_MS = 50;

/** Returns options with which the store of server 1 is opened by `recover`. */
function withStore(clock: Clock, recover: (open: () => void, fail: (error: Error) => void) => void): EnsembleOptions {
  const storage = (sid: number): MemoryStorage => {
    const store = new MemoryStorage({ clock }).format({ ensembleId: 'test' });
    const open = store.recover.bind(store);
    if (sid === 1) store.recover = (done) => recover(() => open(done), done);
    return store;
  };
  return { storage, onFailure() {} };
}

function unreachable(clock: Clock): EnsembleOptions {
  const network = new MemoryNetwork({ clock });
  network.partition([[2, 3]]);
  return { transport: (sid) => network.transport(sid) };
}

const hanging = (clock: Clock): EnsembleOptions => withStore(clock, () => {});
const serving = ({ servers }: Ensemble): number[] => servers.filter((each) => each.serving).map(({ sid }) => sid);

async function start(optionsOf: (clock: Clock) => Parameters<typeof Ensemble.start>[0] = () => ({})) {
  const clock = new VirtualClock();
  const until = <T>(promise: Promise<T>): Promise<T> => settle(clock, promise, 60_000);
  const ensemble = await until(Ensemble.start({ clock, random: new SeededRandom(1), ...optionsOf(clock) }));
  onTestFinished(() => ensemble.close());
  return { clock, until, ensemble };
}

describe('a start', () => {
  test.each<[string, (clock: Clock) => EnsembleOptions, number[], number]>([
    ['an observer', () => ({ observers: 1 }), [1, 2, 3, 4], 1],
    ['a slow store', (clock) => withStore(clock, (open) => clock.setTimer(5 * TICK_MS, open)), [1, 2, 3], 6],
    ['a store that fails', (clock) => withStore(clock, (_, fail) => clock.setTimer(2 * TICK_MS, () => fail(new Error('EIO')))), [2, 3], 3],
    ['a store that hangs', hanging, [2, 3], 11],
    ['an unreachable server', unreachable, [2, 3], 11],
  ])('with %s', async (_, optionsOf, sids, ticksMax) => {
    const { clock, ensemble } = await start(optionsOf);
    expect(serving(ensemble)).toEqual(sids);
    expect(clock.now()).toBeLessThanOrEqual(ticksMax * TICK_MS);
  });

  test('succeeds if its signal aborts after a leader serves', async () => {
    const { clock, ensemble } = await start((clock) => {
      const controller = new AbortController();
      clock.setTimer(3 * TICK_MS, () => controller.abort());
      return { ...hanging(clock), signal: controller.signal };
    });
    expect([serving(ensemble), clock.now() < 4 * TICK_MS]).toEqual([[2, 3], true]);
  });

  test.each(['real', 'virtual'])('ends under fake timers, with a %s clock that the test does not move on', async (kind) => {
    vi.useFakeTimers();
    onTestFinished(() => void vi.useRealTimers());
    const virtual = new VirtualClock();
    const clock = kind === 'real' ? realClock : virtual;
    const starting = Ensemble.start({ clock, ...hanging(clock) });
    virtual.advance(2 * TICK_MS);
    await using ensemble = await starting;
    expect(serving(ensemble)).not.toContain(1);
  });
});

describe('a server with a new disk', () => {
  async function wiped() {
    const scene = await start();
    for (const call of ['crash', 'wipe', 'restart'] as const) scene.ensemble[call](1);
    return scene;
  }

  test('is ready with a warning, if the others cannot give it a vote', async () => {
    expectWarnings('server 1 has no vote yet');
    const { ensemble, until } = await wiped();
    ensemble.stallDisk(2);
    expect(await until(ensemble.ready({ server: 1 }))).toBe(3);
  });

  test('is reported to a loop that waits for its vote after it is ready, and once to an earlier loop', async () => {
    const { ensemble, until } = await wiped();
    const votes: unknown[] = [];
    const watch = async (isLate: boolean): Promise<void> => {
      for await (const info of ensemble.changes) if (info.sid === 1 && info.votes && votes.push(isLate) && isLate) return;
    };
    void watch(false);
    await until(ensemble.ready({ server: 1 }));
    expect(ensemble.servers[0]?.votes).toBe(true);
    await until(watch(true));
    expect(votes).toEqual([false, true]);
  });

  test('is not reported to a loop that waits for the effect of the next fault', async () => {
    const { ensemble, until } = await wiped();
    await until(ensemble.ready({ server: 1 }));
    await until(ensemble.ready({ server: 2 }));
    ensemble.partition([1, 2]);
    expect((await until(ensemble.changes[Symbol.asyncIterator]().next())).value).toMatchObject({ serving: false });
  });
});

test('a server that is being added becomes ready', async () => {
  const { ensemble, until } = await start();
  const added = ensemble.add();
  const ready = async (): Promise<unknown> => {
    for await (const { sid } of ensemble.changes) if (sid === 4) break;
    return ensemble.ready({ server: 4 });
  };
  expect(await until(Promise.all([ready(), added]))).toEqual([3, 4]);
});

test.each<[string, (ensemble: Ensemble) => unknown]>([
  ['is down', (ensemble) => ensemble.crash(1)],
  ['is cut off', (ensemble) => ensemble.partition([2, 3])],
  ['has a disk that hangs', (ensemble) => ensemble.stallDisk(1)],
])('a hand-over does not wait for a server that %s', async (_, fault) => {
  const { clock, ensemble, until } = await start();
  const beganMs = clock.now();
  fault(ensemble);
  expect(await until(ensemble.handOver({ to: 2 }))).toBe(2);
  expect(clock.now() - beganMs).toBeLessThan(TICK_MS);
});

test.each([false, true])('a hand-over that waits for a slow follower returns the leader (its successor crashes: %s)', async (crashes) => {
  const { clock, ensemble, until } = await start(() => ({ servers: 5 }));
  ensemble.stallDisk(1, { flushMs: 3 * TICK_MS });
  const handed = ensemble.handOver({ to: 3 });
  await until(new Promise<void>((resolve) => clock.setTimer(TICK_MS, resolve)));
  expect(ensemble.leader).toBe(3);
  if (crashes) ensemble.crash(3);
  expect(await until(handed)).toBe(ensemble.leader);
  expect(ensemble.leader === 3).toBe(!crashes);
});

test('a leader that is cut off is ready, unless leaderNot names it', async () => {
  const { ensemble, until } = await start();
  ensemble.partition([1, 2]);
  expect([await ensemble.ready(), await until(ensemble.ready({ leaderNot: 3 })), await ensemble.ready({ leaderNot: 3 })]).toEqual([
    3, 2, 2,
  ]);
});

const CALLS: Record<string, (ensemble: Ensemble, client: Client) => unknown> = {
  'crash the leader': (ensemble) => ensemble.crash(),
  'crash a follower': (ensemble) => ensemble.crash(1),
  restart: (ensemble) => ensemble.restart(ensemble.crash(2)),
  wipe: (ensemble) => [ensemble.crash(1), ensemble.wipe(1), ensemble.restart(1)],
  'cut the leader off': (ensemble) => ensemble.partition([1, 2]),
  'cut a follower off': (ensemble) => ensemble.partition([2, 3]),
  heal: (ensemble) => ensemble.heal(),
  stallDisk: (ensemble) => ensemble.stallDisk(),
  healDisk: (ensemble) => ensemble.healDisk(3),
  cutOff: (ensemble, client) => ensemble.cutOff(client),
  expireSession: (ensemble, client) => ensemble.expireSession(client),
  handOver: (ensemble) => ensemble.handOver(),
  add: (ensemble) => ensemble.add(),
  remove: (ensemble) => ensemble.remove(2),
};

test.each(Object.entries(CALLS))('after %s and any other call in the same turn, a repair makes all servers ready', async (_, first) => {
  for (const [name, second] of Object.entries(CALLS)) {
    const { clock, ensemble, until } = await start();
    const client = await until(ensemble.connect());
    const calls = Promise.allSettled([first, second].map(async (call) => call(ensemble, client)));
    await until(new Promise<void>((resolve) => clock.setTimer(20 * TICK_MS, resolve)));
    ensemble.heal();
    for (const { sid, state } of ensemble.servers) {
      ensemble.healDisk(sid);
      if (state === 'DOWN') ensemble.restart(sid);
    }
    for (const result of await until(calls)) if (result.status === 'rejected') expect(result.reason, name).toBeInstanceOf(EnsembleError);
    for (const { sid } of ensemble.servers) await until(ensemble.ready({ server: sid }));
    for (const info of ensemble.servers) expect(info, name).toMatchObject({ serving: true, votes: true, leader: ensemble.leader });
  }
});

test('a test whose fault is still in place ends at once, if it closes the ensemble first', async () => {
  const { clock, ensemble, until } = await start();
  const client = await until(ensemble.connect());
  const beganMs = clock.now();
  ensemble.cutOff(client);
  await until(ensemble.close().then(() => client.close()));
  expect([client.state, clock.now()]).toEqual(['CLOSED', beganMs]);
});
