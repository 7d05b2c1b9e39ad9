/** A call of the file system as a value, so that any thread can make it. */
import * as fs from 'node:fs';
import type { PlacedBytes } from '@quorate/ports/internal';

/** The bytes of a write that are read back. A store begins each with a checksum or a number. */
export const SAMPLE_BYTES = 64;

/** Receives the bytes that are read back. */
const found = new Uint8Array(SAMPLE_BYTES);

/** The functions of `node:fs` that may be called, and their results. */
export interface FileResults {
  close: undefined;
  copyFile: undefined;
  fdatasync: undefined;
  fstat: Pick<fs.Stats, 'size'>;
  fsync: undefined;
  ftruncate: undefined;
  link: undefined;
  mkdir: undefined;
  open: number;
  read: number;
  readdir: string[];
  readFile: string;
  rename: undefined;
  rm: undefined;
  statfs: fs.StatsFs;
  unlink: undefined;
  /** The number of bytes that were written, with those of a note. */
  write: number;
}

export type CallName = keyof FileResults;

export interface FileCall<Name extends CallName = CallName> {
  readonly name: Name;
  /** Values that JSON can hold. For `read` and `write`, the descriptor and the position. */
  readonly args: readonly unknown[];
  /** The target of `read`, or the source of `write`. Either may move only the first part. */
  readonly bytes?: Uint8Array | undefined;
  /** True if a write is followed by an fdatasync, unless it was short. */
  readonly flushes?: boolean | undefined;
  /** A write after that fdatasync. The pool leaves it out, because it would save no trip. */
  readonly note?: PlacedBytes | undefined;
  /** The bytes that files must contain. If one does not, the call is not made, and fails. */
  readonly samples?: readonly Sample[] | undefined;
}

export interface Sample extends PlacedBytes {
  readonly descriptor: number;
}

export interface CallError extends NodeJS.ErrnoException {
  /** The index of the sample that a file does not contain, or 'written' for the call's bytes. */
  readonly missing?: number | 'written';
}

/** On success, Node passes null as the error and Deno passes undefined. */
export type Callback<T> = (error: CallError | null, result?: T) => void;

/** Makes a call in this thread, and returns its result. @throws CallError */
export function callHere<Name extends CallName>(call: FileCall<Name>): FileResults[Name] {
  checkSamples(call);
  if (call.name === 'write') return writeHere(call) as FileResults[Name];
  return Reflect.apply(fs[`${call.name}Sync`], undefined, argumentsOf(call));
}

function writeHere({ args, bytes = new Uint8Array(), flushes, note }: FileCall): number {
  const descriptor = args[0] as number;
  const offset = args[1] as number;
  const count = fs.writeSync(descriptor, bytes, 0, bytes.length, offset);
  if (flushes !== true || count < bytes.length) return count;
  fs.fdatasyncSync(descriptor);
  if (note === undefined) return count;
  // A flush can take long. A note would damage a backup that was copied over the file meanwhile.
  if (isMissing({ descriptor, offset, bytes })) throw changedFile('written');
  return count + fs.writeSync(descriptor, note.bytes, 0, note.bytes.length, note.offset);
}

/** Makes a call in the thread pool of the runtime. */
export function callInPool(call: FileCall, done: Callback<never>): void {
  const onEnd: typeof done = (error, result) => {
    if (error || call.flushes !== true || result !== call.bytes?.length) done(error, result);
    else fs.fdatasync(call.args[0] as number, (failure) => done(failure, result));
  };
  try {
    checkSamples(call);
    Reflect.apply(fs[call.name], undefined, [...argumentsOf(call), onEnd]);
  } catch (error) {
    queueMicrotask(() => done(error as Error));
  }
}

function argumentsOf({ args, bytes }: FileCall): readonly unknown[] {
  return bytes === undefined ? args : [args[0], bytes, 0, bytes.length, args[1]];
}

function checkSamples({ samples }: FileCall): void {
  const missing = samples?.findIndex(isMissing) ?? -1;
  if (missing >= 0) throw changedFile(missing);
}

function changedFile(missing: number | 'written'): CallError {
  return Object.assign(new Error('a file has changed'), { missing });
}

function isMissing({ descriptor, offset, bytes }: Sample): boolean {
  const length = Math.min(bytes.length, SAMPLE_BYTES);
  try {
    if (fs.readSync(descriptor, found, 0, length, offset) < length) return true;
    for (let i = 0; i < length; i++) if (found[i] !== bytes[i]) return true;
    return false;
  } catch {
    // If the device fails, the store's own calls report that with the device's error.
    return false;
  }
}
