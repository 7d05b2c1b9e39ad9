/** Section L: queues and limits. */
import type { Mutant } from '../../harness/mutant.ts';

const FOLDER = 'packages/service/src/coordinator';

export const TASK_MUTANTS: readonly Mutant[] = [
  {
    id: 'death-loses-tasks',
    title: 'the tasks of a worker that has died are forgotten',
    origin: 'this code',
    level: 'tasks lives',
    edits: [
      {
        file: `${FOLDER}/queues/machine/runs.ts`,
        find: 'defer(state, task, { delayMs: PAUSE_MS }, context);',
        replace: 'drop(state, task, context);',
      },
    ],
  },
  {
    id: 'given-back-is-done',
    title: 'a run that was interrupted counts as done',
    origin: 'this code',
    level: 'tasks faults',
    edits: [
      {
        file: `${FOLDER}/queues/run-reports.ts`,
        find: 'this.#interrupted.add([run.token, result])',
        replace: 'this.#succeeded.add([run.token, value])',
      },
    ],
  },
  {
    id: 'run-outlives-lease',
    title: 'a run goes on when its lease is over, until its session is known to have ended',
    origin: 'this code',
    level: 'tasks faults',
    edits: [{ file: `${FOLDER}/tasks.ts`, find: 'onAbort(lease, ', replace: 'onAbort(undefined, ' }],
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
    edits: [{ file: `${FOLDER}/queues/machine/lines.ts`, find: '  if (isKeyLine(name)) line.holder = task.sequence;\n', replace: '' }],
  },
  {
    id: 'retry-loses-place',
    title: 'a task that is tried again goes to the end of its line',
    origin: 'this code',
    level: 'tasks faults',
    edits: [{ file: `${FOLDER}/queues/machine/lines.ts`, find: "place === 'front' || isHolder", replace: "place === 'front'" }],
  },
  {
    id: 'token-falls-back',
    title: 'a worker that joins takes the fencing tokens back',
    origin: 'this code',
    level: 'tasks faults',
    edits: [
      { file: `${FOLDER}/queues/machine/worker-commands.ts`, find: 'Math.max(state.lastToken, fencingToken)', replace: 'fencingToken % 8' },
    ],
  },
  {
    id: 'queue-one-too-many',
    title: 'a queue runs one task more than its atOnce',
    origin: 'this code',
    level: 'tasks faults',
    edits: [
      { file: `${FOLDER}/queues/machine/assignment.ts`, find: 'running.size >= limit.atOnce', replace: 'running.size > limit.atOnce' },
    ],
  },
  {
    id: 'queue-rate-early',
    title: 'a run counts for half of the span of the rate',
    origin: 'this code',
    level: 'tasks faults',
    edits: [
      {
        file: `${FOLDER}/queues/machine/assignment.ts`,
        find: 'timeUntilRoom(startsInWindow, limit,',
        replace: 'timeUntilRoom(startsInWindow, { ...limit, perMs: limit.perMs / 2 },',
      },
    ],
  },
  {
    id: 'used-id-forgotten',
    title: 'an id is free again when its task has succeeded',
    origin: 'this code',
    level: 'tasks lives',
    edits: [{ file: `${FOLDER}/queues/machine/ids.ts`, find: '(usedIds.get(id) ?? now) > now', replace: '(usedIds.get(id) ?? now) < now' }],
  },
  {
    id: 'delay-halved',
    title: 'a deferred task is due after half of its time',
    origin: 'this code',
    level: 'tasks faults',
    edits: [
      {
        file: `${FOLDER}/queues/machine/admission.ts`,
        find: 'defer(state, task, delay, context)',
        replace: 'defer(state, task, { delayMs: delay.delayMs / 2 }, context)',
      },
    ],
  },
  {
    id: 'no-backoff',
    title: 'a task that has thrown runs again at once',
    origin: 'this code',
    level: 'tasks lives',
    edits: [{ file: `${FOLDER}/queues/machine/worker-commands.ts`, find: '{ delayMs: pauseMs }', replace: '{ delayMs: 0 }' }],
  },
  {
    id: 'pause-ignored',
    title: 'a paused queue gives out tasks',
    origin: 'this code',
    level: 'tasks faults',
    edits: [{ file: `${FOLDER}/queues/machine/assignment.ts`, find: 'state.isPaused || ', replace: '' }],
  },
  {
    id: 'cancel-aborts-nothing',
    title: 'a task that is cancelled runs on',
    origin: 'this code',
    level: 'tasks lives',
    edits: [
      { file: `${FOLDER}/queues/worker-session.ts`, find: "if (withdrawn === 'cancelled')", replace: 'if (withdrawn === undefined)' },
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
        find: 'extras.interruptions = earlier + 1;',
        replace: 'extras.attempt = (extras.attempt ?? 1) + 1;',
      },
    ],
  },
  {
    id: 'killer-never-fails',
    title: 'a task that kills its process runs for ever',
    origin: 'this code',
    level: 'tasks lives',
    edits: [
      { file: `${FOLDER}/queues/machine/runs.ts`, find: 'extras.deaths >= DEATHS_MAX || attempt >= attempts', replace: 'attempts < 0' },
    ],
  },
  {
    id: 'neighbour-is-blamed',
    title: 'a death uses an attempt of a task that was not alone',
    origin: 'this code',
    level: 'tasks lives',
    edits: [{ file: `${FOLDER}/queues/machine/runs.ts`, find: '  if (run.isAlone) {', replace: '  if (extras.deaths > 0) {' }],
  },
  {
    id: 'rejected-for-ever',
    title: 'a rejected task is not offered to a later release',
    origin: 'this code',
    level: 'tasks faults',
    edits: [{ file: `${FOLDER}/queues/machine/assignment.ts`, find: 'state.rejected.size > 0', replace: 'state.rejected.size < 0' }],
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
  {
    id: 'kill-after-close-is-death',
    title: 'a worker that is killed during its shutdown has died',
    origin: 'this code',
    level: 'tasks lives',
    edits: [{ file: `${FOLDER}/queues/machine/worker-commands.ts`, find: 'isOrderly || slots === 0', replace: 'isOrderly' }],
  },
  {
    id: 'wrapped-abort-is-attempt',
    title: 'an error that hides a shutdown uses an attempt',
    origin: 'this code',
    level: 'tasks lives',
    edits: [{ file: `${FOLDER}/runs/ends.ts`, find: "(isCutShort(run) || run.exit === 'threw')", replace: 'isCutShort(run)' }],
  },
  {
    id: 'crash-is-free',
    title: 'a task whose crash handler closes the coordinator runs for ever',
    origin: 'this code',
    level: 'tasks lives',
    edits: [{ file: `${FOLDER}/runs/ends.ts`, find: "end: 'crashed', cost: 'death'", replace: "end: 'crashed', cost: 'interruption'" }],
  },
  {
    id: 'block-is-free',
    title: 'a task that blocks until its lease is over runs for ever',
    origin: 'this code',
    level: 'tasks lives',
    edits: [{ file: `${FOLDER}/runs/ends.ts`, find: "end: 'blocked', cost: 'death'", replace: "end: 'blocked', cost: 'interruption'" }],
  },
  {
    id: 'namesakes-overlap',
    title: 'a task starts while the one that it replaces still runs',
    origin: 'this code',
    level: 'tasks lives',
    edits: [
      { file: `${FOLDER}/queues/machine/assignment.ts`, find: 'state.withdrawnIds.has(extras.id)', replace: 'state.withdrawnIds.size < 0' },
    ],
  },
];
