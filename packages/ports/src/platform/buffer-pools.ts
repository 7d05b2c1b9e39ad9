/** Recognises the buffers from which a runtime cuts the small `Buffer`s of the whole process. */
import { platform } from './platform.js';

interface Threads {
  /** Exists from Node 21 on. */
  isMarkedAsUntransferable?(object: object): boolean;
}

type PoolTest = (buffer: object, byteLength: number) => boolean;

const copies = new WeakSet<object>();
let test: PoolTest | undefined;

export const bufferPools = {
  has(buffer: object, byteLength: number): boolean {
    test ??= testByMark() ?? testByLength();
    return copies.has(buffer) || test(buffer, byteLength);
  },
  /** Counts the copy of a pool as a pool. */
  add: (copy: object): void => void copies.add(copy),
} as const;

/**
 * Returns an exact test, if the runtime marks its pools as Node's manual says:
 * https://nodejs.org/api/worker_threads.html#worker_threadsmarkasuntransferableobject
 */
function testByMark(): PoolTest | undefined {
  const isMarked = (platform.process?.getBuiltinModule?.('node:worker_threads') as Threads | undefined)?.isMarkedAsUntransferable;
  const pool = currentPool();
  try {
    return pool !== undefined && isMarked?.(pool) === true ? isMarked : undefined;
  } catch {
    // Other runtimes have functions that only throw.
    return undefined;
  }
}

/** Returns a test that measures a real pool, because that may be longer than `Buffer.poolSize`. */
function testByLength(): PoolTest {
  const lengths = new Set<number | undefined>();
  return (_, byteLength) => lengths.add(currentPool()?.byteLength).add(platform.Buffer?.poolSize).has(byteLength);
}

function currentPool(): ArrayBufferLike | undefined {
  const buffer = platform.Buffer?.allocUnsafe(1).buffer;
  return buffer?.byteLength === 1 ? undefined : buffer;
}
