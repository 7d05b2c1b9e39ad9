/** The tests of backpressure. */
import { type Clock, realClock } from '@quorate/ports';
import { randomBytes } from '../random-bytes.js';
import type { Trial } from '../trial.js';
import { connectTwo, exchange, type TrafficClause, type TransportSuiteWorld } from './fixture.js';

const KIB = 1024;
const MIB = 1024 * KIB;
/** The limit that `Channel.awaitRoom` promises. */
const ROOM_BYTES = 192 * KIB;
const PIECE_BYTES = 64 * KIB;
const PIECES_PER_BURST = 8;
const BURSTS_MIN = 4;
const BUSY_MS = 24;

/** Returns the most bytes that may be in flight when `awaitRoom` calls back. */
function roomLimit({ bufferedBytesMax }: TransportSuiteWorld, trial: Trial): number {
  return ROOM_BYTES + (bufferedBytesMax ?? (trial.isVirtual ? 0 : 16 * MIB));
}

/** Delays the clock's next tasks as a busy process does, so that a fast medium falls behind too. */
function occupy(clock: Clock): void {
  const spin = (): void => {
    for (const endMs = realClock.now() + 1; realClock.now() < endMs;);
  };
  for (let ms = 0; ms < BUSY_MS; ms++) clock.defer(spin);
}

export const roomClauses: readonly TrafficClause[] = [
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
      for (const pieces of [0, 1, PIECES_PER_BURST]) {
        const calls = [0, 0, 0];
        for (let i = 0; i < pieces; i++) driver.send(learner, { type: 'REQUEST', payload: randomBytes(trial.random, PIECE_BYTES) });
        for (const index of calls.keys()) driver.awaitRoom(learner, () => calls.splice(index, 1, (calls[index] as number) + 1));
        const explain = () => ({ detail: `waiter ${calls.indexOf(0) + 1} of ${calls.length} has not been called, ${learner.route}` });
        await trial.until(() => !calls.includes(0), explain);
        await exchange(driver, { learner, leader }, 1);
        trial.equal(calls, [1, 1, 1], 'the calls of each waiter');
      }
    },
  },
  {
    name: 'each channel has its own room and its own waiters',
    async check({ driver }, trial) {
      const first = await connectTwo(driver);
      const second = await driver.accept(driver.open(await driver.start(3), 2));
      for (const { leader } of [first, second]) {
        driver.send(leader, driver.generate.message('SNAP'));
        for (let left = PIECES_PER_BURST; left > 0; left--)
          driver.send(leader, { type: 'PIECE', bytes: randomBytes(trial.random, PIECE_BYTES), last: left === 1 });
        driver.awaitRoom(leader);
      }
      driver.close(first.leader);
      await driver.untilDelivered(second.leader);
      await driver.untilRoom(second.leader);
    },
  },
  {
    name: 'a new channel has room, although its peer has restarted with data on the way',
    async check({ driver }) {
      const { learner, leader } = await connectTwo(driver);
      driver.stop(learner.server);
      driver.send(leader, driver.generate.message('SNAP'));
      for (let left = PIECES_PER_BURST; left > 0; left--)
        driver.send(leader, { type: 'PIECE', bytes: new Uint8Array(PIECE_BYTES), last: left === 1 });
      await driver.untilClosed(leader);
      const next = await driver.accept(driver.open(await driver.startAgain(1), 2));
      await driver.untilRoom(next.leader, next.learner);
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
    name: 'a close from inside the callback of awaitRoom cancels the other waiters',
    async check({ driver }) {
      const { learner, leader } = await connectTwo(driver);
      for (let i = 0; i < 2; i++) driver.awaitRoom(leader, () => driver.close(leader));
      await driver.untilClosed(learner);
    },
  },
];
