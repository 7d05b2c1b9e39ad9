/**
 * The answers of the JSON API (docs/reference/dashboard-api.md). Scripts read them, so fields may
 * only be added. A field that ends in `AtMs` is a time since the Unix epoch.
 */
import type { TaskCounts, TaskState } from '@quorate/recipes/internal';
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
 * `down` has announced nothing.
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
  /** The reason why it is down or cannot vote, if that is known. */
  readonly problem?: string | undefined;
  /** The number of txns that it has not acknowledged. Only the leader knows it. */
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

export type Topic = 'locks' | 'elections' | 'jobs' | 'values' | 'queues' | 'limiters' | 'partitions' | 'machines' | 'sessions';

export interface Gap {
  /** The list that it concerns; absent if it concerns all. `queues` stands for both kinds. */
  readonly topic?: Topic | undefined;
  readonly text: string;
}

/** A lock or an election. */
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
  readonly hasEqualLists: boolean;
  /** The owners. `instance` is what each has published. */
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
  /** True if the run holds up the next time, or takes far longer than the last success. */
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
  /** The number of items that consumers have claimed and not acknowledged. */
  readonly claimed?: number | undefined;
}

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
  /** Some tasks in each state: the oldest that wait or run, and the newest of the others. */
  readonly tasks: Readonly<Record<TaskState, readonly Task[]>>;
}

export interface Task {
  readonly id: string;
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

export interface Limiter extends Summarized {
  /** The limit that the reporter has last used. */
  readonly limit: Limit;
  /** The number of calls that it has ever granted or let wait. */
  readonly calls: number;
  /** The calls of all keys and all instances. */
  readonly running: number;
  readonly waiting: number;
  /** True if there are more, because not all keys were counted. */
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

export interface Znode {
  readonly path: string;
  readonly stat: ZnodeStat;
  readonly acl: readonly AclEntry[];
  /** The data in Base64, unless the caller already has that of this `mzxid`. */
  readonly base64?: string | undefined;
  /** True if the data is null, as Java's clients can write it. It comes with `base64`. */
  readonly isNull?: boolean | undefined;
}

/** A Stat whose zxids and session are hexadecimal. */
export interface ZnodeStat {
  readonly czxid: string;
  readonly mzxid: string;
  readonly pzxid: string;
  readonly ctime: number;
  readonly mtime: number;
  readonly version: number;
  readonly cversion: number;
  readonly aversion: number;
  readonly ephemeralOwner: string | null;
  readonly dataLength: number;
  readonly numChildren: number;
}

export interface AclEntry {
  readonly scheme: string;
  readonly id: string;
  /** Letters of `cdrwa`. */
  readonly permissions: string;
}

export interface Children {
  readonly count: number;
  /** The names, with null for the Stat of a child that may not be read. */
  readonly children: readonly { readonly name: string; readonly stat: ZnodeStat | null }[];
  /** The cursor of the next page; null on the last. */
  readonly next: string | null;
}

export interface Subtree {
  readonly format: 1;
  /** The znodes, parents first. `/` is the top of the subtree. */
  readonly znodes: readonly ExportedZnode[];
  /**
   * The paths whose data is null and not empty. An export without the list does not tell the two
   * apart.
   */
  readonly nullData?: readonly string[] | undefined;
  /** The next sequential number of each znode that has had more children than the export has. */
  readonly sequences?: readonly { readonly path: string; readonly next: number }[] | undefined;
  /** The containers, and the znodes with a TTL. */
  readonly lifetimes?:
    | readonly { readonly path: string; readonly isContainer?: true | undefined; readonly ttlMs?: number | undefined }[]
    | undefined;
  /** True if the servers allow a TTL, and do not tell which znodes have one. */
  readonly hidesTtls?: true | undefined;
  /** The number of ephemerals, which are left out. */
  readonly ephemerals?: number | undefined;
  /** The znodes that are left out, with everything below them, because of their ACL. */
  readonly unreadable?: readonly string[] | undefined;
}

export interface ExportedZnode {
  readonly path: string;
  readonly text?: string | undefined;
  readonly base64?: string | undefined;
  /** Absent if the znode is open to all. */
  readonly acl?: readonly AclEntry[] | undefined;
}

/** The numbers of znodes by what an import does to them. */
export interface Imported {
  readonly created: number;
  readonly changed: number;
  readonly unchanged: number;
}
