/** The state of a queue in version 1. It is stored as it is (docs/reference/data-formats.md). */
import type { ActingContext } from '@quorate/machine';
import type { Failure, InstanceId, TaskState } from '@quorate/recipes/internal';
import { type Bounds, UNBOUNDED } from '../../limits/limit.js';
import type { Chain, Link } from '../../members/chain.js';
import type { MemberTable } from '../../members/member-table.js';

/** The tasks in each state by their numbers, in the order in which they have entered it. */
type TasksByState = Readonly<Record<TaskState, Map<number, StoredTask>>>;

export interface QueueState extends MemberTable<WorkerEntry>, TasksByState {
  /** The lines that have a waiting task, or whose key is taken. */
  readonly lines: Map<LineName, TaskLine>;
  /** For each priority, the lines whose first task has it and may start, in the order of turns. */
  readonly turns: Map<number, Chain<LineName>>;
  /** The keys of `turns`, ascending. */
  readonly priorities: number[];
  /** The numbers of the tasks that were given an id. */
  readonly ids: Map<string, number>;
  /** The ids of tasks that have succeeded, the oldest first, and until when each is refused. */
  readonly usedIds: Map<string, number>;
  lastNumber: number;
  lastToken: number;
  /** The sum of the sizes of all tasks. */
  bytes: number;
  isPaused: boolean;
  /** The strictest limit among the workers. */
  bounds: Bounds;
  /** The number of runs that count for the rate. */
  spent: number;
}

/** The key of a line's tasks, or their priority if they have no key. */
export type LineName = string | number;

/** A chain of waiting tasks, and a link in a chain of turns. */
export interface TaskLine extends Chain<number>, Link<LineName> {
  /** The task that has the key, because it runs or pauses between attempts. */
  holder: number | null;
  /** The priority at which it waits for its turn; null if it does not. */
  priority: number | null;
}

/** A task, and a link in its line while it waits. */
export interface StoredTask extends Link<number> {
  readonly number: number;
  /** The JSON of its data. */
  readonly data: string;
  /** The time since which it is in its state. For a deferred task, the time at which it is due. */
  atMs: number;
  /** The things that many tasks lack, so that they take no room. */
  more: TaskExtras | null;
}

export interface TaskExtras extends TaskOptions {
  /** The number of its present or next attempt, if that is above 1. */
  attempt?: number;
  /** The number of workers that have died with it, since it has last ended by itself. */
  deaths?: number;
  /** The error of its last attempt. */
  failure?: Failure;
  /** True if it was cancelled while it ran. */
  isCancelled?: true;
}

export interface TaskOptions {
  readonly id?: string;
  readonly idLifetimeMs?: number;
  readonly key?: string;
  readonly priority?: number;
  /** The context of the span of its `add`. */
  readonly trace?: string;
}

export interface WorkerSettings extends InstanceId {
  /** The number of tasks that it runs at once; 0 once it stops. */
  slots: number;
  readonly attempts: number;
  readonly failedMax: number;
  readonly bounds: Bounds;
}

export interface WorkerEntry extends WorkerSettings {
  /** The runs that it was given, by their fencing tokens. */
  readonly runs: Map<number, StoredRun>;
  /** True while it has a run that is to be alone. It gets no further one. */
  isReserved: boolean;
}

export interface StoredRun {
  readonly number: number;
  /** The span of the rate for which it counts, until its start is reported; else 0. */
  perMs: number;
  /** The stage of a run that is to be alone. It has `begun` once the worker has said so. */
  isolation: 'none' | 'due' | 'begun';
}

/** A time for which a deferred task waits. `atMs` is set if its user has named that time. */
export interface DueArguments {
  readonly number: number;
  readonly atMs?: number;
}

export type QueueContext = ActingContext<{ due: DueArguments; refill: number; reoffer: number; forget: undefined }>;

export function emptyQueue(): QueueState {
  return {
    members: new Map(),
    joins: 0,
    waiting: new Map(),
    deferred: new Map(),
    running: new Map(),
    failed: new Map(),
    rejected: new Map(),
    lines: new Map(),
    turns: new Map(),
    priorities: [],
    ids: new Map(),
    usedIds: new Map(),
    lastNumber: 0,
    lastToken: 0,
    bytes: 0,
    isPaused: false,
    bounds: UNBOUNDED,
    spent: 0,
  };
}

export function extrasOf(task: StoredTask): TaskExtras {
  task.more ??= {};
  return task.more;
}
