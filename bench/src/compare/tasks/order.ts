/** The messages between the comparison of queues and the process of a service. */

export const PRODUCERS = 100;
export const CONCURRENCY = 50;

/** The first message. The process answers when its worker runs. */
export interface Opening {
  /** The client ports of the servers. There are none for `file:`. */
  readonly ports: readonly number[];
  /** An empty directory. */
  readonly folder: string;
}

export type TaskOrder =
  /** Each producer adds its next task when the last was accepted. */
  | { readonly type: 'flow'; readonly timeMs: number }
  /** One task at a time is added to an idle queue. */
  | { readonly type: 'single'; readonly timeMs: number }
  /** Tasks are added in batches, and that many more stay in the queue from now on. */
  | { readonly type: 'fill'; readonly count: number }
  /** The tasks that were kept in the queue run. */
  | { readonly type: 'drain' };

export interface Round {
  readonly count: number;
  readonly elapsedMs: number;
  /** The median time from the call of `add` to the start of a task. */
  readonly waitMs: number;
  readonly waitP99Ms: number;
}

/** Asks for `Memory`, after a full garbage collection. */
export interface MemoryOrder {
  readonly type: 'memory';
}

export interface Memory {
  /** The heap and the buffers of the service's thread. */
  readonly liveBytes: number;
  /** The whole process. With `file:`, that includes the server. */
  readonly residentBytes: number;
}

/** An order for one process of a fleet. Most answers are the number of tasks that it has run. */
export type FleetOrder =
  | { readonly type: 'work' | 'count' }
  /** It runs one task at a time, and each holds its event loop. */
  | { readonly type: 'compute'; readonly taskMs: number }
  /** Tasks are added in batches. */
  | { readonly type: 'fill'; readonly count: number }
  /** Each task is added at a random moment. The answer to `time` is the median time of an add. */
  | { readonly type: 'spread' | 'time'; readonly count: number; readonly timeMs: number };
