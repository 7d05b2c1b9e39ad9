/**
 * The limits that follow from the size of the heap (docs/reference/servers.md). They compare
 * estimates, and never the heap in use, so the same requests always get the same answers.
 */

export interface HeapLimits {
  /** The limit on requests in flight, by `requestBytes`. Their objects are many times as large. */
  readonly requestsBytesMax: number;
  /** The same for the bulky ones, with those that wait. */
  readonly bulkBytesMax: number;
  readonly watchesBytesMax: number;
  readonly connectionWatchesBytesMax: number;
  /** The size of all watches from which a connection may have only `fewWatchesBytesMax`. */
  readonly manyWatchesBytes: number;
  /** The same while it restores its watches. It is higher, so a client gets back all it had. */
  readonly restoredWatchesBytesMax: number;
  readonly fewWatchesBytesMax: number;
  /** The limit on what the end of one session needs for its ephemerals. */
  readonly ephemeralsBytesMax: number;
  /** The limit on the different ACLs of the tree. Names and data are not on the heap. */
  readonly aclsBytesMax: number;
}

export function heapLimits(heapBytes = Infinity): HeapLimits {
  return {
    requestsBytesMax: heapBytes / 32,
    bulkBytesMax: heapBytes / 128,
    watchesBytesMax: (heapBytes * 5) / 8,
    connectionWatchesBytesMax: (heapBytes * 3) / 8,
    manyWatchesBytes: heapBytes / 2,
    restoredWatchesBytesMax: (heapBytes * 9) / 16,
    fewWatchesBytesMax: heapBytes / 512,
    ephemeralsBytesMax: heapBytes / 2,
    aclsBytesMax: heapBytes / 2,
  };
}

/** V8 keeps a string in UTF-16 if any of its characters is beyond Latin-1. */
const BYTES_PER_UNIT = 2;
const WATCH_BYTES = 160;
const EPHEMERAL_BYTES = 512;
/** The end of a session builds each path to prepare its txn and to apply it, and leaves garbage. */
const PATH_COPIES = 3;

/** Estimates the heap of watches whose paths have this length together. */
export function watchesBytes(count: number, pathLength: number): number {
  return count * WATCH_BYTES + pathLength * BYTES_PER_UNIT;
}

/** Estimates the heap that the leader needs for an ephemeral while its session ends. */
export function ephemeralBytes(path: string): number {
  return EPHEMERAL_BYTES + PATH_COPIES * path.length * BYTES_PER_UNIT;
}
