/** The tests with large messages, and with many messages or channels. */
import { makeZxid } from '@quorate/protocol';
import { overMagnitudes } from '../magnitudes.js';
import { randomBytes, randomPayloads } from '../random-bytes.js';
import { connectTwo, exchange, type TrafficClause } from './fixture.js';

const KIB = 1024;
/** The largest payload that is sent if a transport declares no limit, and if it declares one. */
const UNDECLARED_BYTES_MAX = 4 * KIB * KIB;
const DECLARED_BYTES_MAX = 16 * KIB * KIB;
/** The sizes at which a length needs another byte, or a message another chunk. */
const BOUNDARIES = [128, 256, KIB, 4 * KIB, 16 * KIB, 64 * KIB];
/** The most bytes that an encoding is expected to add to a payload. */
const HEADER_BYTES_MAX = 80;

export const volumeClauses: readonly TrafficClause[] = [
  {
    name: 'messages of every size arrive whole',
    kind: 'expensive',
    async check({ driver }, trial) {
      const { learner, leader } = await connectTwo(driver);
      const largest = Math.min(learner.server.transport.payloadBytesMax ?? UNDECLARED_BYTES_MAX, DECLARED_BYTES_MAX);
      const bytes = (length: number): Uint8Array => randomBytes(trial.random, Math.min(length, largest));
      for (const boundary of BOUNDARIES) {
        for (let length = boundary - HEADER_BYTES_MAX; length <= boundary; length++) {
          driver.send(learner, { type: 'REQUEST', payload: bytes(length) });
          if (length % 16 === 0) await driver.untilDelivered(learner);
        }
      }
      trial.allowFor(largest / (128 * KIB));
      driver.send(learner, { type: 'REQUEST', payload: bytes(largest) });
      // A transport may split a run above 1 MiB into several, so this one stays below that.
      driver.send(leader, { type: 'PROPOSAL', run: { zxid: makeZxid(8, 1), payloads: [0, 1, 70_000, 900_000].map(bytes) } });
      await exchange(driver, { learner, leader }, 1);
      await driver.untilRoom(learner, leader);
    },
  },
  {
    name: 'runs of every length arrive whole',
    kind: 'expensive',
    async check({ driver }, trial) {
      const { leader } = await connectTwo(driver);
      await overMagnitudes(trial, 65_536, 'txns in a run', (count) => {
        driver.send(leader, { type: 'PROPOSAL', run: { zxid: makeZxid(count, 1), payloads: randomPayloads(trial.random, count) } });
        return driver.untilDelivered(leader);
      });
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
    name: 'a burst of any length arrives whole, or closes its channel',
    kind: 'expensive',
    async check({ driver }, trial) {
      const { learner, leader } = await connectTwo(driver);
      learner.mayClose = leader.mayClose = true;
      await overMagnitudes(trial, 16_384, 'messages in a burst', (count) => {
        for (let i = 0; i < count; i++) driver.send(leader);
        return driver.untilDelivered(leader);
      });
    },
  },
  {
    name: 'notifications still arrive after many others',
    kind: 'expensive',
    async check({ driver }, trial) {
      const one = await driver.start(1);
      await driver.start(2);
      await overMagnitudes(trial, 256, 'notifications in a row', async (count) => {
        for (let i = 0; i < count; i++) await driver.untilNotified(driver.notify(one, 2));
      });
    },
  },
  {
    name: 'a channel outlasts many others',
    kind: 'expensive',
    async check({ driver }, trial) {
      const first = await connectTwo(driver);
      await overMagnitudes(trial, 256, 'channels in a row', async (count) => {
        for (let i = 0; i < count; i++) {
          const { learner, leader } = await driver.accept(driver.open(first.learner.server, 2));
          driver.close(learner);
          await exchange(driver, first, 1);
          await driver.untilClosed(leader);
        }
      });
    },
  },
];
