/** A server relies on `readLog` for delivered txns only if no code of a user can make it fail. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { LogStorage } from '@quorate/log';
import { type Disk, MemoryDisk, VirtualClock } from '@quorate/ports';
import { CheckedStorage, MemoryNetwork, MemoryStorage, Replica, StallableStorage, type Storage } from '@quorate/zab/internal';
import { expect, onTestFinished, test } from 'vitest';
import { meteredStorage } from '../src/server/store/metered-storage.js';
import { FileDisk } from '../src/store/file-disk.js';
import { meteredDisk } from '../src/store/metered-disk.js';

const clock = new VirtualClock();
const memory = (): MemoryStorage => new MemoryStorage({ clock });
const logOn = (disk: Disk): LogStorage => new LogStorage({ disk, clock });
const ignore = (): void => {};

function fileDisk(): FileDisk {
  const directory = mkdtempSync(join(tmpdir(), 'quorate-own-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  return FileDisk.open(directory);
}

function proxyOf<T extends object>(target: T): T {
  const bound = (value: unknown): unknown => (typeof value === 'function' ? value.bind(target) : value);
  return new Proxy(target, { get: (_, name) => bound(Reflect.get(target, name)) });
}

function copyOf(store: Storage): Storage {
  const names = Object.getOwnPropertyNames(Object.getPrototypeOf(store));
  return { ...store, ...Object.fromEntries(names.map((name) => [name, Reflect.get(proxyOf(store), name)])) };
}

const withReplacedRead = (store: Storage): Storage => Object.assign(store, { readLog: store.readLog.bind(store) });

const IN_MEMORY: Record<string, () => Storage> = {
  'a subclass': () => new (class extends MemoryStorage {})({ clock }),
  'a replaced readLog': () => withReplacedRead(memory()),
  'a proxy': () => proxyOf(memory()),
  'a copy of all methods': () => copyOf(memory()),
};

/** Returns what a lone server does with 20 MiB of writes. */
function inputsWith(storage: Storage): string[] {
  const inputs = new Set<string>();
  const replica = new Replica({
    sid: 1,
    clock,
    config: { version: 0, voters: [1] },
    founding: { id: 'test' },
    transport: new MemoryNetwork({ clock }).transport(1),
    storage,
    application: { deliver() {}, snapshot: () => [], restore() {}, onStatus() {} },
    onInput: ({ type }) => inputs.add(type),
  });
  replica.start();
  clock.advance(5_000);
  for (let count = 0; count < 40; count++) {
    expect(replica.propose(new Uint8Array(2 ** 19))).toBeDefined();
    clock.advance(1);
  }
  replica.stop();
  return ['logGrown', 'snapshotSaved'].filter((type) => inputs.has(type));
}

test('with MemoryStorage, a server trims its log and saves a snapshot early', () => {
  expect(inputsWith(memory())).toEqual(['logGrown', 'snapshotSaved']);
});

test.each(Object.entries(IN_MEMORY))('with %s of MemoryStorage, a server keeps its txns', (_, create) => {
  expect(inputsWith(create())).toEqual([]);
  expect(inputsWith(new StallableStorage(create(), clock))).toEqual([]);
});

test.each<[string, () => Storage, string | undefined]>([
  ['files', () => logOn(fileDisk()), 'DISK'],
  ['metered files', () => logOn(meteredDisk(fileDisk(), {})), 'DISK'],
  ['a subclass', () => new (class extends LogStorage {})({ disk: fileDisk(), clock }), undefined],
  ['a replaced readLog', () => withReplacedRead(logOn(fileDisk())), undefined],
  ['a proxy', () => proxyOf(logOn(fileDisk())), undefined],
  ['a proxy of the disk', () => logOn(proxyOf(fileDisk())), undefined],
  ['a disk whose open is replaced', () => logOn(Object.assign(fileDisk(), { open: ignore })), undefined],
  ['a disk whose faults a test chooses', () => logOn(new MemoryDisk({ clock })), undefined],
])('LogStorage with %s is told apart behind the wrappers of a server', (_, create, place) => {
  const wrapped = meteredStorage(new CheckedStorage(create()), clock, { onRecovered: ignore, onSaved: ignore, onInstalled: ignore });
  expect(wrapped.placeOfOwnLog?.()).toBe(place);
});
