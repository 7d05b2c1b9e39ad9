/** The rules that the state of a queue keeps after every command. */
import assert from 'node:assert/strict';
import { TASK_STATES } from '../../../packages/recipes/src/formats/queue-summary.ts';
import type { Chain, Link } from '../../../packages/service/src/coordinator/members/chain.ts';
import { sizeOf } from '../../../packages/service/src/coordinator/queues/machine/footprint.ts';
import { idOf } from '../../../packages/service/src/coordinator/queues/machine/ids.ts';
import type { QueueState } from '../../../packages/service/src/coordinator/queues/machine/state.ts';
import { isAwaited } from '../../../packages/service/src/coordinator/queues/machine/waiters.ts';

export function checkQueue(state: QueueState): void {
  const { waiting, running, deferred, lines, readyByPriority, members, limit } = state;
  const tasks = TASK_STATES.flatMap((at) => [...state[at].values()]);
  assert.equal(new Set(tasks.map(({ sequence }) => sequence)).size, tasks.length, 'a task is in one state');
  const bytes = tasks.reduce((sum, { data, extras }) => sum + sizeOf(data, extras), 0);
  assert.equal(state.bytes, bytes);
  const idsOf = (isWithdrawn: boolean) =>
    tasks
      .filter(({ extras }) => extras?.id !== undefined && (extras.withdrawn !== undefined) === isWithdrawn)
      .map((task) => [idOf(task), task.sequence])
      .sort();
  assert.deepEqual([[...state.ids].sort(), [...state.withdrawnIds].sort()], [idsOf(false), idsOf(true)]);
  for (const task of tasks) {
    assert(task.extras?.withdrawn === undefined || running.has(task.sequence), 'only a running task is withdrawn');
    assert(task.extras?.isBehindNamesake !== true || state.withdrawnIds.has(idOf(task)), 'no task waits for a run that has ended');
  }
  assert.equal(new Set([...running.values()].map(idOf)).size, running.size, 'two tasks with one id never run together');
  assert.equal(state.deferredWithPriority, [...deferred.values()].filter(({ extras }) => extras?.priority !== undefined).length);
  const waiters = tasks.flatMap(({ sequence, extras }) => [...(extras?.waiters ?? [])].map((waiter) => [waiter, sequence]));
  assert.deepEqual([...state.waiters].filter(([, awaited]) => typeof awaited === 'number').sort(), waiters.sort());
  assert(![...state.failed.values()].some(isAwaited), 'nobody waits for a task that has failed');

  const inLines = [...lines.values()].flatMap((line) => walk(line, waiting));
  assert.deepEqual(inLines.sort(), [...waiting.keys()].sort(), 'each waiting task is in one line');
  for (const [name, { first, holder }] of lines) {
    assert(holder === null ? first !== null : running.has(holder) || deferred.has(holder), 'a line is in use');
    const priority = waiting.get(first ?? 0)?.extras?.priority ?? 0;
    const places = [...readyByPriority].filter(([, chain]) => walk(chain, lines).includes(name)).map(([each]) => each);
    assert.deepEqual(places, holder === null ? [priority] : [], 'a line is ready if its first task may start');
  }
  const priorities = [...readyByPriority.keys()].sort((a, b) => a - b);
  assert.deepEqual(state.priorities, priorities);
  for (const { sequence, extras } of running.values())
    if (extras?.key !== undefined) assert.equal(lines.get(extras.key)?.holder, sequence, 'a task that runs has its key');

  const runs = [...members.values()].flatMap((worker) => [...worker.runs.values()]);
  assert.deepEqual(runs.map(({ sequence }) => sequence).sort(), [...running.keys()].sort(), 'each running task has one worker');
  assert.equal(state.startsInWindow.reserved, runs.filter(({ hasPermit }) => hasPermit).length);
  for (const { claims } of members.values())
    for (const sequence of claims) assert(state.rejected.has(sequence), 'a claimed task is rejected');
  const hasSlot = [...members.values()].some(({ runs, slots, isReserved, isLagging }) => !isReserved && !isLagging && runs.size < slots);
  const isHeld = state.isPaused || state.isGathering || state.postponedUntilMs !== null || running.size >= limit.atOnce || limit.perMs > 0;
  assert(!hasSlot || isHeld || readyByPriority.size === 0, 'no task waits that could run');
}

/** Returns the keys of a chain, and checks its links. */
export function walk<Key>({ first, last }: Chain<Key>, links: ReadonlyMap<Key, Link<Key>>): Key[] {
  const keys: Key[] = [];
  for (let key = first; key !== null; key = (links.get(key) as Link<Key>).next) {
    assert.equal(links.get(key)?.previous, keys.at(-1) ?? null);
    keys.push(key);
  }
  assert.equal(last, keys.at(-1) ?? null);
  return keys;
}
