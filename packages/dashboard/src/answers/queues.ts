/** The answers of the API about the queues and limiters of a coordinator. */
import type { TaskCounts, TaskState } from '@quorate/recipes/internal';

/** A queue or a limiter of a coordinator, as one of its instances has last reported it. */
export interface Summarized {
  readonly name: string;
  readonly path: string;
  /** False if a later release has reported it in another format. Its figures are then 0. */
  readonly isReadable: boolean;
  /** The time of the last report. One follows each change, while there is a reporter. */
  readonly reportedAtMs: number;
  /** The memory that its state takes, and the amount from which on it refuses anything new. */
  readonly memory?: { readonly bytes: number; readonly bytesMax: number } | undefined;
  /** Absent if no instance has it open. Then the figures may be old, and nothing can be changed. */
  readonly reporter?: Omit<Participant, 'path'> | undefined;
}

/** An instance, with the ephemeral by which it takes part in something. */
export interface Participant {
  readonly path: string;
  readonly session: string;
  /** `host:pid`. */
  readonly instance: string;
}

export interface Limit {
  readonly atOnce?: number | undefined;
  readonly rate?: { readonly count: number; readonly perMs: number } | undefined;
}

export type { TaskState };

export interface TaskQueue extends Summarized {
  readonly counts: TaskCounts;
  readonly isPaused: boolean;
  /** The time since which the oldest waiting task has waited. */
  readonly oldestAtMs?: number | undefined;
  /** The time at which a worker was last given a task; 0 if none ever was. */
  readonly lastStartAtMs?: number | undefined;
  /** The size of its tasks, as `bytesMax` counts it. */
  readonly bytes: number;
  /** The strictest limit among its workers. */
  readonly limit: Limit;
  /** The first workers. One that is stopping has a `concurrency` of 0. */
  readonly workers: readonly (Participant & { readonly concurrency: number; readonly running: number })[];
  readonly workerCount: number;
}

export interface TaskQueueDetail extends TaskQueue {
  /** A name for the tasks that `counts` has counted. Absent if no reporter can check it. */
  readonly mark?: string | undefined;
  /** The first tasks in each state. The route `tasks` has the others. */
  readonly tasks: Readonly<Record<TaskState, readonly Task[]>>;
}

export interface Task {
  readonly id: string;
  /** A name for this task, its data and its failure. Absent if the reporter cannot check it. */
  readonly stamp?: string | undefined;
  readonly key?: string | undefined;
  readonly priority: number;
  /** The number of its present, next or last attempt. */
  readonly attempt: number;
  /** The time since which it is in its state. For a deferred task, the time at which it is due. */
  readonly atMs?: number | undefined;
  /** The beginning of its JSON, and the number of characters of the whole. */
  readonly data: string;
  readonly dataLength: number;
  /** The instance in which it runs. */
  readonly instance?: string | undefined;
  /** The error of its last attempt. Only a failed task has the causes and the stack. */
  readonly error?: string | undefined;
  readonly cause?: string | undefined;
  readonly stack?: string | undefined;
}

export interface FoundTask extends Task {
  readonly state: TaskState;
}

/** A task that is in the queue; or else the way in which it has left, if that is known. */
export interface FollowedTask {
  readonly task?: FoundTask | undefined;
  readonly end?: 'succeeded' | 'dropped' | undefined;
}

export interface Limiter extends Summarized {
  /** The limit that the reporter has last used. */
  readonly limit: Limit;
  /** The number of calls that it has ever granted or let wait. */
  readonly calls: number;
  /** The calls of all keys and all instances. */
  readonly running: number;
  readonly waiting: number;
  /**
   * True if there are more, because not all keys were counted. The totals cover at most 10,000
   * keys.
   */
  readonly isLowerBound: boolean;
  /** The busiest keys. */
  readonly keys: readonly KeyUse[];
  readonly keyCount: number;
  /** The first of the instances that use it. */
  readonly users: readonly Participant[];
}

export interface KeyUse {
  /** Absent for the calls without a key. */
  readonly key?: string | undefined;
  readonly running: number;
  readonly waiting: number;
  /** The number of grants that count for the rate now. */
  readonly spent: number;
}
