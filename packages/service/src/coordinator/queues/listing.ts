/** Reads the tasks of a queue page by page, in the form in which its calls show them. */
import type { Failure, TaskState } from '@quorate/recipes/internal';
import { dateOf } from '../../dates.js';
import type { QueueGroup } from './open-queue.js';
import type { queries, TaskRange, TaskRecord } from './queries.js';

/** The numbers of tasks that are found at once, and that are asked for in one page. */
const INDEX_TASKS = 20_000;
const PAGE_TASKS = 500;

/** A task as the queue has it. `error`, `cause` and `stack` are those of its last attempt. */
export interface TaskInfo extends Failure {
  readonly id: string;
  readonly state: TaskState;
  /** The data as it was added. No schema has checked it for this release. */
  readonly data: unknown;
  readonly key: string | undefined;
  readonly priority: number;
  /** The number of its present, next or last attempt. */
  readonly attempt: number;
  /** The time since which it is in its state. For a deferred task, the time at which it is due. */
  readonly at: Date;
  /** The number of deaths since it has last thrown by itself, if there were any. */
  readonly deaths?: number;
  /** The number of shutdowns and outages that have interrupted it since then, if any have. */
  readonly interruptions?: number;
  /** The number of times that it has thrown a `PostponeError`, if it has. */
  readonly postponements?: number;
}

type Query = QueueGroup['replica']['query'];
type Listed = ReturnType<typeof queries.list>;

export function infoOf({ json, atMs, ...record }: TaskRecord): TaskInfo {
  return { ...record, data: JSON.parse(json), at: dateOf(atMs) };
}

export async function firstTasks(query: Query, state: TaskState, limit: number): Promise<TaskInfo[]> {
  const tasks: TaskInfo[] = [];
  for await (const task of tasksOf(query, await query('list', { state, limit }))) tasks.push(task);
  return tasks;
}

export async function* allTasks(query: Query, state: TaskState): AsyncGenerator<TaskInfo> {
  for (let range: TaskRange = { state }; ;) {
    const listed: Listed = await query('list', { ...range, limit: INDEX_TASKS });
    yield* tasksOf(query, listed);
    if (listed.sequences.length < INDEX_TASKS) return;
    range = listed.rest;
  }
}

async function* tasksOf(query: Query, { sequences, rest: { state }, page: first }: Listed): AsyncGenerator<TaskInfo> {
  for (let from = 0; from < sequences.length;) {
    const page = from === 0 ? first : await query('page', { state, sequences: sequences.slice(from, from + PAGE_TASKS) });
    for (const record of page) if (record !== null) yield infoOf(record);
    from += page.length;
  }
}
