/** Recognises the buffers from which a runtime cuts the small `Buffer`s of the whole process. */
import { platform } from './platform.js';

interface Threads {
  /** Other runtimes than Node may lack it. */
  isMarkedAsUntransferable?(object: object): boolean;
}

type PoolTest = (buffer: object, byteLength: number) => boolean;

const copies = new WeakSet<object>();

export const bufferPools = {
  /** Returns a test for the pools that exist now. */
  newTest(): PoolTest {
    const sample = platform.Buffer?.allocUnsafe(1).buffer;
    const test = sample && (testByMark(sample) ?? testByLength(sample));
    return (buffer, byteLength) => copies.has(buffer) || test?.(buffer, byteLength) === true;
  },
  /** Counts the copy of a pool as a pool. */
  add: (copy: object): void => void copies.add(copy),
} as const;

/**
 * Returns an exact test, if the runtime marks its pools as Node's manual says:
 * https://nodejs.org/api/worker_threads.html#worker_threadsmarkasuntransferableobject
 */
function testByMark(pool: ArrayBufferLike): PoolTest | undefined {
  const isMarked = (platform.process?.getBuiltinModule?.('node:worker_threads') as Threads | undefined)?.isMarkedAsUntransferable;
  try {
    // With a `poolSize` of 0 there is no pool to try, but earlier ones may remain.
    return isMarked?.(pool) === pool.byteLength > 1 ? isMarked : undefined;
  } catch {
    // Other runtimes have functions that only throw.
    return undefined;
  }
}

/** Returns a test that measures a real pool, because that may be longer than `Buffer.poolSize`. */
function testByLength(pool: ArrayBufferLike): PoolTest {
  return (_, byteLength) => byteLength === pool.byteLength || byteLength === platform.Buffer?.poolSize;
}
