/** Section L: queues and limits. */
import type { Mutant } from '../../harness/mutant.ts';

const FOLDER = 'packages/service/src/coordinator';

export const TASK_MUTANTS: readonly Mutant[] = [
  {
    id: 'death-loses-tasks',
    title: 'the tasks of a worker that has died are forgotten',
    origin: 'this code',
    level: 'tasks lives',
    edits: [{ file: `${FOLDER}/queues/machine/runs.ts`, find: 'tasks.filter((task) => task !== failed);', replace: 'tasks.slice(0, 0);' }],
  },
  {
    id: 'given-back-is-done',
    title: 'a run that was interrupted counts as done',
    origin: 'this code',
    level: 'tasks faults',
    edits: [
      {
        file: `${FOLDER}/queues/worker-session.ts`,
        find: 'member.withLease(() => this.#returned.add(run.token))',
        replace: 'this.#succeeded.add(run.token)',
      },
    ],
  },
  {
    id: 'run-outlives-lease',
    title: 'a run goes on when its lease is over, until its session is known to have ended',
    origin: 'this code',
    level: 'tasks faults',
    edits: [{ file: `${FOLDER}/tasks.ts`, find: 'onAbort(this.#lease, this.abort);', replace: 'onAbort(undefined, this.abort);' }],
    test: { file: 'packages/service/test/tasks.test.ts', name: 'is told before its session can expire' },
    survives: 'these tasks read `signal.aborted`, which looks at the lease by itself',
  },
  {
    id: 'living-member-leaves',
    title: 'the tasks of a worker are given to others after a fixed time, although it lives',
    origin: 'this code',
    level: 'tasks faults',
    edits: [
      {
        file: `${FOLDER}/members/member-group.ts`,
        find: 'untilGoneAtLeader(client, path, either)',
        replace:
          'Promise.race([untilGoneAtLeader(client, path, either), new Promise<void>((resolve) => client.clock.setTimer(2_000, resolve))])',
      },
    ],
  },
  {
    id: 'key-not-held',
    title: 'the tasks of a key run side by side',
    origin: 'this code',
    level: 'tasks faults',
    edits: [
      { file: `${FOLDER}/queues/machine/lines.ts`, find: "  if (typeof name === 'string') line.holder = task.number;\n", replace: '' },
    ],
  },
  {
    id: 'retry-loses-place',
    title: 'a task that is tried again goes to the end of its line',
    origin: 'this code',
    level: 'tasks faults',
    edits: [
      {
        file: `${FOLDER}/queues/machine/lines.ts`,
        find: '(isFirst || isHolder ? prepend : append)',
        replace: '(isFirst ? prepend : append)',
      },
    ],
  },
  {
    id: 'token-falls-back',
    title: 'a worker that joins takes the fencing tokens back',
    origin: 'this code',
    level: 'tasks faults',
    edits: [
      { file: `${FOLDER}/queues/machine/queue-machine.ts`, find: 'Math.max(state.lastToken, fencingToken)', replace: 'fencingToken % 8' },
    ],
  },
  {
    id: 'queue-one-too-many',
    title: 'a queue runs one task more than its atOnce',
    origin: 'this code',
    level: 'tasks faults',
    edits: [{ file: `${FOLDER}/queues/machine/runs.ts`, find: 'state.running.size < atOnce', replace: 'state.running.size <= atOnce' }],
  },
  {
    id: 'queue-rate-early',
    title: 'a run counts for half of the span of the rate',
    origin: 'this code',
    level: 'tasks faults',
    edits: [
      { file: `${FOLDER}/queues/machine/runs.ts`, find: "after(perMs, 'refill', count)", replace: "after(perMs / 2, 'refill', count)" },
    ],
  },
  {
    id: 'used-id-forgotten',
    title: 'an id is free again when its task has succeeded',
    origin: 'this code',
    level: 'tasks lives',
    edits: [
      {
        file: `${FOLDER}/queues/machine/tasks.ts`,
        find: 'ids.has(id) || (usedIds.get(id) ?? now) > now',
        replace: 'ids.has(id) || (usedIds.get(id) ?? now) < now',
      },
    ],
  },
  {
    id: 'delay-halved',
    title: 'a deferred task is due after half of its time',
    origin: 'this code',
    level: 'tasks faults',
    edits: [
      {
        file: `${FOLDER}/queues/machine/queue-machine.ts`,
        find: 'defer(state, task, { delayMs: waitMs, atMs }, context)',
        replace: 'defer(state, task, { delayMs: waitMs / 2 }, context)',
      },
    ],
  },
  {
    id: 'no-backoff',
    title: 'a task that has thrown runs again at once',
    origin: 'this code',
    level: 'tasks lives',
    edits: [{ file: `${FOLDER}/queues/machine/queue-machine.ts`, find: '{ delayMs: pauseMs }', replace: '{ delayMs: 0 }' }],
  },
  {
    id: 'pause-ignored',
    title: 'a paused queue gives out tasks',
    origin: 'this code',
    level: 'tasks faults',
    edits: [{ file: `${FOLDER}/queues/machine/runs.ts`, find: '!state.isPaused && ', replace: '' }],
  },
  {
    id: 'cancel-aborts-nothing',
    title: 'a task that is cancelled runs on',
    origin: 'this code',
    level: 'tasks lives',
    edits: [
      {
        file: `${FOLDER}/queues/worker-session.ts`,
        find: 'if (task.more?.isCancelled === true && !run.isCancelled) this.#cancel(run);',
        replace: 'if (run.isCancelled) this.#cancel(run);',
      },
    ],
  },
  {
    id: 'give-back-is-attempt',
    title: 'a task that is given back in order uses an attempt',
    origin: 'this code',
    level: 'tasks lives',
    edits: [
      {
        file: `${FOLDER}/queues/machine/runs.ts`,
        find: '  for (const task of tasks.toReversed()) enqueue',
        replace:
          '  for (const task of tasks) extrasOf(task).attempt = (task.more?.attempt ?? 1) + 1;\n  for (const task of tasks.toReversed()) enqueue',
      },
    ],
  },
  {
    id: 'killer-never-fails',
    title: 'a task that kills its process runs for ever',
    origin: 'this code',
    level: 'tasks lives',
    edits: [
      {
        file: `${FOLDER}/queues/machine/runs.ts`,
        find: 'task.number === alone && hasNoAttemptLeft(task, worker)',
        replace: 'task.number === alone && hasNoAttemptLeft(task, worker) && worker.slots < 0',
      },
    ],
  },
  {
    id: 'neighbour-is-blamed',
    title: 'a death fails a task that was not alone',
    origin: 'this code',
    level: 'tasks lives',
    edits: [
      {
        file: `${FOLDER}/queues/machine/runs.ts`,
        find: 'task.number === alone && hasNoAttemptLeft(task, worker)',
        replace: 'task.number !== alone || hasNoAttemptLeft(task, worker)',
      },
    ],
  },
  {
    id: 'rejected-for-ever',
    title: 'a rejected task is not offered to a later release',
    origin: 'this code',
    level: 'tasks faults',
    edits: [
      {
        file: `${FOLDER}/queues/machine/runs.ts`,
        find: 'state.rejected.size > 0 && state.members.size > 0',
        replace: 'state.rejected.size < 0',
      },
    ],
  },
  {
    id: 'line-left-behind',
    title: 'the line of a key stays when it is empty',
    origin: 'this code',
    level: 'tasks faults',
    edits: [
      {
        file: `${FOLDER}/queues/machine/lines.ts`,
        find: '  if (line.first === null && line.holder === null) state.lines.delete(name);\n',
        replace: '',
      },
    ],
  },
];
