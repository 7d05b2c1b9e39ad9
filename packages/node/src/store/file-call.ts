/** A call of the file system as a value, so that any thread can make it. */
import * as fs from 'node:fs';

/** The functions of `node:fs` that may be called, and their results. */
export interface FileResults {
  close: undefined;
  fdatasync: undefined;
  fstat: Pick<fs.Stats, 'size'>;
  fsync: undefined;
  open: number;
  read: number;
  readdir: string[];
  readFile: string;
  rename: undefined;
  rm: undefined;
  statfs: fs.StatsFs;
  unlink: undefined;
  write: number;
}

export type CallName = keyof FileResults;

export interface FileCall<Name extends CallName = CallName> {
  readonly name: Name;
  /** Values that JSON can hold. For `read` and `write`, the descriptor and the position. */
  readonly args: readonly unknown[];
  /** The target of `read`, or the source of `write`. Either may move only the first part. */
  readonly bytes?: Uint8Array | undefined;
  /** True if a write is followed by an fdatasync. It saves a trip to another thread. */
  readonly flushes?: boolean | undefined;
  /** The bytes that files must contain. If one does not, the call is not made, and fails. */
  readonly samples?: readonly Sample[] | undefined;
}

export type Sample = readonly [descriptor: number, position: number, hex: string];

export interface CallError extends NodeJS.ErrnoException {
  /** The index of the sample that a file does not contain. */
  readonly missing?: number;
}

/** On success, Node passes null as the error and Deno passes undefined. */
export type Callback<T> = (error: CallError | null, result?: T) => void;

/** Makes a call in this thread, and returns its result. @throws CallError */
export function callHere<Name extends CallName>(call: FileCall<Name>): FileResults[Name] {
  checkSamples(call);
  const result = Reflect.apply(fs[`${call.name}Sync`], undefined, argumentsOf(call));
  if (call.flushes === true) fs.fdatasyncSync(call.args[0] as number);
  return result;
}

/** Makes a call in the thread pool of the runtime. */
export function callInPool(call: FileCall, done: Callback<never>): void {
  const onEnd: typeof done = (error, result) => {
    if (error || call.flushes !== true) done(error, result);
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
  if (missing >= 0) throw Object.assign(new Error('a file has changed'), { missing });
}

function isMissing([descriptor, position, hex]: Sample): boolean {
  const found = Buffer.allocUnsafe(hex.length / 2);
  try {
    return found.toString('hex', 0, fs.readSync(descriptor, found, 0, found.length, position)) !== hex;
  } catch {
    // If the device fails, the store's own calls report that with the device's error.
    return false;
  }
}
