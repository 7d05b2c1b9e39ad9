/** The presence service of the examples, in virtual time. It needs only the public exports. */
import { randomBelow, SeededRandom, VirtualClock } from '@quorate/ports';
import { MemoryNetwork, MemoryStorage, type Sid } from '@quorate/zab';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { PresenceServer, SESSION_TIMEOUT_MS, TICK_MS } from '../../examples/presence/server.mjs';

const SIDS = [1, 2, 3];
const PING_MS = 500;
/** The time in which healthy servers elect a leader, and that leader ends a silent session. */
const SETTLE_MS = 4_000 + SESSION_TIMEOUT_MS;

/** Three servers, each with a client that knows only what its watch makes it read. */
class World {
  readonly clock = new VirtualClock();
  readonly network = new MemoryNetwork({ clock: this.clock });
  readonly servers = new Map<Sid, PresenceServer>();
  readonly watched = new Map<Sid, Map<string, bigint>>();
  readonly #stores = new Map(SIDS.map((sid) => [sid, new MemoryStorage({ clock: this.clock }).format({ ensembleId: 'presence' })]));

  constructor() {
    for (const sid of SIDS) this.start(sid);
    this.clock.advance(1_000);
  }

  get serving(): PresenceServer[] {
    return [...this.servers.values()].filter(({ replica }) => replica.status.serving);
  }

  get leader(): PresenceServer {
    return this.serving.find(({ replica }) => replica.isServingLeader) ?? expect.unreachable('no server leads');
  }

  get follower(): PresenceServer {
    return this.serving.find(({ replica }) => !replica.isServingLeader) ?? expect.unreachable('no server follows');
  }

  start(sid: Sid): void {
    if (this.servers.has(sid)) return;
    const parts = { clock: this.clock, transport: this.network.transport(sid), storage: this.#stores.get(sid) as MemoryStorage };
    // With these limits, a server that is behind gets a snapshot.
    const snapshots = { snapshotEvery: 4, limits: { committedLogTxns: 0 } };
    const server = new PresenceServer({ sid, config: { version: 0, voters: SIDS }, ...snapshots, ...parts });
    this.servers.set(sid, server);
    const watcher = (): void => void this.watched.set(sid, server.online(watcher));
    watcher();
  }

  crash(sid: Sid): void {
    this.servers.get(sid)?.stop();
    this.servers.delete(sid);
  }

  wipe(sid: Sid): void {
    this.crash(sid);
    this.#stores.set(sid, new MemoryStorage({ clock: this.clock }));
  }

  /** Joins a user, and returns its session. */
  join(name: string): bigint {
    this.follower.join(name);
    this.clock.advance(1);
    return this.leader.online().get(name) ?? expect.unreachable(`${name} is not online`);
  }

  run(ms: number, beforeEachPing: () => void): void {
    for (let left = ms; left > 0; left -= PING_MS) {
      beforeEachPing();
      this.clock.advance(PING_MS);
    }
  }

  expectOnline(users: Record<string, bigint>): void {
    for (const sid of this.servers.keys()) expect(Object.fromEntries(this.watched.get(sid) ?? []), `server ${sid}`).toEqual(users);
  }
}

test.each(['leader', 'follower'] as const)('pings at a %s keep a session, and silence ends it on time', (role) => {
  const world = new World();
  const ann = world.join('ann');
  world.run(3 * SESSION_TIMEOUT_MS, () => world[role].ping(ann));
  world[role].ping(ann);
  world.clock.advance(SESSION_TIMEOUT_MS - 1);
  world.expectOnline({ ann });
  world.clock.advance(3 * TICK_MS);
  world.expectOnline({});
  expect(world.join('ann')).not.toBe(ann);
});

test('a new leader gives a session its full timeout, and then ends it', () => {
  const world = new World();
  const ann = world.join('ann');
  world.clock.advance(SESSION_TIMEOUT_MS - TICK_MS);
  world.crash(world.leader.replica.sid);
  world.clock.advance(SESSION_TIMEOUT_MS);
  world.expectOnline({ ann });
  world.clock.advance(SETTLE_MS);
  world.expectOnline({});
});

test('a new leader does not end a session again', () => {
  const world = new World();
  world.join('ann');
  world.clock.advance(SETTLE_MS);
  const { lastDelivered, sid } = world.leader.replica;
  world.crash(sid);
  world.clock.advance(SETTLE_MS);
  expect(world.leader.replica.lastDelivered).toBe(lastDelivered);
});

test('a snapshot carries the sessions with the tree, and fires the watches', () => {
  const world = new World();
  const ann = world.join('ann');
  const { sid } = world.follower.replica;
  for (const name of 'cdefghij') world.join(name);
  world.wipe(sid);
  world.start(sid);
  world.clock.advance(1_000);
  expect(world.watched.get(sid)).toEqual(world.leader.online());
  expect(world.leader.replica.handOver(sid)).toBe(true);
  world.run(SETTLE_MS, () => world.servers.get(sid)?.ping(ann));
  world.expectOnline({ ann });
});

test('joins that overlap give each user one session', () => {
  const world = new World();
  for (const server of world.serving) for (const name of ['ann', 'bob', 'cy']) server.join(name);
  world.clock.advance(1);
  expect([...world.leader.online().keys()]).toEqual(['ann', 'bob', 'cy']);
});

test.each(['', '..', 'a/b', '\ud800', 'a'.repeat(101)])('bad name %# is refused, also by the leader', (name) => {
  const world = new World();
  expect(() => world.follower.join(name)).toThrow(TypeError);
  world.follower.replica.request(Buffer.from(name));
  world.clock.advance(1);
  world.expectOnline({});
});

test('under crashes, partitions and restarts, only silent users go offline', async () => {
  await fc.assert(fc.property(fc.noShrink(fc.nat()), runUnderFaults), { numRuns: 12 });
});

function runUnderFaults(seed: number): void {
  const random = new SeededRandom(seed);
  const world = new World();
  const anySid = (): Sid => 1 + randomBelow(random, SIDS.length);
  const steady = { ann: world.join('ann'), bob: world.join('bob') };
  /** Pings the followers if there are any, so that the leader must hear of it from them. */
  const ping = (): void => {
    const followers = world.serving.filter(({ replica }) => !replica.isServingLeader);
    for (const server of followers) for (const session of Object.values(steady)) server.ping(session);
  };
  const faults = [
    () => world.crash(anySid()),
    () => world.start(anySid()),
    () => world.start(anySid()),
    () => world.servers.get(anySid())?.replica.handOver(),
    () => world.network.heal(),
    () => {
      const alone = anySid();
      world.network.partition([[alone], SIDS.filter((sid) => sid !== alone)]);
    },
  ];

  world.run(60_000, () => {
    ping();
    for (const server of world.serving) expect(Object.fromEntries(server.online())).toMatchObject(steady);
    for (const [sid, server] of world.servers) expect(world.watched.get(sid)).toEqual(server.online());
    // Visitors join and never ping. A fault strikes while their transactions are under way.
    for (const server of world.serving) server.join(`visitor ${randomBelow(random, 20)}`);
    for (let steps = randomBelow(random, 20); steps > 0; steps--) world.clock.step(world.clock.now());
    if (randomBelow(random, 3) === 0) faults[randomBelow(random, faults.length)]?.();
  });

  world.network.heal();
  for (const sid of SIDS) world.start(sid);
  world.run(SETTLE_MS, ping);
  expect(world.serving).toHaveLength(SIDS.length);
  world.expectOnline(steady);
  world.clock.advance(SETTLE_MS);
  world.expectOnline({});
}
