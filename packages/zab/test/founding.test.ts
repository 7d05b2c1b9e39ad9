/** Foundings that are interrupted, in virtual time. */
import { VirtualClock } from '@quorate/ports';
import { makeZxid } from '@quorate/protocol';
import { type Effect, MemoryNetwork, MemoryStorage, Replica, type Sid } from '@quorate/zab';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { runs } from '../../../checks/harness/runs.ts';
import { TestEnsemble } from './ensemble.js';
import { run } from './scenes.js';
import { flushingSlowly } from './support/flushing-slowly.js';

const TICK_MS = 100;

/** Servers with new stores. Each leader proposes a txn as soon as it serves. */
class Founders {
  readonly clock = new VirtualClock();
  readonly network = new MemoryNetwork({ clock: this.clock });
  readonly voters: readonly Sid[];
  readonly replicas = new Map<Sid, Replica>();
  readonly stores = new Map<Sid, MemoryStorage>();
  onEffect: (sid: Sid, effect: Effect) => void = () => {};
  /** Decides whether a pending write survives a crash. */
  survives = (): boolean => false;
  /** The time of each write, if it is not the usual few milliseconds. */
  flushMs: number | undefined;
  /** True if an empty store may found an ensemble. */
  fromNothing = true;
  /** The server whose votes are lost. */
  mute: Sid | undefined;
  #starts = 0;

  constructor(size: number) {
    this.voters = Array.from({ length: size }, (_, i) => i + 1);
    for (const sid of this.voters) this.stores.set(sid, new MemoryStorage({ clock: this.clock }));
  }

  /** Gives a server the store of an ensemble of one, which has had a write or none. */
  growFrom(sid: Sid, hasWrite: boolean): void {
    const store = this.stores.get(sid) as MemoryStorage;
    store.format({ ensembleId: 'shop#aaaaaaaaaaaa', voters: [sid], begins: makeZxid(0, 0) });
    store.saveAcceptedEpoch(1, () => {});
    store.saveCurrentEpoch(1, () => {});
    if (hasWrite) store.append({ zxid: makeZxid(1, 1), payloads: [Uint8Array.of(0)] }, () => {});
  }

  start(sid: Sid): void {
    const { clock } = this;
    const onStatus = (): void => void (replica.isServingLeader && replica.propose(Uint8Array.of(1)));
    const transport = this.network.transport(sid);
    const notify = transport.notify.bind(transport);
    transport.notify = (to, vote) => void (this.mute === sid || notify(to, vote));
    const replica: Replica = new Replica({
      ...{ sid, clock, tickTimeMs: TICK_MS, config: { version: 0, voters: this.voters } },
      transport,
      storage: flushingSlowly(this.stores.get(sid) as MemoryStorage, clock, () => this.survives(), this.flushMs),
      founding: { id: String(++this.#starts).padStart(12, '0'), fromNothing: this.fromNothing },
      application: { deliver: () => {}, snapshot: () => [], restore: () => {}, onStatus },
      onEffect: (effect) => this.onEffect(sid, effect),
    });
    this.replicas.set(sid, replica);
    replica.start();
  }

  replica(sid: Sid): Replica {
    return this.replicas.get(sid) as Replica;
  }

  /** The servers that serve with a vote. */
  get serving(): Sid[] {
    return this.voters.filter((sid) => this.replica(sid).status.serving && this.replica(sid).status.votes);
  }
}

test('a first leader that is cut off with the first txn follows the next leader', () => {
  const founders = new Founders(3);
  founders.onEffect = (sid, { type }) => {
    if (type !== 'append') return;
    founders.onEffect = () => {};
    founders.network.partition([[sid], founders.voters.filter((other) => other !== sid)]);
  };
  for (const sid of founders.voters) founders.start(sid);
  founders.clock.advance(30 * TICK_MS);
  expect(founders.serving).toHaveLength(2);
  founders.network.heal();
  founders.clock.advance(30 * TICK_MS);
  expect(founders.serving).toEqual([1, 2, 3]);
});

test('a founder that agrees late has its vote before anybody serves', () => {
  const founders = new Founders(3);
  const { clock, network } = founders;
  // Server 1 answers the others, but its own questions go nowhere for two ticks.
  const transportOf = network.transport.bind(network);
  network.transport = (sid) => {
    const transport = transportOf(sid);
    const open = transport.open.bind(transport);
    if (sid === 1) transport.open = (to, handler) => open(clock.now() < 2 * TICK_MS ? 9 : to, handler);
    return transport;
  };
  founders.onEffect = (sid, effect) => {
    if (sid !== 1 || effect.type !== 'status' || !effect.status.serving) return;
    founders.replica(3).stop();
  };
  for (const sid of founders.voters) founders.start(sid);
  clock.advance(30 * TICK_MS);
  expect(founders.serving).toEqual([1, 2]);
});

describe('a sole voter', () => {
  /** Starts it, and returns all that it reports within 300 ticks. */
  function reportsOf(founders: Founders): string[] {
    founders.start(1);
    const seen = new Set<string>();
    for (let tick = 0; tick < 300; tick++) {
      founders.clock.advance(TICK_MS);
      const { noLeaderReasons: reasons, diskTrouble } = founders.replica(1);
      if (reasons !== undefined) seen.add(`no leader: ${Object.keys(reasons).filter((key) => String(reasons[key as 'slow']) !== '')}`);
      if (diskTrouble !== undefined) seen.add(`${diskTrouble.isHung ? 'hung' : 'slow'} ${diskTrouble.operation}`);
    }
    return [...seen];
  }

  test.each([
    { flushMs: 200, reported: [], serving: [1] },
    { flushMs: 1_400, reported: [], serving: [1] },
    { flushMs: 3_000, reported: ['no leader: slow', 'slow write'], serving: [1] },
    { flushMs: 60_000, reported: ['no leader: slow', 'slow write', 'hung write'], serving: [] },
  ])('with a new store whose writes take $flushMs ms reports $reported', ({ flushMs, reported, serving }) => {
    const founders = new Founders(1);
    founders.flushMs = flushMs;
    expect([reportsOf(founders), founders.serving]).toEqual([reported, serving]);
  });

  test('with an empty store that may not found says that it has no vote', () => {
    const founders = new Founders(1);
    founders.fromNothing = false;
    expect(reportsOf(founders)).toEqual(['no leader: voteless']);
  });

  test('with a damaged store says that it has no vote', () => {
    const founders = new Founders(1);
    founders.growFrom(1, true);
    const store = founders.stores.get(1) as MemoryStorage;
    const recover = store.recover.bind(store);
    store.recover = (done) => recover((image) => done(image instanceof Error ? image : { ...image, damage: 'an entry cannot be read' }));
    expect(reportsOf(founders)).toEqual(['no leader: voteless']);
  });
});

test.each([
  ['follows another founding if it shows no txn', [], true],
  ['follows no other founding if it has a txn', [run(1, 1, 'a')], false],
])('a damaged store %s', (_, txns, serving) => {
  const ensemble = new TestEnsemble([1, 2, 3]);
  const markOf = (digit: string) => ({ ensembleId: `shop#${digit.repeat(12)}`, begins: makeZxid(0, 0) });
  for (const sid of [2, 3]) ensemble.start(sid, { acceptedEpoch: 2, currentEpoch: 2, runs: [run(2, 1, 'b')], mark: markOf('2') });
  ensemble.start(1, { currentEpoch: 1, runs: txns, mark: markOf('1'), damage: 'acceptedEpoch cannot be read' });
  ensemble.settle();
  expect(ensemble.peer(1).status.serving).toBe(serving);
});

/** A crash at the n-th write of any server since the last crash. */
const crash = fc.record({
  write: fc.integer({ min: 1, max: 8 }),
  /** The servers that crash, one bit each. The writer always does. */
  others: fc.oneof(fc.constant(0), fc.nat(31)),
  /** The pending writes that survive, one bit each. */
  survivors: fc.nat(255),
  downTicks: fc.constantFrom(0, 1, 10),
});

/** After these crashes, the only server with the history casts a vote that founders refuse. */
const FIRST_LEADER_STANDS_BACK = [
  { write: 4, others: 0, survivors: 180, downTicks: 1 as const },
  { write: 8, others: 5, survivors: 96, downTicks: 0 as const },
  { write: 3, others: 0, survivors: 165, downTicks: 0 as const },
];

/** Messages take no time here, so an endless exchange would stop the clock. */
const EFFECTS_MAX = 100_000;

test('a founding completes wherever its servers crash, as long as no store is lost', async () => {
  const history = fc.constantFrom('none', 'unwritten', 'written');
  await fc.assert(
    fc.property(fc.constantFrom(3, 3, 5), history, fc.array(crash, { minLength: 1, maxLength: 4 }), (size, begin, crashes) => {
      const founders = new Founders(size);
      const { clock, voters } = founders;
      const left = [...crashes];
      let writes = 0;
      let effects = 0;
      founders.onEffect = (writer, { type }) => {
        if (++effects > EFFECTS_MAX) throw new Error('the servers answer each other without end');
        const [next] = left;
        if (next === undefined || !/^(save|append)/.test(type) || ++writes !== next.write) return;
        clock.defer(() => {
          let bit = 0;
          founders.survives = () => ((next.survivors >> bit++) & 1) === 1;
          for (const sid of voters.filter((one) => one === writer || (next.others >> (one - 1)) & 1)) {
            const replica = founders.replica(sid);
            replica.stop();
            clock.setTimer(next.downTicks * TICK_MS, () => founders.replica(sid) === replica && founders.start(sid));
          }
          left.shift();
          writes = 0;
        });
      };
      if (begin !== 'none') founders.growFrom(2, begin === 'written');
      for (const sid of voters) founders.start(sid);
      clock.advance(120 * TICK_MS);
      expect(founders.serving).toEqual(voters);
    }),
    { numRuns: runs(300), examples: [[5, 'written', FIRST_LEADER_STANDS_BACK]] },
  );
});

test('a second founding begins above the epochs of the first, which had no txn', () => {
  const founders = new Founders(3);
  const { clock, network } = founders;
  // Servers 1 and 2 have reached epoch 5 without server 3. Then server 2 has lost its store.
  for (const [sid, epoch] of [
    [1, 5],
    [3, 1],
  ] as const) {
    const store = founders.stores.get(sid) as MemoryStorage;
    store.format({ ensembleId: '#aaaaaaaaaaaa', voters: founders.voters, begins: makeZxid(0, 0) });
    store.saveAcceptedEpoch(epoch, () => {});
    store.saveCurrentEpoch(epoch, () => {});
  }
  // Server 1 answers the founder, but its votes are lost.
  founders.mute = 1;
  founders.onEffect = (sid, effect) => {
    if (sid === 2 && effect.type === 'status' && effect.status.votes) network.partition([[1], [2, 3]]);
  };
  for (const sid of founders.voters) founders.start(sid);
  clock.advance(30 * TICK_MS);
  expect(founders.serving).toEqual([2, 3]);
  const committed = founders.replica(2).lastDelivered;

  founders.mute = undefined;
  for (const sid of founders.voters) founders.replica(sid).stop();
  network.heal();
  const delivered: number[] = [];
  founders.onEffect = (sid, effect) => void (sid === 1 && effect.type === 'deliver' && delivered.push(effect.run.zxid));
  for (const sid of founders.voters) founders.start(sid);
  clock.advance(30 * TICK_MS);
  expect(delivered).toContain(committed);
});

test.each([
  ['forgets the founding id of its leader if it has no txn', [], 'test'],
  ['keeps that id once it has a txn', ['a'], 'test#aaaaaaaaaaaa'],
])('an observer %s', (_, txns, ensembleId) => {
  const ensemble = new TestEnsemble([1, 2], { observers: [3] });
  for (const sid of [1, 2]) ensemble.start(sid, { mark: { ensembleId: 'test#aaaaaaaaaaaa' } });
  ensemble.start(3, { mark: undefined });
  ensemble.settle();
  ensemble.propose(2, ...txns);
  ensemble.run();
  ensemble.crash(2);
  ensemble.run();
  expect(ensemble.peer(3).state.ensembleId).toBe(ensembleId);
});

test('a store is not reported as new while it saves an epoch', () => {
  const ensemble = new TestEnsemble([1, 2]);
  for (const sid of [1, 2]) ensemble.start(sid, { mark: { ensembleId: 'test', begins: makeZxid(0, 0) } });
  ensemble.hold(1);
  ensemble.run();
  ensemble.flush(1);
  ensemble.run();
  ensemble.crash(2);
  ensemble.run();
  expect([ensemble.peer(1).status.state, ensemble.peer(1).standing.isNew]).toEqual(['LOOKING', false]);
  ensemble.flush(1);
  expect(ensemble.peer(1).standing).toMatchObject({ isNew: true, currentEpoch: 1 });
});
