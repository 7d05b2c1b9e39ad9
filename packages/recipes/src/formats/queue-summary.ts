/** The things on which a queue and the dashboard agree (docs/reference/data-formats.md). */

/** The format of summaries, of orders, and of the answers to orders. */
export const SUMMARY_FORMAT = 1;

/** The format of an order that an instance must refuse if it knows only the first. */
export const STRICT_ORDER_FORMAT = 2;

/** The stages of an order, which are the versions of its znode. */
export const ORDER_STAGES = { waiting: 0, taken: 1, answered: 2 } as const;

/** The number of tasks that one order changes. */
export const ORDER_TASKS_MAX = 1_000;

/** The number of tasks that one order lists. */
export const LISTED_TASKS_MAX = 20;

/** The number of tasks up to which a state can be listed from its newest. */
const NEWEST_FIRST_MAX = 10_000;

/** The length of the longest key, and of the longest id of a task. */
export const KEY_LENGTH_MAX = 1_000;

/** The length of the longest JSON of a task or a result. As UTF-8 it fits into a command. */
export const DATA_LENGTH_MAX = 128 * 1024;

export const TASK_STATES = ['waiting', 'deferred', 'running', 'failed', 'rejected'] as const;

/**
 * A task is `deferred` until its time, and between two attempts. It is `rejected` if the schema of
 * a worker has refused its data.
 */
export type TaskState = (typeof TASK_STATES)[number];

/** The number of tasks in each state. */
export type TaskCounts = Readonly<Record<TaskState, number>>;

/**
 * Returns true if a state is listed from its newest task. A long one never is, because a `Map`
 * cannot be read backwards.
 */
export function isNewestFirst(state: TaskState, count: number): boolean {
  return state !== 'waiting' && state !== 'running' && count <= NEWEST_FIRST_MAX;
}
