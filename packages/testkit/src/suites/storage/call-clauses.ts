/** The tests of what each call of a store does. */
import { oneIn, randomBelow } from '@quorate/ports/internal';
import { formatZxid, makeZxid, type Zxid } from '@quorate/protocol';
import { lastZxidOf, type Run } from '@quorate/zab/internal';
import { show } from '../../check/difference.js';
import { NO_EARLY_CALLBACK, STORAGE_RULES } from '../../monitors/rules.js';
import { randomBytes } from '../random-bytes.js';
import { StorageModel } from './storage-model.js';
import { at, type ReadResult, runOf, START, type StoreClause } from './tested-store.js';
import { judgeRecovery, timelineOf } from './timeline.js';

const ignore = (): void => {};

export const callClauses: readonly StoreClause[] = [
  {
    name: 'a new store is empty',
    async check({ initial: { acceptedEpoch, currentEpoch, snapshot, runs, mark } }, trial) {
      trial.equal({ acceptedEpoch, currentEpoch, snapshot, runs, mark }, { acceptedEpoch: 0, currentEpoch: 0, runs: [] }, 'recover');
    },
  },
  {
    name: STORAGE_RULES.inOrder,
    async check({ store }, trial) {
      const completed: string[] = [];
      await store.write('saveCurrentEpoch', (storage, done) => {
        storage.append(runOf(at(1), 1, 2), () => completed.push('first append'));
        storage.saveAcceptedEpoch(1, () => completed.push('saveAcceptedEpoch'));
        storage.append(runOf(at(3), 3), () => completed.push('second append'));
        storage.saveCurrentEpoch(1, done);
        if (completed.length > 0) throw trial.error({ rule: NO_EARLY_CALLBACK, detail: `${completed[0]} called back synchronously` });
      });
      trial.equal(completed, ['first append', 'saveAcceptedEpoch', 'second append'], 'the callbacks before that of the fourth call');
      await store.expectAfterRestart([runOf(at(1), 1, 2, 3)]);
    },
  },
  {
    name: 'both epochs survive a restart',
    async check({ store }, trial) {
      await store.write('saveAcceptedEpoch', (storage, done) => storage.saveAcceptedEpoch(70_001, done));
      await store.write('saveCurrentEpoch', (storage, done) => storage.saveCurrentEpoch(70_000, done));
      const { acceptedEpoch, currentEpoch } = await store.restart();
      trial.equal({ acceptedEpoch, currentEpoch }, { acceptedEpoch: 70_001, currentEpoch: 70_000 }, 'after a restart');
    },
  },
  {
    name: 'the mark survives a restart with all its fields, until it is removed',
    async check({ store }, trial) {
      for (const mark of [{ ensembleId: '', voters: [1, 2, 254], begins: at(3), isPending: true }, { ensembleId: 'tést' }, undefined]) {
        await store.write('saveMark', (storage, done) => storage.saveMark(mark, done));
        trial.equal((await store.restart()).mark, mark, 'the mark after a restart');
      }
    },
  },
  {
    name: 'the epochs and the mark outlast every change of the history',
    async check({ store }, trial) {
      const expected = { acceptedEpoch: 3, currentEpoch: 2, mark: { ensembleId: `it's "ours"`, voters: [1], begins: START } };
      store.storage.saveMark(expected.mark, ignore);
      store.storage.saveAcceptedEpoch(3, ignore);
      store.storage.saveCurrentEpoch(2, ignore);
      await store.append(runOf(at(1), 1));
      await store.truncate(START);
      await store.installSnapshot({ zxid: at(2), pieces: [Uint8Array.of(2)] }, [runOf(at(3), 3)]);
      await store.saveSnapshot({ zxid: at(3), pieces: [Uint8Array.of(3)] });
      const { acceptedEpoch, currentEpoch, mark } = await store.restart();
      trial.equal({ acceptedEpoch, currentEpoch, mark }, expected, 'after a restart');
    },
  },
  {
    name: 'a volatile append survives a restart',
    async check({ store }) {
      await store.write('append', (storage, done) => storage.append(runOf(at(1), 1), done, true));
      await store.expectAfterRestart([runOf(at(1), 1)]);
    },
  },
  {
    name: 'the store does not change what it has returned',
    async check({ store }) {
      await store.installSnapshot({ zxid: at(1), pieces: [Uint8Array.of(1), Uint8Array.of(2)] }, [runOf(at(2), 2, 3)]);
      await store.appendAll([runOf(at(4), 4, 5), runOf(at(6), 6)]);
      const read = await store.readLog(at(4));
      const copy = read?.map(({ zxid, payloads }) => ({ zxid, payloads: payloads.map((payload) => Uint8Array.from(payload)) }));
      await store.truncate(at(4));
      await store.append(runOf(at(5), 9, 9));
      await store.readLog(at(1));
      if (copy !== undefined) store.expectLog(read, copy, 'the result of an earlier readLog');
    },
  },
  {
    name: 'wantsSnapshot, if there is one, answers at once',
    async check({ store }, trial) {
      await store.append(runOf(at(1), 1));
      const answer = store.storage.wantsSnapshot?.(at(1));
      trial.check(typeof answer === 'boolean', `it returned ${show(answer)}, expected true or false`);
    },
  },
  {
    name: 'txns of every size survive a restart',
    kind: 'expensive',
    async check({ store }, { random }) {
      const run = { zxid: at(1), payloads: [0, 1, 4_097, 70_000, 1_100_000].map((length) => randomBytes(random, length)) };
      await store.append(run);
      await store.expectAfterRestart([run]);
      const [snapshot, above] = [
        { zxid: at(9), pieces: [Uint8Array.of(9)] },
        { ...run, zxid: at(10) },
      ];
      await store.installSnapshot(snapshot, [above]);
      await store.expectAfterRestart([above], snapshot);
      for (const index of above.payloads.keys()) await store.readLog(at(9 + index), 1);
    },
  },
  {
    name: 'truncate removes every txn above its zxid, even within a run',
    async check({ store }) {
      store.storage.append(runOf(at(1), 1, 2, 3), ignore);
      store.storage.append(runOf(at(4), 4), ignore);
      store.storage.truncate(at(2), ignore);
      await store.append(runOf(makeZxid(2, 1), 9));
      const expected = [runOf(at(1), 1, 2), runOf(makeZxid(2, 1), 9)];
      store.expectLog(await store.readLog(START), expected, `readLog after truncate(${formatZxid(at(2))}) and an append`);
      await store.expectAfterRestart(expected);
      await store.truncate(START);
      await store.expectAfterRestart([]);
    },
  },
  {
    name: 'installSnapshot replaces the whole history',
    async check({ store }, trial) {
      const snapshot = { zxid: at(8), pieces: [Uint8Array.of(1), Uint8Array.of(), Uint8Array.of(2, 3)] };
      store.storage.append(runOf(at(1), 1, 2, 3), ignore);
      await store.installSnapshot(snapshot, [runOf(at(9), 9)]);
      await store.append(runOf(at(10), 10));
      await store.expectAfterRestart([runOf(at(9), 9, 10)], snapshot);
      trial.equal(await store.readLog(at(3)), undefined, 'readLog below the snapshot');
    },
  },
  {
    name: 'equal pieces and equal txns are all kept',
    async check({ store }, { random }) {
      const twins = [1, 100, 5_000].map((length) => randomBytes(random, length)).flatMap((bytes) => [bytes, bytes]);
      const [installed, run] = [
        { zxid: at(1), pieces: twins },
        { zxid: at(2), payloads: twins },
      ];
      await store.installSnapshot(installed, []);
      await store.append(run);
      await store.expectAfterRestart([run], installed);
      const saved = { zxid: lastZxidOf(run), pieces: twins };
      await store.saveSnapshot(saved);
      await store.expectAfterRestart([], saved);
    },
  },
  {
    name: 'appends continue while a snapshot is saved',
    async check({ store }) {
      const snapshot = { zxid: at(2), pieces: [Uint8Array.of(1, 2)] };
      await store.append(runOf(at(1), 1, 2, 3));
      await store.write('saveSnapshot', (storage, done) => {
        storage.saveSnapshot(snapshot.zxid, snapshot.pieces, done);
        storage.append(runOf(at(4), 4), ignore);
      });
      await store.append(runOf(at(5), 5));
      await store.expectAfterRestart([runOf(at(3), 3, 4, 5)], snapshot);
    },
  },
  {
    name: 'installSnapshot supersedes a pending saveSnapshot',
    async check({ store }, trial) {
      const snapshot = { zxid: at(2), pieces: [Uint8Array.of(2)] };
      await store.append(runOf(at(1), 1, 2, 3));
      const saved: unknown[] = [];
      store.storage.saveSnapshot(at(3), [Uint8Array.of(1)], (error) => saved.push(error));
      await store.installSnapshot(snapshot, []);
      // A server begins no other snapshot until this one has called back.
      await trial.until(() => saved.length > 0, 'the callback of the superseded saveSnapshot');
      trial.equal(saved[0], undefined, 'the result of the superseded saveSnapshot');
      await store.expectAfterRestart([], snapshot);
    },
  },
  {
    name: 'readLog sees earlier calls but not later ones, and reads in parts',
    async check({ store }, trial) {
      const read = await trial.call<ReadResult>('readLog', (done) => {
        store.storage.append(runOf(at(1), 1, 2, 3, 4), ignore);
        store.storage.readLog(at(1), 1_000, done);
        store.storage.append(runOf(at(5), 5), ignore);
      });
      store.expectLog(read, [runOf(at(2), 2, 3, 4)], 'readLog between two appends');
      const parts: Run[] = [];
      for (let after = START; after < at(5) && parts.length < 5; after = lastZxidOf(parts.at(-1) as Run)) {
        const runs = await store.readLog(after, 2);
        trial.check(Array.isArray(runs) && runs.length > 0, `readLog(${formatZxid(after)}, 2) returned ${show(runs)}, expected a txn`);
        parts.push(...(runs as Run[]));
      }
      store.expectLog(parts, [runOf(at(1), 1, 2, 3, 4, 5)], 'the log, read in parts');
      trial.equal(await store.readLog(at(5)), [], 'readLog after the last txn');
      for (const zxid of [at(6), makeZxid(2, 1)]) trial.equal(await store.readLog(zxid), undefined, 'readLog after an unknown zxid');
    },
  },
  {
    name: 'readLog knows only the txns of the log and its base',
    async check({ store }, trial) {
      const expectUnknown = async (...zxids: Zxid[]): Promise<void> => {
        for (const zxid of zxids)
          trial.equal(await store.readLog(zxid), undefined, `readLog(${formatZxid(zxid)}), which is not in the log`);
      };
      const runs = [runOf(makeZxid(2, 1), 1, 2), runOf(makeZxid(4, 1), 3, 4)];
      const betweenEpochs = [at(9), makeZxid(2, 3), makeZxid(2, 1_000), makeZxid(3, 1), makeZxid(4, 0)];
      await expectUnknown(at(1));
      await store.append(runOf(makeZxid(2, 1), 1, 2, 3));
      await store.truncate(makeZxid(2, 2));
      await store.appendAll(runs.slice(1));
      await expectUnknown(...betweenEpochs);
      await store.installSnapshot({ zxid: at(8), pieces: [new Uint8Array(1_000)] }, runs);
      for (let life = 0; life < 2; life++) {
        await expectUnknown(START, at(7), ...betweenEpochs);
        for (const zxid of [at(8), makeZxid(2, 2)])
          trial.check((await store.readLog(zxid)) !== undefined, `readLog(${formatZxid(zxid)}) gave undefined, expected the next txn`);
        await store.restart();
      }
    },
  },
  {
    name: 'several reads may be pending at once',
    async check({ store }, trial) {
      await store.append(runOf(at(1), 1, 2, 3, 4));
      const results: ReadResult[] = [];
      for (const counter of [1, 2, 3]) store.storage.readLog(at(counter), 1_000, (result) => results.push(result));
      await trial.until(() => results.length >= 3, 'the callbacks of three reads');
      trial.check(results.every(Array.isArray), `the results are ${show(results)}`);
    },
  },
  {
    name: STORAGE_RULES.quietAfterClose,
    async check({ store }, trial) {
      const forbid = (method: string) => () => trial.report(() => ({ detail: `${method} called back` }));
      store.storage.append(runOf(at(1), 1), forbid('append'));
      store.storage.saveSnapshot(START, [], forbid('saveSnapshot'));
      store.storage.readLog(START, 10, forbid('readLog'));
      await store.restart();
      await trial.settle();
    },
  },
  {
    name: 'generated calls and restarts give the same results as on a list of txns',
    kind: 'generated',
    async check({ store }, trial) {
      const { random } = trial;
      const model = new StorageModel();
      for (let call = 1; call <= 40; call++) {
        const [name, act] = model.draw(random);
        await store.write(name, act);
        const after = model.drawPlace(random);
        const read = model.checkRead(after, await store.readLog(after, 1 + randomBelow(random, 100)));
        trial.check(read === 'right', `readLog(${formatZxid(after)}) after call ${call} (${name}): ${read}`);
        if (!oneIn(random, 8)) continue;
        const verdict = judgeRecovery(timelineOf([model.state], 0, false), await store.restart());
        if (typeof verdict === 'string') throw trial.error({ detail: `restart after call ${call} (${name}): ${verdict}` });
      }
    },
  },
];
