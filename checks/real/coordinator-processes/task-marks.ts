/** The lines that workers write about their tasks, and the verdict on them. */
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import type { Journal } from './journal.ts';

export const CONCURRENCY = 20;
export const LIMIT = { atOnce: 2, rate: { count: 20, perMs: 50 } } as const;

/** A dead process keeps its tasks for this long, unless it is on `file:`. */
export const SESSION_MS = 6_000;

/** The task that kills its process. */
export const KILLER = -1;

/** The time of a machine is in whole milliseconds, and follows the wall clock. */
const ROUNDING_MS = 2;

export interface Mark {
  /** A task writes `end` and `released` only if its signal has not aborted. */
  readonly type: 'start' | 'end' | 'aborted' | 'granted' | 'released';
  readonly task: number;
  readonly key: string | undefined;
  readonly token: number;
  readonly pid: number;
  readonly atMs: number;
}

/** The end of a process. It may take the server of the others with it. */
export interface Fault {
  readonly pid: number;
  readonly isKill: boolean;
  /** A time just before the signal. */
  readonly atMs: number;
}

/** Returns the marks of all processes, in the order of time. */
export function readMarks({ path }: Journal): Mark[] {
  const files = readdirSync(dirname(path)).filter((name) => name.startsWith(`${basename(path)}.`));
  const lines = files.flatMap((name) =>
    readFileSync(join(dirname(path), name), 'utf8')
      .split('\n')
      .slice(0, -1),
  );
  return lines.map((line): Mark => JSON.parse(line)).sort((a, b) => a.atMs - b.atMs);
}

/**
 * Judges the runs of the tasks from 0 to below `count`.
 *
 * @returns the number of runs that were repeated: those that a kill has met, and aborted ones.
 */
export function judgeRuns(marks: readonly Mark[], count: number, faults: readonly Fault[]): { killed: number; aborted: number } {
  const repeats = repeatsOf(marks, count);
  const aborts = marks.filter(({ type, token }) => type === 'aborted' && repeats.has(token));
  for (const { task, token, atMs } of aborts) {
    const isNear = faults.some((fault) => fault.atMs <= atMs && atMs <= fault.atMs + SESSION_MS);
    assert(isNear, `task ${task} was aborted, although no process had ended`);
    repeats.delete(token);
  }
  const killed = repeats.size;
  for (const kill of faults.filter(({ isKill }) => isKill)) for (const token of heldAt(kill, marks, repeats)) repeats.delete(token);
  for (const { task } of repeats.values()) assert.fail(`task ${task} has run again, although no kill has met it`);
  return { killed, aborted: aborts.length };
}

/** Checks that all tasks have run, in order. Returns the next start for each repeated token. */
function repeatsOf(marks: readonly Mark[], count: number): Map<number, Mark> {
  const done = new Set<number>();
  const lastOfTask = new Map<number, Mark>();
  const lastOfLine = new Map<string | number, Mark>();
  const repeats = new Map<number, Mark>();
  for (const mark of marks) {
    const { type, task, key, token } = mark;
    const [before, earlierRun] = [lastOfLine.get(key ?? task), lastOfTask.get(task)];
    if (type === 'end') {
      assert.equal(before?.token, token, `task ${task} has ended after the next run in its line had started`);
      done.add(task);
    }
    if (type !== 'start') continue;
    assert(before === undefined || (before.token < token && before.task <= task), `task ${task} has run after task ${before?.task}`);
    if (earlierRun !== undefined) repeats.set(earlierRun.token, mark);
    lastOfLine.set(key ?? task, mark);
    lastOfTask.set(task, mark);
  }
  assert.equal(done.size, count, 'tasks are missing');
  return repeats;
}

/**
 * Returns the tokens of the repeated runs of a process, which it must have had at its kill.
 *
 * A process has a run until the end is stored, and it stores ends in their order. So it has given
 * up every run that has ended before one which was not repeated.
 */
function heldAt({ pid, atMs }: Fault, marks: readonly Mark[], repeats: ReadonlyMap<number, Mark>): number[] {
  const own = marks.filter((mark) => mark.pid === pid);
  const ends = own.filter(({ type }) => type === 'end');
  const stored = ends.slice(0, ends.findLastIndex(({ token }) => !repeats.has(token)) + 1);
  for (const { task, token } of stored) assert(!repeats.has(token), `task ${task} has run again, although process ${pid} was done with it`);
  const held = own.filter(({ type, token }) => type === 'start' && repeats.has(token));
  assert(held.length <= CONCURRENCY, `${held.length} tasks of process ${pid} have run again, and it can have had only ${CONCURRENCY}`);
  // A process may write a little after the signal was sent.
  const deathMs = Math.max(atMs, own.at(-1)?.atMs ?? 0);
  for (const { task, token } of held)
    assert((repeats.get(token) as Mark).atMs > deathMs, `task ${task} has run again before process ${pid} was killed`);
  return held.map(({ token }) => token);
}

export function judgePermits(marks: readonly Mark[]): void {
  const released = new Set(marks.filter(({ type }) => type === 'released').map(({ token }) => token));
  const startsMs: number[] = [];
  let held = 0;
  for (const { type, token, atMs } of marks) {
    if (type === 'released') held--;
    if (type !== 'granted') continue;
    assert(held < LIMIT.atOnce, `${held + 1} calls have run at once`);
    if (released.has(token)) held++;
    const spanMs = atMs - (startsMs.at(-LIMIT.rate.count) ?? -Infinity);
    assert(spanMs >= LIMIT.rate.perMs - ROUNDING_MS, `${LIMIT.rate.count + 1} calls have started within ${spanMs} ms`);
    startsMs.push(atMs);
  }
}
