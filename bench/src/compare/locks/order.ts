/** The messages between the comparison of locks and a process of callers. */

/** The first message. The process answers when it is connected. */
export interface Opening {
  /** The ports of the servers, the leader first; none for the locks of one machine. */
  readonly ports: readonly number[];
  /** An empty folder. */
  readonly folder: string;
}

export interface LockLoad {
  readonly callers: number;
  readonly names: 'one' | 'new';
  /** True if the callers are spread over three clients, which then compete. */
  readonly isSpread?: boolean;
  /** The pause of a single caller after each cycle. It is not part of `elapsedMs`. */
  readonly pauseMs?: number;
}

export interface LockOrder extends LockLoad {
  readonly timeMs: number;
}

export interface Cycles {
  readonly count: number;
  readonly elapsedMs: number;
}
