/** The bugs that `npm run check crash -- --mutants` must find. */
import type { Edit, Mutant } from '../../harness/mutant.ts';

function mutant(id: string, title: string, ...edits: readonly Edit[]): Mutant {
  return { id, title, origin: 'this code: crashes', edits };
}

const DISK = 'packages/system/src/store/ordered-file.ts';
const THREAD = 'packages/system/src/store/disk-thread-protocol.ts';
const DURABLE_WRITE = 'this.#write(write, true, (error, isNoted) => {';
const RECOVERY = 'packages/log/src/recovery.ts';

/** Bugs that only `--trace` can find, because the page cache survives a killed process. */
export const FLUSH_MUTANTS: readonly Mutant[] = [
  mutant('flush-nothing', 'a flush flushes nothing', {
    file: DISK,
    find: DURABLE_WRITE,
    replace: 'this.#write(write, false, (error, isNoted) => {',
  }),
  mutant('thread-flush-left-out', 'a thread leaves out the flush after its write', {
    file: THREAD,
    find: 'if (flushes !== true || length < bytes.length)',
    replace: 'if (flushes !== true || length <= bytes.length)',
  }),
  mutant('flush-late', 'a flush completes before it has run', {
    file: DISK,
    find: DURABLE_WRITE,
    replace: `this.#write(write, false, (error, isNoted) => {
      setTimeout(() => this.#owner.calls.call({ name: 'fdatasync', args: [this.#descriptor] }, () => {}), 20);`,
  }),
];

/** Bugs that the rounds of SIGKILL reveal. */
export const MUTANTS: readonly Mutant[] = [
  // All trees stay equal and right. Only a reply of the ledger reveals this bug.
  mutant('reuse-lent-data', 'new data overwrite those of a reply that waits to be sent', {
    file: 'packages/tree/src/blob-arena.ts',
    find: 'this.lend(blob);',
    replace: '',
  }),
  mutant(
    'write-behind',
    'a write to the log completes before it reaches the kernel',
    {
      file: DISK,
      find: 'flushes: boolean, callback: Callback<boolean>): void {',
      replace: `flushes: boolean, callback: Callback<boolean>): void {
    // A server reads a snapshot back, and would stop before it could lose anything.
    // Notes are late too, or recovery would notice the loss.
    if (['QREC', 'QNOT'].includes(String.fromCharCode(...bytes.subarray(0, 4)))) {
      const copy = Uint8Array.from(bytes);
      setTimeout(() => this.#owner.calls.call({ name: 'write', args: [this.#descriptor, offset], bytes: copy }, () => {}), 50);
      return process.nextTick(callback, null, false);
    }`,
    },
    // A server that misses its last write in a file takes the file for overwritten, and stops.
    {
      file: 'packages/system/src/store/file-disk.ts',
      find: 'onWritten: (offset, bytes) => this.#written.noteWrite(opened, offset, bytes),',
      replace: 'onWritten: () => {},',
    },
  ),
  // All servers start and agree, and no reader sees a counter decrease. Only the record of
  // acknowledged writes reveals this bug.
  mutant(
    'short-memory',
    'recovery drops the last eight records of the log',
    {
      file: RECOVERY,
      find: `      const read = yield* reader.next(place);`,
      replace: `      const there = yield* reader.next(place);
      let ahead = there;
      for (let i = 0; i < 8 && ahead !== undefined; i++) ahead = yield* reader.next(placeAfter(ahead));
      const read = end === undefined && ahead === undefined ? undefined : there;`,
    },
    {
      file: RECOVERY,
      find: `const wasSafe = end !== undefined || (note !== undefined && note.offset > place.offset) || (yield* reader.wasDurable(place.offset));`,
      replace: `const wasSafe = end !== undefined;`,
    },
  ),
];
