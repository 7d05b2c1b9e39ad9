/** A store in one append-only file, with at most one bug that shows only after a crash. */
import { deserialize, serialize } from 'node:v8';
import type { Clock, Disk, DiskFile } from '@quorate/ports';
import { crc32 } from '@quorate/protocol/internal';
import { storageSuite } from '@quorate/testkit';
import type { Completion, Run, Snapshot, Storage } from '@quorate/zab';
import type { Suite } from '../../../../checks/harness/run-suite.ts';
import { rowsOf, type Tables } from './table-store.js';

type Bug =
  'appends behind the tail' | 'appends behind a short tail' | 'leaves the tail' | 'trusts the directory' | 'leaves the staging file';

type Entry = { readonly append: Run } | { readonly truncate: number } | { readonly compact: Snapshot } | { readonly set: Partial<Tables> };

const JOURNAL = 'journal';
const STAGING = 'staging';
/** A record begins with its length and its checksum. */
const HEADER_BYTES = 8;

function call<T>(start: (done: (result?: T | Error) => void) => void): Promise<T> {
  return new Promise((resolve, reject) => start((result) => (result instanceof Error ? reject(result) : resolve(result as T))));
}

function recordOf(entry: Entry): Buffer {
  const body = serialize(entry);
  const header = Buffer.alloc(HEADER_BYTES);
  header.writeUInt32BE(body.length);
  header.writeUInt32BE(crc32(body) >>> 0, 4);
  return Buffer.concat([header, body]);
}

function apply(tables: Tables, entry: Entry): void {
  if ('append' in entry) for (const row of rowsOf([entry.append])) tables.rows.push(row);
  else if ('truncate' in entry) tables.rows = tables.rows.filter(({ zxid }) => zxid <= entry.truncate);
  else if ('set' in entry) Object.assign(tables, entry.set);
  else Object.assign(tables, { snapshot: entry.compact, rows: tables.rows.filter(({ zxid }) => zxid > entry.compact.zxid) });
}

/** Applies the whole records, and returns where they end. */
function replay(tables: Tables, bytes: Buffer): number {
  let end = 0;
  while (end + HEADER_BYTES <= bytes.length) {
    const body = bytes.subarray(end + HEADER_BYTES, end + HEADER_BYTES + bytes.readUInt32BE(end));
    if (body.length === 0 || crc32(body) >>> 0 !== bytes.readUInt32BE(end + 4)) break;
    apply(tables, deserialize(Buffer.from(body)));
    end += HEADER_BYTES + body.length;
  }
  return end;
}

function journalOn(disk: Disk, clock: Clock, bug: Bug | undefined): Storage {
  const tables: Tables = { acceptedEpoch: 0, currentEpoch: 0, mark: undefined, snapshot: undefined, rows: [] };
  let file: DiskFile;
  let [end, isOpen] = [0, true];
  let batch: Buffer[] = [];
  let failure: Error | undefined;
  let [writing, staging]: [Promise<unknown>, Promise<unknown>] = [Promise.resolve(), Promise.resolve()];

  function answer<T>(work: Promise<T>, done: (result: T | Error) => void): void {
    void work.catch((error: Error) => (failure ??= error)).then((result) => clock.defer(() => isOpen && done(failure ?? result)));
  }

  async function open(): Promise<void> {
    await call((done) => disk.lock(done));
    const names = await call<readonly string[]>((done) => disk.list(done));
    if (names.includes(STAGING) && bug !== 'leaves the staging file') await call((done) => disk.remove(STAGING, done));
    const exists = names.includes(JOURNAL);
    file = await call((done) => (exists ? disk.open(JOURNAL, done) : disk.create(JOURNAL, done)));
    if (!exists || bug !== 'trusts the directory') await call((done) => disk.flushDirectory(done));
    const size = await call<number>((done) => file.size(done));
    const bytes = Buffer.from(await call<Uint8Array>((done) => file.read(0, size, done)));
    end = replay(tables, bytes);
    if (bug === 'appends behind the tail' || (bug === 'appends behind a short tail' && size - end < HEADER_BYTES)) end = size;
    if (bug !== 'leaves the tail') bytes.fill(0, end);
    // After a failed flush, only bytes that are written again become durable.
    await writeDurably(0, bytes);
  }

  async function writeDurably(offset: number, bytes: Uint8Array): Promise<undefined> {
    if (bytes.length === 0) return;
    await call((done) => file.write(offset, bytes, done));
    await call((done) => file.flush(done));
  }

  function write(entry: Entry): Promise<undefined> {
    batch.push(recordOf(entry));
    apply(tables, entry);
    const written = writing.then(() => {
      const bytes = Buffer.concat(batch);
      [batch, end] = [[], end + bytes.length];
      return writeDurably(end - bytes.length, bytes);
    });
    writing = written;
    return written;
  }

  /** Creates and removes a file, as a store does that prepares a snapshot there. */
  async function stage(): Promise<undefined> {
    (await call<DiskFile>((done) => disk.create(STAGING, done))).close();
    await call((done) => disk.flushDirectory(done));
    await call((done) => disk.remove(STAGING, done));
  }

  const set = (changes: Partial<Tables>, done: Completion): void => answer(write({ set: changes }), done);
  return {
    recover: (done) =>
      answer(
        open().then(() => ({ ...tables, runs: [...tables.rows] })),
        done,
      ),
    append: (run, done) => answer(write({ append: run }), done),
    truncate: (zxid, done) => answer(write({ truncate: zxid }), done),
    saveAcceptedEpoch: (acceptedEpoch, done) => set({ acceptedEpoch }, done),
    saveCurrentEpoch: (currentEpoch, done) => set({ currentEpoch }, done),
    saveMark: (mark, done) => set({ mark }, done),
    installSnapshot: (snapshot, runs, done) => set({ snapshot, rows: rowsOf(runs) }, done),
    mend: (_, done) => answer(Promise.reject(new Error('this store is never damaged')), done),
    saveSnapshot(zxid, pieces, done) {
      const written = write({ compact: { zxid, pieces: [...pieces] } });
      staging = staging.then(stage);
      answer(
        Promise.all([written, staging]).then(() => undefined),
        done,
      );
    },
    readLog(after, bytesMax, done) {
      const isKnown = after === (tables.snapshot?.zxid ?? 0) || tables.rows.some(({ zxid }) => zxid === after);
      const runs = tables.rows.filter(({ zxid }) => zxid > after).slice(0, bytesMax);
      answer(
        writing.then(() => (isKnown ? runs : undefined)),
        done,
      );
    },
    close() {
      isOpen = false;
      disk.close();
    },
  };
}

export function journalStore(bug?: Bug): Suite {
  return (options) => storageSuite({ ...options, onDisk: ({ disk, clock }) => journalOn(disk, clock, bug) });
}
