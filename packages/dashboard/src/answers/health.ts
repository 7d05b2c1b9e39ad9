/** The answers of the API about the servers. */
import type { DiskSpace, JournalEvent, Sample } from '@quorate/server/internal';

export interface Health {
  readonly atMs: number;
  /** The name of the service whose instances are the servers. */
  readonly service?: string | undefined;
  /** The number of further voters that may fail, whichever they are; null if no leader is seen. */
  readonly mayFail: number | null;
  readonly leader: number | null;
  readonly znodes: number | null;
  readonly servers: readonly ServerHealth[];
  readonly warnings: readonly Warning[];
  readonly events: readonly JournalEvent[];
  /** If no leader is seen: the last answer that had one. */
  readonly lastKnown?: Health | undefined;
}

/**
 * Only the instance of a service is `stopping` or has `left`: it has announced its end. One that is
 * `down` has announced nothing. It may only be cut off.
 */
export type ServerState = 'leading' | 'following' | 'lagging' | 'looking' | 'stopping' | 'left' | 'down' | 'unknown';

export interface ServerHealth {
  readonly sid: number;
  /** Its host's name if that tells it from the others; else its address, or `Server 3`. */
  readonly name: string;
  readonly address?: string | undefined;
  /** True if this answer comes from its process, or from one that shares its directory. */
  readonly isLocal: boolean;
  readonly votes: boolean;
  readonly state: ServerState;
  /** The reason why it is down, lags or cannot vote, if that is known. */
  readonly problem?: string | undefined;
  /**
   * The number of txns that it has not acknowledged, which only the leader knows. Without
   * writes, it stays 0 even if the server is frozen.
   */
  readonly behind?: number | undefined;
  /** The time that it took to catch up with the leader. */
  readonly syncMs?: number | undefined;
  readonly connections?: number | undefined;
  readonly disk?: DiskSpace | undefined;
  /** The trouble with its disk, if that is slow or hangs. */
  readonly slowDisk?: string | undefined;
}

export interface Warning {
  readonly text: string;
  readonly advice: string;
  /** The path of the job that it concerns. */
  readonly job?: string | undefined;
  /** The path of the queue that it concerns. */
  readonly queue?: string | undefined;
}

export interface History {
  readonly servers: readonly {
    readonly sid: number;
    /** The thing that `latencyMs` measures. */
    readonly latency: 'p99 of writes' | 'sync';
    readonly samples: readonly Sample[];
  }[];
}
