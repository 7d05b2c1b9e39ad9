/** The messages between the comparison of locks and a process of callers. */

/** The first message. The process answers when it is connected. */
export interface Opening {
  readonly ports: readonly number[];
}

export interface LockLoad {
  readonly callers: number;
  readonly names: 'one' | 'new';
  /** True if the callers are spread over three clients, which then compete. */
  readonly isSpread?: boolean;
}

export interface LockOrder extends LockLoad {
  readonly timeMs: number;
}

export interface Cycles {
  readonly count: number;
  readonly elapsedMs: number;
}
