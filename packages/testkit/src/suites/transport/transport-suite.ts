/** The contract of `Transport`, as tests. The clauses cause traffic, and `Monitor` checks it. */
import { oneIn } from '@quorate/ports';
import { makeZxid } from '@quorate/protocol';
import type { Sid, Transport } from '@quorate/zab';
import { between, pick, shuffled } from '../../world/random-streams.js';
import { randomBytes } from '../random-bytes.js';
import { type Clause, type ContractClause, defineContract, registerSuite, type SuiteOptions } from '../suite.js';
import type { ContractWorld, SuiteWorld } from '../trial.js';
import { LEADER_TYPES, LEARNER_TYPES, type OpeningType } from './message-generator.js';
import { type Link, Monitor, type Server } from './monitor.js';

/** A healthy network for servers 1, 2 and 3. A server runs only if a test starts it. */
export interface TransportSuiteWorld extends SuiteWorld {
  /** Creates a server's transport without starting it. It is called again for a restart. */
  transport(sid: Sid): Transport | Promise<Transport>;
  /**
   * The bytes that may be in flight without the transport's knowledge, such as in the kernel's
   * socket buffers. If absent, 0 in virtual time and 16 MiB in real time.
   */
  readonly bufferedBytesMax?: number;
  /** The length of the idle period. If absent, ten minutes of virtual or 300 ms of real time. */
  readonly idleMs?: number;
  /** True to test `Notification.configs`, which only reconfiguration needs; false if absent. */
  readonly reconfigures?: boolean;
}

/** A network that does its own waiting and cleaning up. */
export interface TransportWorld extends ContractWorld, Pick<TransportSuiteWorld, 'transport'> {}

export type TransportSuiteOptions = SuiteOptions<TransportSuiteWorld>;

export type TransportClause = ContractClause<TransportSuiteWorld>;

/** Registers the tests that every `Transport` must pass: docs/testing/your-own-transport.md. */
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

/** Starts servers 1 and 2, and opens a channel from 1 to 2. */
async function connectTwo(monitor: Monitor, type?: OpeningType): Promise<Link> {
  const one = await monitor.start(1);
  await monitor.start(2);
  return monitor.accept(monitor.open(one, 2, type));
}

/** Starts three servers, and returns the six routes between them. */
async function startThree(monitor: Monitor): Promise<[from: Server, to: Sid][]> {
  const servers = [await monitor.start(1), await monitor.start(2), await monitor.start(3)];
  return servers.flatMap((from) => servers.filter((to) => to !== from).map((to): [Server, Sid] => [from, to.sid]));
}

/** Sends messages in both directions, and waits for them. */
function exchange(monitor: Monitor, { learner, leader }: Link, count: number): Promise<void> {
  for (let i = 0; i < count; i++) for (const end of [learner, leader]) monitor.send(end);
  return monitor.untilDelivered(learner, leader);
}

const clauses: readonly Clause<{ monitor: Monitor; world: TransportSuiteWorld }>[] = [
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
      const links: Link[] = [];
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
      const { bufferedBytesMax = trial.isVirtual ? 0 : 16 * MIB } = world;
      const limit = ROOM_BYTES + bufferedBytesMax;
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
        `it called back with ${peak / KIB} KiB in flight (bufferedBytesMax is ${bufferedBytesMax}), ${leader.route}`,
      );
      sendPiece(true);
      await monitor.untilDelivered(leader);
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
  (world: TransportSuiteWorld, trial) => ({ world, monitor: new Monitor((sid) => world.transport(sid), trial, world.reconfigures) }),
  clauses,
);
