/** Each kind of order on real files, with a fault at each call of `node:fs`. */

import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { makeZxid } from '@quorate/protocol/internal';
import type { StoredImage } from '@quorate/zab';
import { beforeAll, describe, expect } from 'vitest';
import { test } from '../../../checks/harness/fixtures.ts';
import {
  APPENDS,
  afterFirstTxn,
  answer,
  loadStore,
  MIB,
  NOTES,
  newStorage,
  runOf,
  SEGMENT_BYTES,
  STORE,
  scenarioOf,
  segmentsIn,
  type Work,
  withDisk,
  zxidOf,
} from '../../../checks/harness/power/log-scenarios.ts';
import { type StoredState, storeIn } from '../../../checks/harness/power/stored-state.ts';
import { type Scenario, Trial, tryEveryFault, trySoundDisk } from '../../../checks/harness/power/trial.ts';
import { IS_POSIX } from '../../../checks/harness/system.ts';
import { MANIFEST_NAMES } from '../src/file-names.js';

const ORDERS = Object.entries<Scenario<StoredState>>({
  'an append': APPENDS,
  'a new store': scenarioOf(async (log) => {
    log.trial.beginFaults();
    await log.order({ isMarked: true }, (done) => log.storage.format({ ensembleId: 'shop', begins: makeZxid(0, 0) }, done));
  }),
  'an epoch after volatile appends': afterFirstTxn(async (log) => {
    for (const last of [2, 3]) await log.appendVolatile(last);
    await log.order({ acceptedEpoch: 2 }, (done) => log.storage.saveAcceptedEpoch(2, done));
  }),
  'the next segment': afterFirstTxn(async (log) => {
    for (const last of [2, 3]) await log.appendVolatile(last);
    await log.append(4, 2 * SEGMENT_BYTES);
  }),
  'a truncation': afterFirstTxn(async (log) => {
    await log.append(2);
    await log.order({ last: 1 }, (done) => log.storage.truncate(zxidOf(1), done));
  }),
  'a snapshot, with the log below it,': {
    ...afterFirstTxn(async (log) => {
      for (const last of [2, 3]) await log.appendVolatile(last);
      await log.snapshot(3);
    }),
    stateOf: (image) => {
      const { last } = storeIn(new Map([...image].filter(([path]) => !path.includes('snapshot'))), STORE);
      return { ...storeIn(image, STORE), last };
    },
  },
  "a leader's snapshot": afterFirstTxn((log) => log.install(5, [20])),
});

/** Leaves a store with two txns in a folder, and changes the bytes of its segment. */
async function leaveStore(folder: string, change: (segment: Buffer) => Buffer): Promise<void> {
  await withDisk(folder, async (disk) => {
    const storage = newStorage(disk);
    await answer<StoredImage>((done) => storage.recover(done));
    for (const last of [1, 2]) await answer((done) => storage.append(runOf(last), done));
    storage.close();
  });
  const path = segmentsIn(folder)[0] as string;
  writeFileSync(path, change(readFileSync(path)));
}

describe.runIf(IS_POSIX)('on real files,', { timeout: 180_000 }, () => {
  beforeAll(() => loadStore({ caller: 'loop', ownsLoop: true }));

  test.each(ORDERS)('%s is flushed before it counts', async (_, scenario) => {
    await tryEveryFault(scenario);
  });

  test('a start flushes what it has found', async ({ folder }) => {
    await leaveStore(folder, (segment) => segment.fill(0, 4096, 3 * 4096));
    const scenario = scenarioOf((log) => {
      log.trial.beginFaults();
      return log.start();
    });
    await tryEveryFault({ ...scenario, template: folder });
  });

  test('a mended log is flushed before it counts', async ({ folder }) => {
    await leaveStore(folder, (segment) => segment.fill(0, 3 * 4096, 3 * 4096 + 8));
    const scenario = scenarioOf(async (log) => {
      await log.start();
      log.trial.beginFaults();
      await log.order({ last: 2, isDamaged: false }, (done) => log.storage.mend([runOf(1), runOf(2)], done));
    });
    await tryEveryFault({ ...scenario, template: folder });
  });

  test('a store that has lost both manifests keeps its next epochs', async ({ folder }) => {
    await leaveStore(folder, (segment) => segment);
    for (const name of MANIFEST_NAMES) rmSync(join(folder, STORE, name));
    const accept = (acceptedEpoch: number) =>
      scenarioOf(async (log) => {
        await log.start();
        if (acceptedEpoch === 1) log.trial.beginFaults();
        await log.order({ acceptedEpoch }, (done) => log.storage.saveAcceptedEpoch(acceptedEpoch, done));
      });
    await tryEveryFault({ ...accept(1), restart: accept(2).run, template: folder });
  });

  test('megabytes are flushed to their last byte', async () => {
    const work: Work = async (log) => {
      await log.append(2, 2 * MIB + 1);
      await log.install(5, [MIB, 20]);
    };
    await Trial.run(afterFirstTxn(work));
    await Trial.run(afterFirstTxn((log) => log.snapshot(1, 4.5 * MIB)));
  });

  test('a failed flush within a large snapshot is not made up for by the last one', async () => {
    const faults = ['EIO' as const];
    const scenario = afterFirstTxn((log) => log.snapshot(1, 4.5 * MIB));
    await Trial.run(scenario, (_, { name, path }) => (name !== 'write' && path.includes('snapshot') ? faults.pop() : undefined));
  });

  test('old files go only once the manifest without them is flushed', async () => {
    const work: Work = async (log) => {
      for (const last of [2, 3, 4]) await log.append(last, SEGMENT_BYTES).then(() => log.snapshot(last));
      await log.append(5);
    };
    await trySoundDisk(afterFirstTxn(work));
  });

  test('a snapshot and an epoch that meet in the manifest both wait for its flush', async () => {
    const { run } = afterFirstTxn(async (log) => {
      let found: StoredState | undefined;
      log.storage.saveSnapshot(zxidOf(1), runOf(1).payloads, () => (found = storeIn(log.trial.flushed(), STORE)));
      for (let epoch = 1; found === undefined; epoch++)
        await log.order({ acceptedEpoch: epoch }, (done) => log.storage.saveAcceptedEpoch(epoch, done));
      expect(found).toMatchObject({ snapshot: 1 });
    });
    await trySoundDisk<StoredState>({ run, stateOf: (image) => ({ ...storeIn(image, STORE), snapshot: undefined }) });
  });

  test('an idle log notes each flush', async () => {
    await Trial.run(NOTES);
  });
});
