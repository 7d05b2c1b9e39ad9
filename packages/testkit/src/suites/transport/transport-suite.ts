/** The contract of `Transport`, as tests. The clauses cause traffic, and a monitor checks it. */
import { type Clock, oneIn, realClock } from '@quorate/ports/internal';
import { makeZxid } from '@quorate/protocol';
import type { Sid } from '@quorate/zab';
import type { End, TestedServer } from '../../monitors/channel-end.js';
import { between, pick, shuffled } from '../../world/random-streams.js';
import { randomBytes } from '../random-bytes.js';
import { type Clause, type ContractClause, defineContract, registerSuite, type SuiteOptions } from '../suite.js';
import type { ContractWorld, SuiteWorld, Trial } from '../trial.js';
import { type ChannelEnds, Driver, type TransportSource } from './driver.js';
import { LEADER_TYPES, LEARNER_TYPES, type OpeningType } from './message-generator.js';

/** A network for servers 1, 2 and 3. A server runs only if a test starts it. */
export interface TransportSuiteWorld extends SuiteWorld, TransportSource {
  /**
   * Breaks the medium, for example by killing the broker. Anything that is sent may be lost until
   * `mendMedium`. If absent, the tests of a broken medium are reported as not run.
   *
   * @param how one of `breaks`. Only `checkTransport` passes it.
   */
  breakMedium?(how?: string): void | Promise<void>;
  /** The ways in which the medium can break. One may follow another without a repair. */
  readonly breaks?: readonly string[];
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
async function connectTwo(driver: Driver, type?: OpeningType): Promise<ChannelEnds> {
  const one = await driver.start(1);
  await driver.start(2);
  return driver.accept(driver.open(one, 2, type));
}

/** Starts three servers, and returns the six routes between them. */
async function startThree(driver: Driver): Promise<[from: TestedServer, to: Sid][]> {
  const servers = [await driver.start(1), await driver.start(2), await driver.start(3)];
  return servers.flatMap((from) => servers.filter((to) => to !== from).map((to): [TestedServer, Sid] => [from, to.sid]));
}

/** Sends messages in both directions, and waits for them. */
function exchange(driver: Driver, { learner, leader }: ChannelEnds, count: number): Promise<void> {
  for (let i = 0; i < count; i++) for (const end of [learner, leader]) driver.send(end);
  return driver.untilDelivered(learner, leader);
}

interface Fixture {
  readonly driver: Driver;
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
async function duringBreak({ driver, world }: Fixture, trial: Trial, link: ChannelEnds, meanwhile: () => void): Promise<void> {
  trial.check(world.mendMedium !== undefined, 'a world with breakMedium needs mendMedium');
  link.learner.mayClose = link.leader.mayClose = true;
  await trial.untilSettled(world.breakMedium?.(), "the world's breakMedium()");
  try {
    meanwhile();
    await trial.settle();
  } finally {
    await trial.untilSettled(world.mendMedium?.(), "the world's mendMedium()");
  }
  await driver.untilAllReady();
}

/** Restarts a server and opens a new channel from 1 to 2, while the old channel still sends. */
async function reconnect(driver: Driver, trial: Trial, stopped: End, survivor: End): Promise<ChannelEnds> {
  const { sid } = stopped.server;
  const restarted = await driver.startAgain(sid);
  const opened = driver.open(sid === 1 ? restarted : survivor.server, 2);
  driver.send(survivor);
  const link = await driver.accept(opened);
  driver.send(survivor);
  await driver.untilClosed(survivor);
  await exchange(driver, link, 2);
  return link;
}

function lacksMedium({ breakMedium }: TransportSuiteWorld): string | undefined {
  return breakMedium === undefined ? 'the world has no breakMedium. Over TCP, tcpProxy of quorate/node supplies one' : undefined;
}

const ROLES = [
  ['learner', 'leader'],
  ['leader', 'learner'],
] as const;

const clauses: readonly Clause<Fixture, TransportSuiteWorld>[] = [
  {
    name: 'messages arrive once each, in order, in both directions',
    async check({ driver }, trial) {
      await exchange(driver, await connectTwo(driver), 99);
      await trial.settle();
    },
  },
  {
    name: 'every type of message arrives with all its fields',
    kind: 'generated',
    async check({ driver }, { random }) {
      const { learner, leader } = await connectTwo(driver);
      for (const type of shuffled(random, LEARNER_TYPES)) driver.send(learner, driver.generate.message(type));
      for (const type of shuffled(random, LEADER_TYPES)) driver.send(leader, driver.generate.message(type));
      await driver.untilDelivered(learner, leader);
      await driver.accept(driver.open(learner.server, 2, 'OBSERVERINFO'));
    },
  },
  {
    name: 'a channel may begin with MEND, and then FOUND and MEND alternate',
    kind: 'generated',
    async check({ driver }) {
      const { learner, leader } = await connectTwo(driver, 'MEND');
      for (const end of [learner, leader, learner, leader]) {
        driver.send(end, driver.generate.message(end === learner ? 'MEND' : 'FOUND'));
        await driver.untilDelivered(end);
      }
    },
  },
  {
    name: 'messages of every size arrive whole',
    kind: 'expensive',
    async check({ driver }, { random }) {
      const { learner, leader } = await connectTwo(driver);
      // A transport may split a run above 1 MiB into several, so this one stays below that.
      const payloads = [0, 1, 70_000, 900_000].map((length) => randomBytes(random, length));
      driver.send(learner, { type: 'REQUEST', payload: randomBytes(random, 4 * MIB) });
      driver.send(leader, { type: 'PROPOSAL', run: { zxid: makeZxid(8, 1), payloads } });
      await exchange(driver, { learner, leader }, 1);
    },
  },
  {
    name: 'a channel still delivers after 5,000 messages',
    kind: 'expensive',
    async check({ driver }) {
      const link = await connectTwo(driver);
      for (let sent = 0; sent <= 5_000; sent += 50) await exchange(driver, link, 50);
    },
  },
  {
    name: 'after an idle period a channel delivers or reports a close',
    kind: 'expensive',
    async check({ driver, world }, trial) {
      const link = await connectTwo(driver);
      const { server } = link.learner;
      await driver.untilNotified(driver.notify(server, 2));
      link.learner.mayClose = link.leader.mayClose = true;
      await trial.wait(world.idleMs ?? (trial.isVirtual ? 600_000 : 300));
      await exchange(driver, link, 3);
      await driver.untilNotified(driver.notify(server, 2));
      await driver.accept(driver.open(server, 2));
    },
  },
  {
    name: 'three servers open channels to each other at the same time, and use and replace them',
    kind: 'generated',
    async check({ driver }, { random }) {
      const opened = shuffled(random, await startThree(driver)).map(([from, to]) => driver.open(from, to));
      const links: ChannelEnds[] = [];
      for (const end of opened) links.push(await driver.accept(end));
      for (let step = 0; step < 40; step++) {
        const link = pick(random, links);
        const [end, types] = oneIn(random, 2) ? [link.learner, LEARNER_TYPES] : [link.leader, LEADER_TYPES];
        driver.send(end, driver.generate.message(pick(random, types)));
        if (!oneIn(random, 12)) continue;
        driver.close(end);
        links[links.indexOf(link)] = await driver.accept(driver.open(link.learner.server, link.learner.to));
      }
      for (const link of links) await exchange(driver, link, 1);
    },
  },
  {
    name: 'two channels between the same servers are independent',
    async check({ driver }) {
      const first = await connectTwo(driver);
      const second = await driver.accept(driver.open(first.learner.server, 2));
      driver.send(second.learner);
      await exchange(driver, first, 1);
      driver.close(first.learner);
      await driver.untilClosed(first.leader);
      await exchange(driver, second, 1);
    },
  },
  {
    name: 'a new channel gets nothing from the channel that it replaces',
    async check({ driver }) {
      const old = await connectTwo(driver);
      driver.send(old.leader);
      driver.close(old.learner);
      const opened = driver.open(old.learner.server, 2);
      driver.send(old.leader);
      const link = await driver.accept(opened);
      // If channel numbers are reused, these calls hit the new channel.
      for (const end of [old.learner, old.leader]) {
        driver.send(end);
        driver.close(end);
      }
      await exchange(driver, link, 2);
    },
  },
  {
    name: 'messages sent before a close arrive, then onClose, then nothing',
    async check({ driver }, trial) {
      const { learner, leader } = await connectTwo(driver);
      driver.send(learner);
      driver.send(learner);
      driver.close(learner);
      driver.send(learner);
      driver.send(leader);
      await driver.untilClosed(leader);
      await driver.untilDelivered(learner);
      driver.send(leader);
      await trial.settle();
    },
  },
  {
    name: 'a close from inside onMessage stops the delivery at once',
    async check({ driver }, trial) {
      const { learner, leader } = await connectTwo(driver);
      leader.handler = { onMessage: () => driver.close(leader) };
      for (let i = 0; i < 20; i++) driver.send(learner);
      await driver.untilClosed(learner);
      await trial.settle();
    },
  },
  {
    name: 'a channel to a server that is down reports onClose and nothing else',
    async check({ driver }, trial) {
      const end = driver.open(await driver.start(1), 3);
      end.mayClose = true;
      await driver.untilClosed(end);
      driver.send(end);
      await trial.settle();
    },
  },
  {
    name: 'awaitRoom calls back once, and not after a close',
    async check({ driver }, trial) {
      const link = await connectTwo(driver);
      let calls = 0;
      driver.awaitRoom(link.learner, () => calls++);
      await trial.until(() => calls > 0, 'room on an empty channel');
      await exchange(driver, link, 1);
      driver.awaitRoom(link.learner);
      driver.close(link.learner);
      driver.awaitRoom(link.learner);
      await trial.settle();
      trial.equal(calls, 1, 'the number of callbacks');
    },
  },
  {
    name: 'awaitRoom waits until less than 192 KiB are in flight',
    kind: 'expensive',
    async check({ driver, world }, trial) {
      const { learner, leader } = await connectTwo(driver);
      const limit = roomLimit(world, trial);
      let [bursts, peak, isDone] = [0, 0, false];
      const sendPiece = (last: boolean): void =>
        driver.send(leader, { type: 'PIECE', bytes: randomBytes(trial.random, PIECE_BYTES), last });
      // Sends for as long as the backlog grows. Without backpressure it grows beyond any limit.
      const onRoom = (): void => {
        const inFlight = (leader.sent.length - learner.received.length) * PIECE_BYTES;
        isDone = inFlight > limit || (bursts++ >= BURSTS_MIN && inFlight <= peak);
        peak = Math.max(peak, inFlight);
        if (isDone) return;
        for (let i = 0; i < PIECES_PER_BURST; i++) sendPiece(false);
        driver.awaitRoom(leader, onRoom);
      };
      driver.send(leader, driver.generate.message('SNAP'));
      await driver.untilDelivered(leader);
      driver.awaitRoom(leader, onRoom);
      await trial.until(() => isDone, `room for the pieces of a snapshot, ${leader.route}`);
      trial.check(
        peak <= limit,
        `it called back with ${peak / KIB} KiB in flight (bufferedBytesMax is ${limit - ROOM_BYTES}), ${leader.route}`,
      );
      sendPiece(true);
      await driver.untilDelivered(leader);
    },
  },
  {
    name: 'awaitRoom calls back each of several waiters',
    async check({ driver }, trial) {
      const { learner, leader } = await connectTwo(driver);
      for (const pieces of [0, PIECES_PER_BURST]) {
        const calls = [0, 0, 0];
        for (let i = 0; i < pieces; i++) driver.send(learner, { type: 'REQUEST', payload: randomBytes(trial.random, PIECE_BYTES) });
        for (const index of calls.keys()) driver.awaitRoom(learner, () => calls.splice(index, 1, (calls[index] as number) + 1));
        const explain = () => ({ detail: `waiter ${calls.indexOf(0) + 1} of ${calls.length} was never called, ${learner.route}` });
        await trial.until(() => !calls.includes(0), explain);
        await exchange(driver, { learner, leader }, 1);
        trial.equal(calls, [1, 1, 1], 'the calls of each waiter');
      }
    },
  },
  {
    name: 'awaitRoom does not call back while nobody receives',
    kind: 'expensive',
    async check({ driver, world }, trial) {
      const { learner, leader } = await connectTwo(driver);
      const bytes = randomBytes(trial.random, PIECE_BYTES);
      let [sentBytes, hasRoom] = [0, false];
      learner.handler = { onMessage: () => driver.close(learner) };
      if (!trial.isVirtual) occupy(world.clock ?? realClock);
      driver.send(leader, driver.generate.message('SNAP'));
      for (; sentBytes <= roomLimit(world, trial); sentBytes += PIECE_BYTES) driver.send(leader, { type: 'PIECE', bytes, last: false });
      // After the close the sender may drop its queue, and then it has room.
      driver.awaitRoom(leader, () => (hasRoom = learner.isOpen));
      await driver.untilClosed(leader);
      trial.check(!hasRoom, `it called back with ${sentBytes / KIB} KiB in flight, of which nothing was received, ${leader.route}`);
    },
  },
  {
    name: 'the newest notification arrives, between any two of three servers',
    kind: 'generated',
    async check({ driver }, { random }) {
      const routes = shuffled(random, await startThree(driver));
      for (let round = 0; round < 2; round++) {
        for (let older = between(random, 0, 12); older > 0; older--) driver.notify(...pick(random, routes));
        await driver.untilNotified(...routes.map(([from, to]) => driver.notify(from, to)));
      }
    },
  },
  {
    name: 'if the world reconfigures: a notification arrives with its configs',
    lacks: ({ reconfigures }) =>
      reconfigures ? undefined : 'the world does not say reconfigures: true. Only changes of members need that',
    async check({ driver }) {
      const one = await driver.start(1);
      await driver.start(2);
      let sent = driver.notify(one, 2);
      while (sent.notification.configs === undefined) sent = driver.notify(one, 2);
      await driver.untilNotified(sent);
    },
  },
  {
    name: 'a restarted server is reachable, reaches others, and gets nothing from its old channels',
    async check({ driver }, trial) {
      const old = await connectTwo(driver);
      const two = old.leader.server;
      await driver.untilNotified(driver.notify(old.learner.server, 2), driver.notify(two, 1));
      driver.stop(old.learner.server);
      driver.send(old.leader);
      await driver.untilClosed(old.leader);
      await trial.settle();
      const one = await driver.start(1);
      const link = await driver.accept(driver.open(one, 2));
      await driver.untilNotified(driver.notify(one, 2), driver.notify(two, 1));
      driver.stop(two);
      await driver.untilClosed(link.learner);
      await trial.settle();
      const twoAgain = await driver.start(2);
      await driver.accept(driver.open(one, 2));
      await driver.untilNotified(driver.notify(one, 2), driver.notify(twoAgain, 1));
    },
  },
  {
    name: 'data for a channel that one end has closed opens no channel',
    async check({ driver }, trial) {
      const { learner, leader } = await connectTwo(driver);
      driver.close(leader);
      driver.send(learner);
      await driver.untilClosed(learner);
      await trial.settle();
    },
  },
  ...ROLES.flatMap(([role, other]): Clause<Fixture, TransportSuiteWorld>[] => [
    {
      name: `a ${role} that restarts at once gets nothing from its old channel`,
      async check({ driver }, trial) {
        const old = await connectTwo(driver);
        driver.stop(old[role].server);
        driver.send(old[other]);
        await reconnect(driver, trial, old[role], old[other]);
      },
    },
    {
      name: `if the world can break its medium: the channel of a ${role} that stopped unnoticed is closed, and not reused`,
      kind: 'expensive',
      lacks: lacksMedium,
      async check(fixture, trial) {
        const { driver } = fixture;
        const old = await connectTwo(driver);
        await duringBreak(fixture, trial, old, () => driver.stop(old[role].server));
        await reconnect(driver, trial, old[role], old[other]);
      },
    },
  ]),
  {
    name: 'if the world can break its medium: a channel loses nothing or closes, and new traffic arrives',
    kind: 'expensive',
    lacks: lacksMedium,
    async check(fixture, trial) {
      const { driver } = fixture;
      const link = await connectTwo(driver);
      const { learner, leader } = link;
      let hasRoom = false;
      await driver.untilNotified(driver.notify(learner.server, 2));
      await duringBreak(fixture, trial, link, () => {
        for (const end of [learner, leader]) driver.send(end);
        driver.awaitRoom(leader, () => (hasRoom = true));
        driver.notify(learner.server, 2);
      });
      await exchange(driver, link, 2);
      await trial.until(() => hasRoom || !leader.isOpen, `room or onClose after the medium was mended, ${leader.route}`);
      await driver.untilNotified(driver.notify(learner.server, 2), driver.notify(leader.server, 1));
      await exchange(driver, await driver.accept(driver.open(learner.server, 2)), 2);
    },
  },
  {
    name: 'a stopped transport sends and reports nothing, and its peers get onClose',
    async check({ driver }, trial) {
      const { learner, leader } = await connectTwo(driver);
      driver.send(leader);
      driver.stop(learner.server);
      await driver.untilClosed(leader);
      driver.send(learner);
      driver.awaitRoom(learner);
      driver.notify(leader.server, 1);
      const late = driver.notify(learner.server, 2);
      await trial.settle();
      trial.check(!late.hasArrived, 'a notification that was sent after stop() arrived, server 1 → 2');
    },
  },
];

/** The tests of `transportSuite`, for use without a test runner. */
export const transportContract: readonly TransportClause[] = defineContract(
  (world: TransportSuiteWorld, trial) => ({ world, driver: new Driver(world, trial) }),
  clauses,
);
