/** The commands and small files around a store report only what survives a loss of power. */
import { mkdirSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { InstanceFiles, identityIn, recoverFile, restoreDirectory } from '@quorate/embedded/internal';
import { realClock } from '@quorate/ports';
import { OpCode, type Zxid } from '@quorate/protocol/internal';
import {
  apacheSnapshot,
  backupBytesOf,
  completed,
  databaseOf,
  ensureFormatted,
  exportApache,
  formatStore,
  importApache,
  LOCK_TRUST_MS,
  LOG_FILE_HEADER,
  LockedDirectory,
  readBackup,
  recovered,
  saveBackup,
  silent,
  TAKEN,
  withStore,
} from '@quorate/system/internal';
import { beforeAll, describe, onTestFinished, vi } from 'vitest';
import { test } from '../../../checks/harness/fixtures.ts';
import { allowThreads } from '../../../checks/harness/power/file-calls.ts';
import type { Image } from '../../../checks/harness/power/page-cache.ts';
import { storeIn } from '../../../checks/harness/power/stored-state.ts';
import { type Scenario, type Trial, tryEveryFault } from '../../../checks/harness/power/trial.ts';
import { IS_POSIX } from '../../../checks/harness/system.ts';
import { catchWarnings } from '../../../checks/harness/warnings.ts';

/** A tree with one txn, which names three voters. */
const database = databaseOf({ snapshot: undefined, runs: [] });
const members = Buffer.from([1, 2, 3].map((sid) => `server.${sid}=old${sid}:2888:3888:participant\n`).join(''));
database.apply(
  { clientId: 0n, cxid: 0, zxid: 1 as Zxid, time: 0, type: OpCode.setData },
  { type: OpCode.setData, path: '/zookeeper/config', data: members, version: 1 },
  () => {},
  true,
);
const BACKUP = Buffer.from(backupBytesOf({ zxid: database.lastZxid, pieces: [...database.snapshot()] }));

const DATA = 'new/data';
const LONG = { timeout: 180_000 };

// The pool is the quickest here. packages/system/test/flushed-log.test.ts tries the threads.
beforeAll(() => {
  allowThreads(false);
  return catchWarnings('Quorate has no thread for its disk').stop;
});

/** Describes a store. Without its mark, it belongs to no ensemble. */
function describeStore(image: Image, directory: string): string {
  const { isDamaged, isMarked, last } = storeIn(image, directory);
  const voters = image.get(`${directory}/former-voters`)?.toString().trim();
  if (isDamaged) return 'damaged';
  return isMarked ? `${last} txns${voters === undefined ? '' : ` of ${voters}`}` : 'unmarked';
}

/** Returns the `run` of a command that passes through these states. */
function command<State>(states: readonly Partial<State>[], work: (dataDir: string) => Promise<unknown>): Scenario<State>['run'] {
  return (trial) => {
    trial.beginFaults();
    return trial.change(states, () => work(join(trial.folder, DATA)));
  };
}

/** Leaves out the faults of the files of a store, which the tests of the log try. */
const isOwn = (path: string): boolean => !/(?:manifest|segment|snapshot)-\w+$/.test(path);

function put(folder: string, files: Readonly<Record<string, string | Uint8Array>>): void {
  mkdirSync(folder, { recursive: true });
  for (const [name, data] of Object.entries(files)) writeFileSync(join(folder, name), data);
}

describe.runIf(IS_POSIX)('a server', LONG, () => {
  const stateOf = (image: Image) => ({ store: describeStore(image, DATA) });

  test('is formatted', async () => {
    const format = (dataDir: string) => ensureFormatted(dataDir, 'shop');
    const restart = (trial: Trial<{ store: string }>) => trial.change([{}], () => format(join(trial.folder, DATA)));
    await tryEveryFault({ stateOf, run: command([{ store: '0 txns' }], format), restart }, isOwn);
  });

  test('gets a backup', async () => {
    await tryEveryFault(
      { stateOf, run: command([{ store: '1 txns of 1 2 3' }], (dataDir) => formatStore(dataDir, 'shop', BACKUP)) },
      isOwn,
    );
  });

  test('forgets the voters of a restore that was given up', async ({ folder: template }) => {
    put(join(template, DATA), { 'former-voters': '1 2 3\n' });
    await tryEveryFault({ template, stateOf, run: command([{ store: '0 txns' }], (dataDir) => formatStore(dataDir, 'shop')) });
  });

  test("imports Apache's files", async ({ folder: directory }) => {
    put(join(directory, 'version-2'), { 'snapshot.1': Buffer.concat([...apacheSnapshot(database, () => {})]), 'log.1': LOG_FILE_HEADER });
    const run = command([{ store: '1 txns of 1 2 3' }], async (dataDir) => {
      put(dataDir, {});
      await importApache({ directory, dataDir, ensembleId: 'shop' });
    });
    await tryEveryFault({ stateOf, run }, isOwn);
  });

  test('is exported', async ({ folder: dataDir }) => {
    await formatStore(dataDir, 'shop', BACKUP);
    const run = async (trial: Trial<null>): Promise<void> => {
      trial.beginFaults();
      await exportApache({ dataDir, directory: join(trial.folder, DATA) });
      trial.relyOnAll();
    };
    await tryEveryFault({ stateOf: () => null, run });
  });

  test.for(['no', 'an older'])('saves a backup over %s file', async (kind, { folder: template }) => {
    put(join(template, DATA), kind === 'no' ? {} : { backup: 'older' });
    await tryEveryFault({
      template,
      stateOf: (image) => ({ file: image.get(`${DATA}/backup`)?.toString('hex') }),
      run: command<{ file: string | undefined }>([{ file: BACKUP.toString('hex') }], (dataDir) =>
        saveBackup(join(dataDir, 'backup'), [BACKUP], undefined),
      ),
    });
  });

  test('shuts out a silent holder', async ({ folder: template }) => {
    const setTimer = realClock.setTimer.bind(realClock);
    const spy = vi.spyOn(realClock, 'setTimer').mockImplementation((ms, ...rest) => setTimer(ms === 2 * LOCK_TRUST_MS ? 0 : ms, ...rest));
    onTestFinished(() => spy.mockRestore());
    const files = { 'manifest-a': 'a', 'manifest-b': 'b', 'segment-0000000001': 'c' };
    put(template, { ...files, [TAKEN]: '' });
    const lock = (folder: string) => LockedDirectory.open(folder).then((locked) => locked.release());
    await tryEveryFault<Record<string, unknown>>({
      template,
      stateOf: (image) => Object.fromEntries(Object.keys(files).map((name) => [name, image.get(name)?.toString()])),
      run: (trial) => {
        trial.beginFaults();
        return lock(trial.folder);
      },
      restart: async (trial) => {
        await lock(trial.folder);
        for (const name of Object.keys(files))
          await trial.change([{ [name]: 'x' }], async () =>
            writeFileSync(join(trial.folder, name), Buffer.from('x'), { flag: 'r+', flush: true }),
          );
      },
    });
  });
});

describe.runIf(IS_POSIX)('the directory of file:', LONG, () => {
  function stateOf(image: Image) {
    const hasOriginal = storeIn(image, `${DATA}/damaged-store-1`).last === 1;
    const absence = hasOriginal && image.has(`${DATA}/recovering-store/`) ? 'interrupted' : 'none';
    return { store: image.has(`${DATA}/store/`) ? describeStore(image, `${DATA}/store`) : absence, hasOriginal };
  }
  type State = ReturnType<typeof stateOf>;
  const RECOVERY = [{ store: 'interrupted', hasOriginal: true }, { store: '1 txns' }];
  const recover = (directory: string) => recoverFile(directory, () => {});

  async function leaveUnmarked(store: string): Promise<void> {
    await formatStore(store, 'file', BACKUP);
    await withStore(store, (storage) => recovered(storage).then(() => completed((done) => storage.saveMark(undefined, done))));
  }

  test('is restored', async () => {
    const run = command<State>([{ store: '1 txns' }], (directory) => restoreDirectory(readBackup(BACKUP), directory, undefined));
    await tryEveryFault({ stateOf, run }, isOwn);
  });

  test('is recovered', async ({ folder: template }) => {
    await leaveUnmarked(join(template, DATA, 'store'));
    await tryEveryFault({ template, stateOf, run: command<State>(RECOVERY, recover) }, (path) => path === DATA);
  });

  test('resumes a recovery', async ({ folder: template }) => {
    await leaveUnmarked(join(template, DATA, 'damaged-store-1'));
    put(join(template, DATA, 'recovering-store'), {});
    const run = command<State>([{ store: 'unmarked', hasOriginal: false }, ...RECOVERY], recover);
    await tryEveryFault({ template, stateOf, run }, (path) => path === DATA);
  });

  test('serves a store that a killed command has just renamed', async ({ folder: template }) => {
    const { startFileServer } = await import('@quorate/embedded/internal');
    await formatStore(join(template, DATA, 'restoring-store'), 'file', BACKUP);
    const run = command<{ hasStore: boolean }>([{ hasStore: true }], async (directory) => {
      renameSync(join(directory, 'restoring-store'), join(directory, 'store'));
      await (await startFileServer(directory, silent, new AbortController().signal)).close();
    });
    await tryEveryFault({ template, stateOf: (image) => ({ hasStore: image.has(`${DATA}/store/`) }), run }, (path) => path === DATA);
  });
});

describe.runIf(IS_POSIX)('an instance', LONG, () => {
  const TERMS = [{ epoch: 1, base: 0, wallMs: 5, nonce: 7, isWarm: false }];

  function describeIdentity({ isFounded, terms, backup }: InstanceFiles['identity']): string {
    return `${isFounded ? 'founded' : 'new'}${terms?.length ? ', terms' : ''}${backup ? ', backup' : ''}`;
  }

  function stateOf(image: Image) {
    const files = [...image].filter(([path]) => path.startsWith(`${DATA}/instance.`));
    const identity = identityIn(new Map(files.map(([path, bytes]) => [path.slice(DATA.length + 1), bytes.toString()])));
    const absence = image.has(`${DATA}/instance.json`) ? 'damaged' : 'none';
    return {
      identity: identity === undefined ? absence : describeIdentity(identity),
      hasBackup: image.get(`${DATA}/backup`)?.equals(BACKUP) === true,
      store: describeStore(image, `${DATA}/store`),
      hasOutdated: image.has(`${DATA}/outdated-store-1/`),
    };
  }
  type State = ReturnType<typeof stateOf>;

  async function withFiles(folder: string, work: (files: InstanceFiles) => Promise<unknown>): Promise<void> {
    const files = await InstanceFiles.open({ dataDir: join(folder, DATA), name: 'shop' });
    await work(files).finally(() => files.close());
  }

  test('saves its identity', async () => {
    await tryEveryFault<State>({
      stateOf,
      run: (trial) => {
        trial.beginFaults();
        const state = trial.allow({ identity: 'new' });
        return withFiles(trial.folder, async (files) => {
          trial.relyOn(state);
          const first = files.identity;
          for (const next of [{ ...first, terms: TERMS }, { ...first, isFounded: true }, first])
            await trial.change([{ identity: describeIdentity(next) }], () => files.saveIdentity(next));
        });
      },
      restart: (trial) =>
        withFiles(trial.folder, async ({ identity }) => trial.relyOn({ ...trial.allow(), identity: describeIdentity(identity) })),
    });
  });

  const STORED = '1 txns of 1 2 3';
  const keepBackup = (files: InstanceFiles) => files.saveBackup([BACKUP.subarray(0, 9), BACKUP.subarray(9)], 'shop');
  const keepStore = (files: InstanceFiles) => formatStore(files.storeDir, 'shop', BACKUP);
  type Step = (files: InstanceFiles) => Promise<unknown>;

  test.for<[string, Step, Step, Partial<State>[]]>([
    ['keeps a backup', async () => {}, keepBackup, [{ hasBackup: true }, { identity: 'new, backup' }]],
    ['replaces its backup', keepBackup, keepBackup, []],
    ['restores its backup', keepBackup, (files) => files.restoreStore(), [{ store: STORED }]],
    ['deletes its backup', keepBackup, (files) => files.deleteBackup(), [{ hasBackup: false }]],
    ['detaches its store', keepStore, (files) => files.detachStore(), [{ store: 'unmarked' }, { store: STORED }]],
    ['sets its store aside', keepStore, (files) => files.setStoreAside('1'), [{ store: 'unmarked', hasOutdated: true }]],
    ['deletes its store', keepStore, (files) => files.deleteStore(), [{ store: 'unmarked' }]],
  ])('%s', async ([, prepare, work, states], { folder: template }) => {
    await withFiles(template, prepare);
    const run = (trial: Trial<State>) => withFiles(trial.folder, (files) => command(states, () => work(files))(trial));
    await tryEveryFault({ template, stateOf, run }, (path) => !path.startsWith(`${DATA}/store`));
  });
});
