/** The contract of `Transport`, as tests. The clauses cause traffic, and `Monitor` checks it. */
import { type Clock, oneIn, realClock } from '@quorate/ports/internal';
import { makeZxid } from '@quorate/protocol';
import type { Sid } from '@quorate/zab';
import { between, pick, shuffled } from '../../world/random-streams.js';
import { randomBytes } from '../random-bytes.js';
import { type Clause, type ContractClause, defineContract, registerSuite, type SuiteOptions } from '../suite.js';
import type { ContractWorld, SuiteWorld, Trial } from '../trial.js';
import { LEADER_TYPES, LEARNER_TYPES, type OpeningType } from './message-generator.js';
import { type ChannelEnds, type End, Monitor, type TestedServer, type TransportSource } from './monitor.js';

/** A network for servers 1, 2 and 3. A server runs only if a test starts it. */
export interface TransportSuiteWorld extends SuiteWorld, TransportSource {
  /**
   * Breaks the medium, for example by killing the broker. Anything that is sent may be lost until
   * `mendMedium`. If absent, the tests of a broken medium do nothing.
   */
  breakMedium?(): void | Promise<void>;
  /** Repairs the medium. Required with `breakMedium`. */
  mendMedium?(): void | Promise<void>;
  /**
   * The bytes that may be in flight without the transport's knowledge, such as in the kernel's
   * socket buffers. If absent, 0 in virtual time and 16 MiB in real time.
   */
  readonly bufferedBytesMax?: number;
  /** The length of the idle period. If absent, ten minutes of virtual or 300 ms of real time. */
  readonly idleMs?: number;
}

/** A network that does its own waiting and cleaning up. */
export interface TransportWorld extends ContractWorld, Pick<TransportSuiteWorld, 'transport'> {}

export type TransportSuiteOptions = SuiteOptions<TransportSuiteWorld>;

export type TransportClause = ContractClause<TransportSuiteWorld>;

/**
 * Registers the tests that every `Transport` must pass: docs/testing/your-own-transport.md.
 *
 * @example
 * transportSuite({
 *   describe,
 *   test,
 *   world() {
 *     const network = new MemoryNetwork({ clock: realClock });
 *     return { transport: (sid) => network.transport(sid) };
 *   },
 * });
 */
export function transportSuite(options: TransportSuiteOptions): void {
  registerSuite('Transport', transportContract, options);
}

const KIB = 1024;
const MIB = 1024 * KIB;
/** The limit that `Channel.awaitRoom` promises. */
const ROOM_BYTES = 192 * KIB;
const PIECE_BYTES = 64 * KIB;
const PIECES_PER_BURST = 8;
const BURSTS_MIN = 4;
const BUSY_MS = 24;

/** Starts servers 1 and 2, and opens a channel from 1 to 2. */
async function connectTwo(monitor: Monitor, type?: OpeningType): Promise<ChannelEnds> {
  const one = await monitor.start(1);
  await monitor.start(2);
  return monitor.accept(monitor.open(one, 2, type));
}

/** Starts three servers, and returns the six routes between them. */
async function startThree(monitor: Monitor): Promise<[from: TestedServer, to: Sid][]> {
  const servers = [await monitor.start(1), await monitor.start(2), await monitor.start(3)];
  return servers.flatMap((from) => servers.filter((to) => to !== from).map((to): [TestedServer, Sid] => [from, to.sid]));
}

/** Sends messages in both directions, and waits for them. */
function exchange(monitor: Monitor, { learner, leader }: ChannelEnds, count: number): Promise<void> {
  for (let i = 0; i < count; i++) for (const end of [learner, leader]) monitor.send(end);
  return monitor.untilDelivered(learner, leader);
}

interface Fixture {
  readonly monitor: Monitor;
  readonly world: TransportSuiteWorld;
}

/** Returns the most bytes that may be in flight when `awaitRoom` calls back. */
function roomLimit({ bufferedBytesMax }: TransportSuiteWorld, trial: Trial): number {
  return ROOM_BYTES + (bufferedBytesMax ?? (trial.isVirtual ? 0 : 16 * MIB));
}

/** Delays the clock's next tasks as a busy process does, so that a fast medium falls behind too. */
function occupy(clock: Clock): void {
  const spin = (): void => {
    for (const endMs = realClock.now() + 1; realClock.now() < endMs; );
  };
  for (let ms = 0; ms < BUSY_MS; ms++) clock.defer(spin);
}

/** Runs `meanwhile` while the medium is broken. The ends of `link` may close from now on. */
async function duringBreak({ monitor, world }: Fixture, trial: Trial, link: ChannelEnds, meanwhile: () => void): Promise<void> {
  trial.check(world.mendMedium !== undefined, 'a world with breakMedium needs mendMedium');
  link.learner.mayClose = link.leader.mayClose = true;
  await trial.untilSettled(world.breakMedium?.(), "the world's breakMedium()");
  try {
    meanwhile();
    await trial.settle();
  } finally {
    await trial.untilSettled(world.mendMedium?.(), "the world's mendMedium()");
  }
  await monitor.untilAllReady();
}

/** Restarts a server and opens a new channel from 1 to 2, while the old channel still sends. */
async function reconnect(monitor: Monitor, trial: Trial, stopped: End, survivor: End): Promise<ChannelEnds> {
  const { sid } = stopped.server;
  // The old transport may hold its address for a moment.
  const restarted = await monitor.start(sid).catch(() => trial.settle().then(() => monitor.start(sid)));
  const opened = monitor.open(sid === 1 ? restarted : survivor.server, 2);
  monitor.send(survivor);
  const link = await monitor.accept(opened);
  monitor.send(survivor);
  await monitor.untilClosed(survivor);
  await exchange(monitor, link, 2);
  return link;
}

const ROLES = [
  ['learner', 'leader'],
  ['leader', 'learner'],
] as const;

const clauses: readonly Clause<Fixture>[] = [
  {
    name: 'messages arrive once each, in order, in both directions',
    async check({ monitor }, trial) {
      await exchange(monitor, await connectTwo(monitor), 99);
      await trial.settle();
    },
  },
  {
    name: 'every type of message arrives with all its fields',
    kind: 'generated',
    async check({ monitor }, { random }) {
      const { learner, leader } = await connectTwo(monitor);
      for (const type of shuffled(random, LEARNER_TYPES)) monitor.send(learner, monitor.generate.message(type));
      for (const type of shuffled(random, LEADER_TYPES)) monitor.send(leader, monitor.generate.message(type));
      await monitor.untilDelivered(learner, leader);
      await monitor.accept(monitor.open(learner.server, 2, 'OBSERVERINFO'));
    },
  },
  {
    name: 'a channel may begin with MEND, and then FOUND and MEND alternate',
    kind: 'generated',
    async check({ monitor }) {
      const { learner, leader } = await connectTwo(monitor, 'MEND');
      for (const end of [learner, leader, learner, leader]) {
        monitor.send(end, monitor.generate.message(end === learner ? 'MEND' : 'FOUND'));
        await monitor.untilDelivered(end);
      }
    },
  },
  {
    name: 'messages of every size arrive whole',
    kind: 'expensive',
    async check({ monitor }, { random }) {
      const { learner, leader } = await connectTwo(monitor);
      // A transport may split a run above 1 MiB into several, so this one stays below that.
      const payloads = [0, 1, 70_000, 900_000].map((length) => randomBytes(random, length));
      monitor.send(learner, { type: 'REQUEST', payload: randomBytes(random, 4 * MIB) });
      monitor.send(leader, { type: 'PROPOSAL', run: { zxid: makeZxid(8, 1), payloads } });
      await exchange(monitor, { learner, leader }, 1);
    },
  },
  {
    name: 'a channel still delivers after 5,000 messages',
    kind: 'expensive',
    async check({ monitor }) {
      const link = await connectTwo(monitor);
      for (let sent = 0; sent <= 5_000; sent += 50) await exchange(monitor, link, 50);
    },
  },
  {
    name: 'after an idle period a channel delivers or reports a close',
    kind: 'expensive',
    async check({ monitor, world }, trial) {
      const link = await connectTwo(monitor);
      const { server } = link.learner;
      await monitor.untilNotified(monitor.notify(server, 2));
      link.learner.mayClose = link.leader.mayClose = true;
      await trial.wait(world.idleMs ?? (trial.isVirtual ? 600_000 : 300));
      await exchange(monitor, link, 3);
      await monitor.untilNotified(monitor.notify(server, 2));
      await monitor.accept(monitor.open(server, 2));
    },
  },
  {
    name: 'three servers open channels to each other at the same time, and use and replace them',
    kind: 'generated',
    async check({ monitor }, { random }) {
      const opened = shuffled(random, await startThree(monitor)).map(([from, to]) => monitor.open(from, to));
      const links: ChannelEnds[] = [];
      for (const end of opened) links.push(await monitor.accept(end));
      for (let step = 0; step < 40; step++) {
        const link = pick(random, links);
        const [end, types] = oneIn(random, 2) ? [link.learner, LEARNER_TYPES] : [link.leader, LEADER_TYPES];
        monitor.send(end, monitor.generate.message(pick(random, types)));
        if (!oneIn(random, 12)) continue;
        monitor.close(end);
        links[links.indexOf(link)] = await monitor.accept(monitor.open(link.learner.server, link.learner.to));
      }
      for (const link of links) await exchange(monitor, link, 1);
    },
  },
  {
    name: 'two channels between the same servers are independent',
    async check({ monitor }) {
      const first = await connectTwo(monitor);
      const second = await monitor.accept(monitor.open(first.learner.server, 2));
      monitor.send(second.learner);
      await exchange(monitor, first, 1);
      monitor.close(first.learner);
      await monitor.untilClosed(first.leader);
      await exchange(monitor, second, 1);
    },
  },
  {
    name: 'a new channel gets nothing from the channel that it replaces',
    async check({ monitor }) {
      const old = await connectTwo(monitor);
      monitor.send(old.leader);
      monitor.close(old.learner);
      const opened = monitor.open(old.learner.server, 2);
      monitor.send(old.leader);
      const link = await monitor.accept(opened);
      // If channel numbers are reused, these calls hit the new channel.
      for (const end of [old.learner, old.leader]) {
        monitor.send(end);
        monitor.close(end);
      }
      await exchange(monitor, link, 2);
    },
  },
  {
    name: 'messages sent before a close arrive, then onClose, then nothing',
    async check({ monitor }, trial) {
      const { learner, leader } = await connectTwo(monitor);
      monitor.send(learner);
      monitor.send(learner);
      monitor.close(learner);
      monitor.send(learner);
      monitor.send(leader);
      await monitor.untilClosed(leader);
      await monitor.untilDelivered(learner);
      monitor.send(leader);
      await trial.settle();
    },
  },
  {
    name: 'a close from inside onMessage stops the delivery at once',
    async check({ monitor }, trial) {
      const { learner, leader } = await connectTwo(monitor);
      leader.onMessage = () => monitor.close(leader);
      for (let i = 0; i < 20; i++) monitor.send(learner);
      await monitor.untilClosed(learner);
      await trial.settle();
    },
  },
  {
    name: 'a channel to a server that is down reports onClose and nothing else',
    async check({ monitor }, trial) {
      const end = monitor.open(await monitor.start(1), 3);
      end.mayClose = true;
      await monitor.untilClosed(end);
      monitor.send(end);
      await trial.settle();
    },
  },
  {
    name: 'awaitRoom calls back once, and not after a close',
    async check({ monitor }, trial) {
      const link = await connectTwo(monitor);
      let calls = 0;
      monitor.awaitRoom(link.learner, () => calls++);
      await trial.until(() => calls > 0, 'room on an empty channel');
      await exchange(monitor, link, 1);
      monitor.awaitRoom(link.learner);
      monitor.close(link.learner);
      monitor.awaitRoom(link.learner);
      await trial.settle();
      trial.equal(calls, 1, 'the number of callbacks');
    },
  },
  {
    name: 'awaitRoom waits until less than 192 KiB are in flight',
    kind: 'expensive',
    async check({ monitor, world }, trial) {
      const { learner, leader } = await connectTwo(monitor);
      const limit = roomLimit(world, trial);
      let [bursts, peak, isDone] = [0, 0, false];
      const sendPiece = (last: boolean): void =>
        monitor.send(leader, { type: 'PIECE', bytes: randomBytes(trial.random, PIECE_BYTES), last });
      // Sends for as long as the backlog grows. Without backpressure it grows beyond any limit.
      const onRoom = (): void => {
        const inFlight = (leader.sent.length - learner.received.length) * PIECE_BYTES;
        isDone = inFlight > limit || (bursts++ >= BURSTS_MIN && inFlight <= peak);
        peak = Math.max(peak, inFlight);
        if (isDone) return;
        for (let i = 0; i < PIECES_PER_BURST; i++) sendPiece(false);
        monitor.awaitRoom(leader, onRoom);
      };
      monitor.send(leader, monitor.generate.message('SNAP'));
      await monitor.untilDelivered(leader);
      monitor.awaitRoom(leader, onRoom);
      await trial.until(() => isDone, `room for the pieces of a snapshot, ${leader.route}`);
      trial.check(
        peak <= limit,
        `it called back with ${peak / KIB} KiB in flight (bufferedBytesMax is ${limit - ROOM_BYTES}), ${leader.route}`,
      );
      sendPiece(true);
      await monitor.untilDelivered(leader);
    },
  },
  {
    name: 'awaitRoom calls back each of several waiters',
    async check({ monitor }, trial) {
      const { learner, leader } = await connectTwo(monitor);
      for (const pieces of [0, PIECES_PER_BURST]) {
        const calls = [0, 0, 0];
        for (let i = 0; i < pieces; i++) monitor.send(learner, { type: 'REQUEST', payload: randomBytes(trial.random, PIECE_BYTES) });
        for (const index of calls.keys()) monitor.awaitRoom(learner, () => calls.splice(index, 1, (calls[index] as number) + 1));
        const explain = () => ({ detail: `waiter ${calls.indexOf(0) + 1} of ${calls.length} was never called, ${learner.route}` });
        await trial.until(() => !calls.includes(0), explain);
        await exchange(monitor, { learner, leader }, 1);
        trial.equal(calls, [1, 1, 1], 'the calls of each waiter');
      }
    },
  },
  {
    name: 'awaitRoom does not call back while nobody receives',
    kind: 'expensive',
    async check({ monitor, world }, trial) {
      const { learner, leader } = await connectTwo(monitor);
      const bytes = randomBytes(trial.random, PIECE_BYTES);
      let [sentBytes, hasRoom] = [0, false];
      learner.onMessage = () => monitor.close(learner);
      if (!trial.isVirtual) occupy(world.clock ?? realClock);
      monitor.send(leader, monitor.generate.message('SNAP'));
      for (; sentBytes <= roomLimit(world, trial); sentBytes += PIECE_BYTES) monitor.send(leader, { type: 'PIECE', bytes, last: false });
      // After the close the sender may drop its queue, and then it has room.
      monitor.awaitRoom(leader, () => (hasRoom = learner.isOpen));
      await monitor.untilClosed(leader);
      trial.check(!hasRoom, `it called back with ${sentBytes / KIB} KiB in flight, of which nothing was received, ${leader.route}`);
    },
  },
  {
    name: 'the newest notification arrives, between any two of three servers',
    kind: 'generated',
    async check({ monitor }, { random }) {
      const routes = shuffled(random, await startThree(monitor));
      for (let round = 0; round < 2; round++) {
        for (let older = between(random, 0, 12); older > 0; older--) monitor.notify(...pick(random, routes));
        await monitor.untilNotified(...routes.map(([from, to]) => monitor.notify(from, to)));
      }
    },
  },
  {
    name: 'a restarted server is reachable, reaches others, and gets nothing from its old channels',
    async check({ monitor }, trial) {
      const old = await connectTwo(monitor);
      const two = old.leader.server;
      await monitor.untilNotified(monitor.notify(old.learner.server, 2), monitor.notify(two, 1));
      monitor.stop(old.learner.server);
      monitor.send(old.leader);
      await monitor.untilClosed(old.leader);
      await trial.settle();
      const one = await monitor.start(1);
      const link = await monitor.accept(monitor.open(one, 2));
      await monitor.untilNotified(monitor.notify(one, 2), monitor.notify(two, 1));
      monitor.stop(two);
      await monitor.untilClosed(link.learner);
      await trial.settle();
      const twoAgain = await monitor.start(2);
      await monitor.accept(monitor.open(one, 2));
      await monitor.untilNotified(monitor.notify(one, 2), monitor.notify(twoAgain, 1));
    },
  },
  {
    name: 'data for a channel that one end has closed opens no channel',
    async check({ monitor }, trial) {
      const { learner, leader } = await connectTwo(monitor);
      monitor.close(leader);
      monitor.send(learner);
      await monitor.untilClosed(learner);
      await trial.settle();
    },
  },
  ...ROLES.flatMap(([role, other]): Clause<Fixture>[] => [
    {
      name: `a ${role} that restarts at once gets nothing from its old channel`,
      async check({ monitor }, trial) {
        const old = await connectTwo(monitor);
        monitor.stop(old[role].server);
        monitor.send(old[other]);
        await reconnect(monitor, trial, old[role], old[other]);
      },
    },
    {
      name: `if the world can break its medium: the channel of a ${role} that stopped unnoticed is closed, and not reused`,
      kind: 'expensive',
      async check(fixture, trial) {
        const { monitor, world } = fixture;
        if (world.breakMedium === undefined) return;
        const old = await connectTwo(monitor);
        await duringBreak(fixture, trial, old, () => monitor.stop(old[role].server));
        await reconnect(monitor, trial, old[role], old[other]);
      },
    },
  ]),
  {
    name: 'if the world can break its medium: a channel loses nothing or closes, and new traffic arrives',
    kind: 'expensive',
    async check(fixture, trial) {
      const { monitor, world } = fixture;
      if (world.breakMedium === undefined) return;
      const link = await connectTwo(monitor);
      const { learner, leader } = link;
      let hasRoom = false;
      await monitor.untilNotified(monitor.notify(learner.server, 2));
      await duringBreak(fixture, trial, link, () => {
        for (const end of [learner, leader]) monitor.send(end);
        monitor.awaitRoom(leader, () => (hasRoom = true));
        monitor.notify(learner.server, 2);
      });
      await exchange(monitor, link, 2);
      await trial.until(() => hasRoom || !leader.isOpen, `room or onClose after the medium was mended, ${leader.route}`);
      await monitor.untilNotified(monitor.notify(learner.server, 2), monitor.notify(leader.server, 1));
      await exchange(monitor, await monitor.accept(monitor.open(learner.server, 2)), 2);
    },
  },
  {
    name: 'a stopped transport sends and reports nothing, and its peers get onClose',
    async check({ monitor }, trial) {
      const { learner, leader } = await connectTwo(monitor);
      monitor.send(leader);
      monitor.stop(learner.server);
      await monitor.untilClosed(leader);
      monitor.send(learner);
      monitor.awaitRoom(learner);
      monitor.notify(leader.server, 1);
      const late = monitor.notify(learner.server, 2);
      await trial.settle();
      trial.check(!late.hasArrived, 'a notification that was sent after stop() arrived, server 1 → 2');
    },
  },
];

/** The tests of `transportSuite`, for use without a test runner. */
export const transportContract: readonly TransportClause[] = defineContract(
  (world: TransportSuiteWorld, trial) => ({ world, monitor: new Monitor(world, trial) }),
  clauses,
);
