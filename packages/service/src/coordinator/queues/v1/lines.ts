/**
 * The order of waiting tasks. Each key has a line, and so have the tasks without a key for each
 * priority. A line whose first task may start waits for its turn, at the priority of that task.
 */
import { assert } from '@quorate/protocol/internal';
import { append, existing, prepend, unlink } from '../../members/chain.js';
import type { LineName, QueueState, StoredTask, TaskLine } from './state.js';

/**
 * Lets a task wait. One that has its key goes first, and gives the key up.
 *
 * @param isFirst true for a task that had its turn, and could not use it.
 */
export function enqueue(state: QueueState, task: StoredTask, now: number, isFirst = false): void {
  const name = lineNameOf(task);
  let line = state.lines.get(name);
  if (line === undefined) {
    line = { first: null, last: null, previous: null, next: null, holder: null, priority: null };
    state.lines.set(name, line);
  }
  const isHolder = line.holder === task.number;
  if (isHolder) line.holder = null;
  task.atMs = now;
  state.waiting.set(task.number, task);
  (isFirst || isHolder ? prepend : append)(line, state.waiting, task.number);
  arrange(state, name, line);
}

/** Takes the task whose turn it is. It has its key until `enqueue` or `freeKey`. */
export function takeNext(state: QueueState): StoredTask {
  const name = existing(state.turns, state.priorities.at(-1) as number).first as LineName;
  const line = existing(state.lines, name);
  assert(line.holder === null && line.first !== null, 'a line gets a turn only if its first task may start');
  const task = existing(state.waiting, line.first);
  leaveTurns(state, name, line);
  if (typeof name === 'string') line.holder = task.number;
  dequeue(state, task);
  return task;
}

/** Takes a waiting task out of its line. */
export function dequeue(state: QueueState, task: StoredTask): void {
  const name = lineNameOf(task);
  const line = existing(state.lines, name);
  unlink(line, state.waiting, task.number);
  state.waiting.delete(task.number);
  arrange(state, name, line);
}

/** Lets the next task of a key start, if this task has the key. */
export function freeKey(state: QueueState, { number, more }: StoredTask): void {
  const line = more?.key === undefined ? undefined : state.lines.get(more.key);
  if (line?.holder !== number) return;
  line.holder = null;
  arrange(state, more?.key as string, line);
}

function lineNameOf({ more }: StoredTask): LineName {
  return more?.key ?? more?.priority ?? 0;
}

/** Puts a line where it belongs after a change. It keeps its turn if its priority has stayed. */
function arrange(state: QueueState, name: LineName, line: TaskLine): void {
  const priority = line.first === null || line.holder !== null ? null : (existing(state.waiting, line.first).more?.priority ?? 0);
  if (priority !== line.priority) {
    leaveTurns(state, name, line);
    if (priority !== null) joinTurns(state, name, line, priority);
  }
  if (line.first === null && line.holder === null) state.lines.delete(name);
}

function joinTurns({ lines, turns, priorities }: QueueState, name: LineName, line: TaskLine, priority: number): void {
  let chain = turns.get(priority);
  if (chain === undefined) {
    chain = { first: null, last: null };
    turns.set(priority, chain);
    priorities.splice(priorities.findLastIndex((other) => other < priority) + 1, 0, priority);
  }
  append(chain, lines, name);
  line.priority = priority;
}

function leaveTurns({ lines, turns, priorities }: QueueState, name: LineName, line: TaskLine): void {
  const { priority } = line;
  if (priority === null) return;
  const chain = existing(turns, priority);
  unlink(chain, lines, name);
  line.priority = null;
  if (chain.first !== null) return;
  turns.delete(priority);
  priorities.splice(priorities.lastIndexOf(priority), 1);
}
