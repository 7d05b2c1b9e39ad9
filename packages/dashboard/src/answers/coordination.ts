/** The answers of the API about coordinators, recipes and sessions. */
import type { Limiter, Participant, TaskQueue } from './queues.js';

export interface Coordination {
  readonly atMs: number;
  readonly locks: readonly Line[];
  readonly elections: readonly Line[];
  readonly jobs: readonly Job[];
  readonly values: readonly Value[];
  /** The queues of recipes. */
  readonly queues: readonly Queue[];
  /** The queues of coordinators. */
  readonly taskQueues: readonly TaskQueue[];
  readonly limiters: readonly Limiter[];
  readonly partitions: readonly PartitionGroup[];
  readonly machines: readonly Machine[];
  readonly sessions: readonly Session[];
  /** The reasons why the lists may lack something. */
  readonly gaps: readonly Gap[];
}

export const TOPICS = ['locks', 'elections', 'jobs', 'values', 'queues', 'limiters', 'partitions', 'machines', 'sessions'] as const;
export type Topic = (typeof TOPICS)[number];

/** The rows of each topic. */
export interface Rows extends Pick<Coordination, Exclude<Topic, 'queues'>> {
  readonly queues: readonly (TaskQueue | Queue)[];
}

export type Row = Rows[Topic][number];

/** A page of the things of one topic that match a filter. */
export interface List {
  /** The time at which its oldest part was read. */
  readonly atMs: number;
  readonly rows: readonly Row[];
  /** The number of matches. It may include things on other pages that are gone or not in use. */
  readonly count: number;
  readonly pages: number;
  /** The reasons why the list or the filter may have missed something. */
  readonly gaps: readonly Gap[];
}

export interface Gap {
  /** The list that it concerns; absent if it concerns all. `queues` stands for both kinds. */
  readonly topic?: Topic | undefined;
  readonly text: string;
}

/**
 * A lock or an election. A `LeaderSelector` and the partitions of a `Partitioner` are shown as
 * locks. The age of a recipe's holder includes the time that it has waited.
 */
export interface Line {
  readonly name: string;
  readonly path: string;
  /** The first holders, or the leader. */
  readonly holders: readonly Contender[];
  readonly holderCount: number;
  /** The first of those that wait, in their order. */
  readonly waiters: readonly Contender[];
  readonly waiterCount: number;
}

/** A page of all who stand in a line. */
export interface LineDetail extends Omit<Line, 'holders' | 'waiters'> {
  /** The first has the position 1. Those up to `holderCount` are the holders. */
  readonly contenders: readonly (Contender & { readonly position: number })[];
  readonly pages: number;
  /** The number of further znodes in a line that is too long to be listed. */
  readonly unlistedCount: number;
  /** True if an ACL hides the line or some of its members. */
  readonly wasRefused: boolean;
}

export interface Contender {
  readonly path: string;
  readonly session: string;
  /** `host:pid` for a coordinator; otherwise the text in the znode, which may be empty. */
  readonly instance: string;
  readonly isShared: boolean;
  readonly sinceAtMs: number;
}

/** The partitions that the instances of a service share under one name. */
export interface PartitionGroup {
  readonly name: string;
  readonly path: string;
  /** The number of partitions that any member lists, and of those whose owners were read. */
  readonly count: number;
  readonly readCount: number;
  /** The number of members, and of those whose lists were read. */
  readonly memberCount: number;
  readonly readMemberCount: number;
  readonly hasEqualLists: boolean;
  /**
   * The owners. `instance` is what each has published. A partition whose task has thrown has no
   * owner during its pause.
   */
  readonly owners: readonly (Participant & { readonly partitions: readonly string[] })[];
  readonly unowned: readonly string[];
}

export interface Job {
  readonly name: string;
  readonly path: string;
  /** A cron expression, `@every 90000ms`, or `@at 2030-01-07T14:00:00.000Z`. */
  readonly schedule?: string | undefined;
  readonly timeZone?: string | undefined;
  readonly nextAtMs?: number | undefined;
  /** True if its time has passed, and no instance has taken it. */
  readonly isOverdue: boolean;
  /** The beginning of its pause; absent unless it is paused. */
  readonly pausedAtMs?: number | undefined;
  /** The time of a request for a run that has not begun yet. */
  readonly requestedAtMs?: number | undefined;
  readonly skipped: number;
  /** True if more than `skipped` times were skipped. */
  readonly isLowerBound: boolean;
  readonly lastRun?: JobRun | undefined;
  /** The last scheduled times, if they were skipped and no run has begun since. */
  readonly missed?: Skip | undefined;
  /**
   * True if the run holds up the next time, or takes far longer than the last success. That is a
   * minute after the next time, or after ten minutes and ten times that success.
   */
  readonly isHanging: boolean;
  /** The end of the last run that has succeeded, if the job's record names it. */
  readonly succeededAtMs?: number | undefined;
}

export interface JobDetail extends Job {
  /** The last runs and skipped times, the newest first. */
  readonly history: readonly (JobRun | Skip)[];
}

/** Scheduled times in a row that did not run. */
export interface Skip {
  readonly outcome: 'skipped';
  /** The first and the last of them. */
  readonly scheduledAtMs: number;
  readonly lastScheduledAtMs: number;
  readonly count: number;
  /** True if there were more than `count`. */
  readonly isLowerBound: boolean;
  /** A reason of `job.history()`, and the same in words. */
  readonly reason: string;
  readonly explanation: string;
}

/** A value of a coordinator. */
export interface Value {
  readonly name: string;
  readonly path: string;
  /** The beginning of its JSON; absent if the value is large. */
  readonly text?: string | undefined;
  readonly bytes: number;
  /** The number of changes so far. */
  readonly version: number;
  readonly changedAtMs: number;
}

export interface JobRun {
  readonly outcome: string;
  readonly instance: string;
  readonly scheduledAtMs: number;
  readonly startedAtMs: number;
  readonly endedAtMs?: number | undefined;
  readonly attempt: number;
  /** True if a request has begun this attempt. */
  readonly isRequested: boolean;
  /** The time that was planned for the next attempt, if this one has failed. */
  readonly retryAtMs?: number | undefined;
  readonly error?: string | undefined;
  /** The causes of the error, one in each line. */
  readonly cause?: string | undefined;
  /** Only a history has it. */
  readonly stack?: string | undefined;
}

export interface Queue {
  readonly path: string;
  readonly length: number;
  /**
   * The number of items that consumers have claimed and not acknowledged. The length of the queue
   * includes them.
   */
  readonly claimed?: number | undefined;
}

export interface Machine {
  readonly name: string;
  readonly path: string;
  /** The version that is in force; null until a replica has reported it. */
  readonly version: number | null;
  /** The open segment of the log, and the number of its entries. */
  readonly segment: number;
  readonly entries: number;
  readonly replicas: readonly Replica[];
}

export interface Replica {
  readonly name: string;
  readonly path: string;
  readonly session: string;
  readonly reportedAtMs: number;
  /** The version of its code. This and the next two are absent until its first report. */
  readonly version?: number | undefined;
  readonly segment?: number | undefined;
  readonly entries?: number | undefined;
}

export interface Session {
  readonly id: string;
  readonly instance?: string | undefined;
  readonly address?: string | undefined;
  readonly timeoutMs?: number | undefined;
  /** The first of its ephemerals, each with its meaning if that is known. */
  readonly owns: readonly { readonly path: string; readonly role?: string | undefined }[];
  readonly ownedCount: number;
}
