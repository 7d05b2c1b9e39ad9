/**
 * Reads the queues and limiters of a coordinator from their summaries, which one of its instances
 * writes (docs/reference/data-formats.md).
 */
import { formatSessionId, joinPath, type Stat } from '@quorate/protocol';
import { DATA_LENGTH_MAX, type Fields, fieldsOf, SUMMARY_FORMAT, TASK_STATES } from '@quorate/recipes/internal';
import type { Limit, Limiter, Summarized, Task, TaskQueue, TaskQueueDetail, TaskState } from '../answers/queues.js';
import type { Reader } from '../reader.js';
import { instanceIn, listIn, numberIn, STACK_LENGTH_MAX, textIn, timeIn } from './fields.js';

interface Summary {
  readonly head: Summarized;
  readonly fields: Fields;
  /** The znode `reporter`. */
  readonly owner: Stat | undefined;
}

export async function readTaskQueue(reader: Reader, path: string): Promise<TaskQueue | undefined> {
  const found = await readSummary(reader, path);
  return found && queueOf(found);
}

function queueOf({ head, fields }: Summary): TaskQueue {
  const counts: Fields = Object(fields.counts);
  const workers = listIn(fields.workers).map((worker) => ({
    ...memberOf(worker, head.path),
    concurrency: countIn(worker.slots),
    running: countIn(worker.running),
  }));
  return {
    ...head,
    counts: byState(TASK_STATES.map((state) => countIn(counts[state]))),
    isPaused: fields.isPaused === true,
    oldestAtMs: timeIn(fields.oldestAtMs),
    lastStartAtMs: timeIn(fields.lastStartAtMs),
    bytes: countIn(fields.bytes),
    limit: limitOf(fields.limit),
    workers,
    workerCount: countIn(fields.workerCount),
  };
}

export async function readTaskQueueDetail(reader: Reader, path: string): Promise<TaskQueueDetail | undefined> {
  const readTasks = async (state: TaskState): Promise<Task[]> =>
    listIn(known(fieldsOf((await reader.text(joinPath(joinPath(path, 'summary'), state)))?.text ?? '')).tasks).map(taskOf);
  const [found, lists] = await Promise.all([readSummary(reader, path), Promise.all(TASK_STATES.map(readTasks))]);
  if (found === undefined) return undefined;
  const through = numberIn(found.fields.through);
  const mark = through === undefined ? undefined : found.owner && markOf(found.owner, through);
  return { ...queueOf(found), mark, tasks: byState(lists) };
}

/**
 * Returns a name for the tasks up to an ordinal, which holds only under one reporter. A queue that
 * is deleted or restored gives its ordinals again, and restored servers may do so with a zxid.
 */
export function markOf({ czxid, ctime }: Stat, through: number): string {
  return `${through}_${czxid}_${ctime}`;
}

export async function readLimiter(reader: Reader, path: string): Promise<Limiter | undefined> {
  const found = await readSummary(reader, path);
  if (found === undefined) return undefined;
  const { head, fields } = found;
  const useOf = ({ running, waiting }: Fields) => ({ running: countIn(running), waiting: countIn(waiting) });
  return {
    ...head,
    limit: limitOf(fields.limit),
    calls: countIn(fields.calls),
    ...useOf(fields),
    isLowerBound: fields.isLowerBound === true,
    keys: listIn(fields.keys).map((use) => ({ key: textIn(use.key), ...useOf(use), spent: countIn(use.spent) })),
    keyCount: countIn(fields.keyCount),
    users: listIn(fields.users).map((user) => memberOf(user, path)),
  };
}

async function readSummary(reader: Reader, path: string): Promise<Summary | undefined> {
  const [summary, owner] = await Promise.all([reader.text(joinPath(path, 'summary')), reader.text(joinPath(path, 'reporter'))]);
  const stored = fieldsOf(summary?.text ?? '');
  if (summary === undefined || numberIn(stored.format) === undefined) return undefined;
  const reporter = owner && { session: formatSessionId(owner.stat.ephemeralOwner), instance: instanceIn(fieldsOf(owner.text)) };
  const isReadable = stored.format === SUMMARY_FORMAT;
  const { bytes, bytesMax }: Fields = Object(known(stored).memory);
  const memory = numberIn(bytesMax) === undefined ? undefined : { bytes: countIn(bytes), bytesMax: countIn(bytesMax) };
  const head = { name: textIn(stored.name) ?? path, path, isReadable, reportedAtMs: summary.stat.mtime, reporter, memory };
  return { head, fields: known(stored), owner: owner?.stat };
}

/** Returns no fields of another format, in which they may have other meanings. */
function known(fields: Fields): Fields {
  return fields.format === SUMMARY_FORMAT ? fields : {};
}

export function taskOf(task: Fields): Task {
  return {
    id: textIn(task.id) ?? '',
    stamp: textIn(task.stamp),
    key: textIn(task.key),
    priority: numberIn(task.priority) ?? 0,
    attempt: numberIn(task.attempt) ?? 1,
    atMs: timeIn(typeof task.atMs === 'number' ? Math.round(task.atMs) : undefined),
    data: textIn(task.data, DATA_LENGTH_MAX) ?? '',
    dataLength: countIn(task.dataLength),
    instance: task.host === undefined ? undefined : instanceIn(task),
    error: textIn(task.error),
    cause: textIn(task.cause),
    stack: textIn(task.stack, STACK_LENGTH_MAX),
  };
}

/** The name of a member's znode begins with its session. */
function memberOf(member: Fields, path: string) {
  const name = textIn(member.member) ?? '';
  return { path: `${path}/members/${name}`, session: name.replace(/-.*/s, ''), instance: instanceIn(member) };
}

function limitOf(stored: unknown): Limit {
  const { atOnce, count, perMs } = Object(stored) as Fields;
  return { atOnce: numberIn(atOnce), rate: countIn(perMs) > 0 ? { count: countIn(count), perMs: countIn(perMs) } : undefined };
}

function countIn(value: unknown): number {
  return numberIn(value) ?? 0;
}

function byState<T>(values: readonly T[]): Record<TaskState, T> {
  return Object.fromEntries(TASK_STATES.map((state, at) => [state, values[at]])) as Record<TaskState, T>;
}
