/**
 * The order of waiting tasks. Each key has a line, and so have the tasks without a key for each
 * priority. A line whose first task may start is ready, at the priority of that task.
 */
import { assert } from '@quorate/protocol/internal';
import { append, existing, prepend, unlink } from '../../members/chain.js';
import { enter, type LineName, type QueueState, type StoredTask, type TaskLine } from './state.js';

/** Lets a task wait. One that has its key always goes to the front, and gives the key up. */
export function enqueue(state: QueueState, task: StoredTask, now: number, place: 'front' | 'back' = 'back'): void {
  const name = lineNameOf(task);
  const line = lineOf(state, name);
  const isHolder = line.holder === task.sequence;
  if (isHolder) line.holder = null;
  enter(state, 'waiting', task, now);
  (place === 'front' || isHolder ? prepend : append)(line, state.waiting, task.sequence);
  arrange(state, name, line);
}

/** Takes the task that is next. It has its key until `enqueue` or `freeKey`. */
export function takeNext(state: QueueState): StoredTask {
  const name = existing(state.readyByPriority, state.priorities.at(-1) as number).first as LineName;
  const line = existing(state.lines, name);
  assert(line.holder === null && line.first !== null, 'a line is ready only if its first task may start');
  const task = existing(state.waiting, line.first);
  leaveReady(state, name, line);
  if (isKeyLine(name)) line.holder = task.sequence;
  dequeue(state, task);
  return task;
}

/** Takes a waiting task out of its line. */
export function dequeue(state: QueueState, task: StoredTask): void {
  const name = lineNameOf(task);
  const line = existing(state.lines, name);
  unlink(line, state.waiting, task.sequence);
  state.waiting.delete(task.sequence);
  arrange(state, name, line);
}

/** Gives its key to a task that is in no line. Returns false if another task has it. */
export function takeKey(state: QueueState, task: StoredTask): boolean {
  const name = lineNameOf(task);
  if (!isKeyLine(name)) return true;
  const line = lineOf(state, name);
  if (line.holder !== null) return false;
  line.holder = task.sequence;
  arrange(state, name, line);
  return true;
}

/** Lets the next task of a key start, if this task has the key. */
export function freeKey(state: QueueState, task: StoredTask): void {
  const name = lineNameOf(task);
  const line = state.lines.get(name);
  if (line?.holder !== task.sequence) return;
  line.holder = null;
  arrange(state, name, line);
}

/** Applies a new priority of a waiting task that stays in its line. */
export function rearrange(state: QueueState, task: StoredTask): void {
  const name = lineNameOf(task);
  arrange(state, name, existing(state.lines, name));
}

export function lineNameOf({ extras }: Pick<StoredTask, 'extras'>): LineName {
  return extras?.key ?? extras?.priority ?? 0;
}

function isKeyLine(name: LineName): name is string {
  return typeof name === 'string';
}

function lineOf({ lines }: QueueState, name: LineName): TaskLine {
  const line = lines.get(name) ?? { first: null, last: null, previous: null, next: null, holder: null, priority: null };
  lines.set(name, line);
  return line;
}

/** Puts a line where it belongs after a change. It keeps its place if its priority has stayed. */
function arrange(state: QueueState, name: LineName, line: TaskLine): void {
  const priority = line.first === null || line.holder !== null ? null : (existing(state.waiting, line.first).extras?.priority ?? 0);
  if (priority !== line.priority) {
    leaveReady(state, name, line);
    if (priority !== null) joinReady(state, name, line, priority);
  }
  if (line.first === null && line.holder === null) state.lines.delete(name);
}

function joinReady({ lines, readyByPriority, priorities }: QueueState, name: LineName, line: TaskLine, priority: number): void {
  let chain = readyByPriority.get(priority);
  if (chain === undefined) {
    chain = { first: null, last: null };
    readyByPriority.set(priority, chain);
    priorities.splice(priorities.findLastIndex((other) => other < priority) + 1, 0, priority);
  }
  append(chain, lines, name);
  line.priority = priority;
}

function leaveReady({ lines, readyByPriority, priorities }: QueueState, name: LineName, line: TaskLine): void {
  const { priority } = line;
  if (priority === null) return;
  const chain = existing(readyByPriority, priority);
  unlink(chain, lines, name);
  line.priority = null;
  if (chain.first !== null) return;
  readyByPriority.delete(priority);
  priorities.splice(priorities.lastIndexOf(priority), 1);
}
