/** The folder in which a store's history is kept while the store takes another. */
import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { realClock } from '@quorate/ports';
import { makeZxid } from '@quorate/protocol';
import { expect, onTestFinished, test, vi } from 'vitest';
import { DamageLog } from '../src/logging/damage-log.js';
import { openDirectoryStore } from '../src/store/directory-store.js';
import { DiskCalls } from '../src/store/disk-calls.js';
import { readStore } from '../src/store/read-store.js';
import { completed, recovered } from '../src/store/store-calls.js';
import { system } from '../src/system.js';

const log = { info() {}, warn() {}, error() {} };

function newDirectory(): string {
  const directory = fs.mkdtempSync(join(tmpdir(), 'quorate-kept-'));
  onTestFinished(() => fs.rmSync(directory, { recursive: true }));
  return directory;
}

async function open(dataDir = newDirectory()) {
  const { storage, lastCopy, released } = openDirectoryStore({ sid: 1, dataDir }, log, { damageLog: new DamageLog({}, log) });
  const close = () => {
    storage.close();
    return released;
  };
  onTestFinished(close);
  await recovered(storage);
  return {
    dataDir,
    storage,
    lastCopy,
    close,
    append: (counter: number, text: string) =>
      completed((done) => storage.append({ zxid: makeZxid(1, counter), payloads: [Buffer.from(text)] }, done)),
    snapshot: (counter: number, text: string) => completed((done) => storage.saveSnapshot(makeZxid(1, counter), [Buffer.from(text)], done)),
    folders: () => fs.readdirSync(dataDir).filter((name) => name.startsWith('lost-writes-')),
  };
}

async function textsIn(folder: string): Promise<string[]> {
  const { image, damage, spared } = await readStore(folder);
  const parts = [...(image.snapshot?.pieces ?? []), ...image.runs.flatMap(({ payloads }) => payloads)];
  return [...parts.map((part) => Buffer.from(part).toString()), ...(damage === undefined && spared.length === 0 ? [] : ['damage'])];
}

/** Lets these calls of the file system fail. */
function failing(code: string, ...names: string[]) {
  const { promise } = DiskCalls.prototype;
  const spy = vi.spyOn(DiskCalls.prototype, 'promise').mockImplementation(function (this: DiskCalls, name, ...rest) {
    return names.includes(name) ? Promise.reject(Object.assign(new Error(code), { code })) : promise.call(this, name, ...rest);
  });
  onTestFinished(() => spy.mockRestore());
  return spy;
}

test.each([true, false])('nothing that the store does later changes the folder, with links: %s', async (hasLinks) => {
  const store = await open();
  await store.append(1, 'one');
  if (!hasLinks) failing('EPERM', 'link');
  const pending = store.append(2, 'two');
  const folder = await store.lastCopy.keep();
  await pending;
  const links = fs.readdirSync(folder).map((name) => [name.slice(0, 7), fs.statSync(join(folder, name)).nlink]);
  expect(links.sort()).toEqual([
    ['manifes', 1],
    ['manifes', 1],
    ['segment', hasLinks ? 2 : 1],
  ]);
  if (system().hasModes) for (const name of ['.', ...fs.readdirSync(folder)]) expect(fs.statSync(join(folder, name)).mode & 0o007).toBe(0);

  await store.append(3, 'three');
  await completed((done) => store.storage.truncate(makeZxid(1, 1), done));
  await store.append(2, 'other');
  await completed((done) => store.storage.installSnapshot({ zxid: makeZxid(2, 1), pieces: [Buffer.from('new')] }, [], done));
  await store.close();
  expect([await textsIn(folder), await textsIn(store.dataDir)]).toEqual([['one', 'two'], ['new']]);
});

test('the folder gets its name when all of it is flushed, and counts when that name is flushed', async () => {
  const store = await open();
  await store.append(1, 'one');
  const { calls } = failing('').mock;
  await store.lastCopy.keep();
  let opened = '';
  const steps = calls.flatMap(([name, [path]]) => {
    if (name === 'open') opened = path === store.dataDir ? 'parent' : basename(String(path)).slice(0, 4);
    return name === 'fsync' ? opened : name === 'rename' ? name : [];
  });
  expect(steps).toEqual(['segm', 'mani', 'mani', 'lost', 'rename', 'parent']);
});

test('the folder has only the newest snapshot, and the log after it', async () => {
  let store = await open();
  for (const counter of [1, 2]) {
    await store.append(counter, `txn ${counter}`);
    await store.snapshot(counter, `state ${counter}`);
    await store.close();
    store = await open(store.dataDir);
  }
  await store.append(3, 'txn 3');
  const folder = await store.lastCopy.keep();
  expect([await textsIn(folder), fs.readdirSync(folder).length]).toEqual([['state 2', 'txn 3'], 4]);
});

test('one history is kept once, and another with its last zxid is kept too', async () => {
  const first = await open();
  await first.append(1, 'one');
  await first.append(2, 'two');
  const folder = await first.lastCopy.keep();
  await first.snapshot(2, 'state');
  await first.close();
  const store = await open(first.dataDir);
  expect([await store.lastCopy.keep(), store.folders()]).toEqual([folder, [basename(folder)]]);

  await completed((done) => store.storage.truncate(makeZxid(1, 1), done));
  await store.append(2, 'other');
  expect([await textsIn(await store.lastCopy.keep()), await textsIn(folder)]).toEqual([
    ['one', 'other'],
    ['one', 'two'],
  ]);
});

test('what a crash has left does not count, and is removed, but a backup of 0.10.0 stays', async () => {
  const store = await open();
  await store.append(1, 'one');
  fs.writeFileSync(join(store.dataDir, 'lost-writes-0x100000001.backup'), '');
  const crash = failing('EIO', 'write', 'rm');
  await expect(store.lastCopy.keep()).rejects.toThrow('EIO');
  crash.mockRestore();
  const folder = await store.lastCopy.keep();
  expect([await textsIn(folder), store.folders().sort()]).toEqual([['one'], [basename(folder), 'lost-writes-0x100000001.backup']]);
});

test('a try that fails leaves nothing, and the next comes after five seconds', async () => {
  const store = await open();
  await store.append(1, 'one');
  const now = vi.spyOn(realClock, 'now').mockReturnValue(0);
  onTestFinished(() => now.mockRestore());
  const saveAt = (ms: number) => {
    now.mockReturnValue(ms);
    return new Promise((done) => store.lastCopy.saveLostTxns({ lastZxid: makeZxid(1, 1) }, done));
  };
  const full = failing('ENOSPC', 'link', 'copyFile');
  expect([await saveAt(0), store.folders()]).toEqual([false, []]);
  full.mockRestore();
  expect([await saveAt(4_999), await saveAt(5_000), store.lastCopy.count]).toEqual([false, true, 1]);
});

test.each([true, false])('a missing file is left out only if the store is known to be damaged: %s', async (isKnown) => {
  let store = await open();
  for (const counter of [1, 2]) {
    await store.append(counter, `txn ${counter}`);
    await store.close();
    store = await open(store.dataDir);
  }
  if (isKnown) await store.close();
  const paths = fs.readdirSync(store.dataDir).map((name) => join(store.dataDir, name));
  fs.rmSync(paths.find((path) => path.includes('segment-') && fs.readFileSync(path).includes('txn 2')) as string);
  if (isKnown) expect(await textsIn(await (await open(store.dataDir)).lastCopy.keep())).toEqual(['txn 1', 'damage']);
  else await expect(store.lastCopy.keep()).rejects.toThrow('ENOENT');
});
