/**
 * The limits that follow from the size of the heap (docs/reference/servers.md). They compare
 * estimates, and never the heap in use, so the same requests always get the same answers.
 *
 * An ACL that some znode already has is never refused. A heap below 128 MiB can run out before the
 * limits apply, with thousands of connections or with long paths beyond Latin-1.
 */

export interface HeapLimits {
  /** The limit on requests in flight, by `requestBytes`. Their objects are many times as large. */
  readonly requestsBytesMax: number;
  /** The limit on large decoded requests, in flight or held (`BulkyRequests`). */
  readonly bulkBytesMax: number;
  /**
   * The limits on watches. The lower totals refuse only large connections, so these cannot take the
   * room of connections with few watches.
   */
  readonly watchBytesMax: {
    /** The size up to which a connection may grow. */
    readonly connection: number;
    /** The size up to which a connection may grow beyond `growing` and `restoring`. */
    readonly few: number;
    /**
     * The total from which no other connection may exceed its own peak count. It is also the most
     * that one connection may restore, or set again after their events.
     */
    readonly growing: number;
    /**
     * The total up to which a large connection may restore watches, or return to its peak count. It
     * lets two full servers share the clients of a third. Without it, restarts gather the leaks of
     * all servers at one, and peaks that came at different times can meet. A failover can reach
     * this total, because the remaining servers get more clients.
     */
    readonly restoring: number;
    /** The total that refuses small connections too. A large fleet can leak a little on each. */
    readonly all: number;
  };
  /** The limit on the heap that closing one session needs to delete its ephemerals. */
  readonly ephemeralsBytesMax: number;
  /** The limit on the different ACLs of the tree. Names and data are not on the heap. */
  readonly aclsBytesMax: number;
}

/** The size below which an eighth of the heap is too little for the code and the connections. */
const SMALL_HEAP_BYTES = 256 * 2 ** 20;

export function heapLimits(heapBytes = Infinity): HeapLimits {
  return {
    requestsBytesMax: heapBytes / 32,
    bulkBytesMax: heapBytes / 128,
    watchBytesMax: {
      connection: (heapBytes * 3) / 8,
      few: heapBytes / 512,
      growing: heapBytes / 2,
      restoring: (heapBytes * 3) / 4,
      all: heapBytes < SMALL_HEAP_BYTES ? (heapBytes * 4) / 5 : (heapBytes * 7) / 8,
    },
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

/** A write that the leader has refused, because it would exceed a limit of its heap. */
export interface HeapRefusal {
  readonly limit: 'acls' | 'ephemerals';
  readonly session: bigint;
}
