/** The tests with large counts, sizes and numbers. */
import { EPOCH_MAX, makeZxid, type Zxid } from '@quorate/protocol/internal';
import { lastZxidOf, type Run } from '@quorate/zab/internal';
import { magnitude } from '../../world/random-streams.js';
import { overMagnitudes } from '../magnitudes.js';
import { randomBytes, randomPayloads } from '../random-bytes.js';
import { entriesOf } from './storage-model.js';
import { at, runOf, START, type StoreClause } from './tested-store.js';

const TXNS_MAX = 65_536;
const CALLS_MAX = 16_384;
const PIECES_MAX = 16_384;
const SNAPSHOTS_MAX = 16;
const SNAPSHOT_KIB_MAX = 4_096;

/** The epochs around which a zxid gains a digit, in base 10 or 16, or outgrows a common type. */
const EPOCHS = [1, 2, 3, 9, 10, 15, 16, 24, 255, 256, 32_768, 65_536, 1_000_000];

export const sizeClauses: readonly StoreClause[] = [
  {
    name: 'zxids and epochs of every size keep their value and their order',
    async check({ store }, trial) {
      const runs = EPOCHS.map((epoch) => runOf(makeZxid(epoch, 1), 1, 2));
      await store.appendAll(runs);
      await store.expectAfterRestart(runs);
      for (const counter of [8, 0x7fff_fffe, 0xffff_fff0]) {
        const zxid = (above: number): Zxid => makeZxid(EPOCH_MAX, counter + above);
        await store.installSnapshot({ zxid: zxid(0), pieces: [Uint8Array.of(0)] }, [runOf(zxid(1), 1, 2)]);
        await store.append(runOf(zxid(3), 3, 4, 5));
        await store.truncate(zxid(4));
        const snapshot = { zxid: zxid(2), pieces: [Uint8Array.of(2)] };
        await store.saveSnapshot(snapshot);
        await store.expectAfterRestart([runOf(zxid(3), 3, 4)], snapshot);
        await store.readLog(zxid(3));
      }
      await store.write('saveAcceptedEpoch', (storage, done) => storage.saveAcceptedEpoch(EPOCH_MAX, done));
      trial.equal((await store.restart()).acceptedEpoch, EPOCH_MAX, 'acceptedEpoch after a restart');
    },
  },
  {
    name: 'readLog does not return a long log at once',
    kind: 'expensive',
    async check({ store }, trial) {
      const payloads = Array.from({ length: 8 }, () => randomBytes(trial.random, 1_000));
      const runs = Array.from({ length: 150 }, (_, i) => ({ zxid: at(1 + i * payloads.length), payloads }));
      const count = runs.length * payloads.length;
      trial.allowFor(count);
      await store.appendAll(runs);
      const read = entriesOf((await store.readLog(START, 100)) ?? []);
      trial.check(read.length < count, `it returned all ${count} txns of 1000 bytes each, although bytesMax was 100`);
    },
  },
  {
    name: 'snapshots of every size survive a restart, and smaller ones replace them',
    kind: 'expensive',
    async check({ store }, trial) {
      let counter = 0;
      const save = async (pieces: readonly Uint8Array[]): Promise<void> => {
        const snapshot = { zxid: at(++counter), pieces };
        await store.append(runOf(snapshot.zxid, 1));
        await store.saveSnapshot(snapshot);
        await store.expectAfterRestart([], snapshot);
      };
      const install = async (pieces: readonly Uint8Array[]): Promise<void> => {
        const snapshot = { zxid: at(++counter), pieces };
        await store.installSnapshot(snapshot, []);
        await store.expectAfterRestart([], snapshot);
      };
      const writeBothWays = async (pieces: readonly Uint8Array[]): Promise<void> => {
        for (const write of [save, install]) for (const some of [pieces, [Uint8Array.of(counter)]]) await write(some);
      };
      trial.situation = 'with an empty snapshot';
      await writeBothWays([]);
      await overMagnitudes(trial, PIECES_MAX, 'pieces', (count) => writeBothWays(randomPayloads(trial.random, count)));
      await overMagnitudes(trial, SNAPSHOT_KIB_MAX, 'KiB in a piece', (kib) => writeBothWays([randomBytes(trial.random, kib * 1024)]));
    },
  },
  {
    name: 'the newest of many snapshots survives a restart',
    kind: 'expensive',
    async check({ store }, trial) {
      let counter = 0;
      const newest = () => ({ zxid: at(counter), pieces: [Uint8Array.of(counter)] });
      await overMagnitudes(trial, SNAPSHOTS_MAX, 'snapshots in a row', async (count) => {
        for (let i = 0; i < count; i++) {
          await store.append(runOf(at(++counter), 1));
          await store.saveSnapshot(newest());
        }
        await store.expectAfterRestart([], newest());
      });
    },
  },
  {
    name: 'runs of every length are appended, truncated and installed whole',
    kind: 'expensive',
    check: ({ store }, trial) =>
      overMagnitudes(trial, TXNS_MAX, 'txns in a run', async (count) => {
        const snapshot = { zxid: makeZxid(count, 1), pieces: [Uint8Array.of(1)] };
        const run = { zxid: makeZxid(count, 2), payloads: randomPayloads(trial.random, count) };
        await store.installSnapshot(snapshot, [run]);
        await store.expectAfterRestart([run], snapshot);
        await store.truncate(snapshot.zxid);
        const next = { ...run, zxid: makeZxid(count + 1, 1) };
        await store.append(next);
        await store.expectAfterRestart([next], snapshot);
        await store.readLog((lastZxidOf(next) - magnitude(trial.random, count - 1)) as Zxid, 100);
      }),
  },
  {
    name: 'logs of every length survive a restart, and a snapshot covers them',
    kind: 'expensive',
    async check({ store }, trial) {
      let snapshot = { zxid: at(1), pieces: [Uint8Array.of(1)] };
      await store.installSnapshot(snapshot, []);
      await overMagnitudes(trial, CALLS_MAX, 'appends', async (count) => {
        const first = snapshot.zxid + 1;
        const runs = randomPayloads(trial.random, count).map((payload, i): Run => ({ zxid: (first + i) as Zxid, payloads: [payload] }));
        await store.appendAll(runs);
        await store.expectAfterRestart(runs, snapshot);
        snapshot = { ...snapshot, zxid: (snapshot.zxid + count) as Zxid };
        await store.saveSnapshot(snapshot);
        await store.expectAfterRestart([], snapshot);
      });
    },
  },
];
