/** Jobs, task queues and replicated state machines. */
import type { Mutant } from '../../harness/mutant.ts';

const COORDINATOR = 'packages/service/src/coordinator';
const MACHINE = 'packages/machine/src/core';
const LOG_READER = 'packages/machine/src/znodes/log-reader.ts';
const MISSED_RESTORES = 'packages/machine/test/znodes/missed-restores.test.ts';

export const SERVICE_MUTANTS: readonly Mutant[] = [
  {
    id: 'outage-counted-whole',
    title: 'every time of an outage is counted, in one turn of the event loop',
    origin: 'Quorate 0.3.0',
    level: 'lives',
    edits: [
      {
        file: 'packages/service/src/coordinator/jobs/job-plan.ts',
        find: 'ms <= lastMs && count < COUNTED_MAX && days < COUNTED_DAYS_MAX;',
        replace: 'ms <= lastMs;',
      },
    ],
  },
  {
    id: 'interval-from-last-time',
    title: 'an interval counts from the time up to which its job is done',
    origin: 'this code',
    level: 'lives with options',
    edits: [
      {
        file: 'packages/service/src/cron/plain-schedules.ts',
        find: '(Math.floor(afterMs / everyMs) + 1) * everyMs',
        replace: 'afterMs + everyMs',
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
        file: `${COORDINATOR}/queues/machine/lines.ts`,
        find: '  if (line.first === null && line.holder === null) state.lines.delete(name);\n',
        replace: '',
      },
    ],
  },
  {
    id: 'block-is-free',
    title: 'a task that blocks until its lease is over runs for ever',
    origin: 'this code',
    level: 'tasks lives',
    edits: [
      { file: `${COORDINATOR}/runs/ends.ts`, find: "end: 'blocked', cost: 'death'", replace: "end: 'blocked', cost: 'interruption'" },
    ],
  },
  {
    id: 'timer-fires-early',
    title: 'an entry fires the timers that are almost due',
    origin: 'this code',
    level: 'machine zab',
    edits: [
      { file: `${MACHINE}/state/replicated-state.ts`, find: 'timer.dueMs > ledger.timeMs', replace: 'timer.dueMs > ledger.timeMs + 5' },
    ],
  },
  {
    id: 'done-drops-siblings',
    title: 'the report of one effect also drops the later effects of its command',
    origin: 'this code',
    level: 'machine zab',
    edits: [{ file: `${MACHINE}/state/replicated-state.ts`, find: '{ index, ordinal })', replace: '{ index, ordinal: Infinity })' }],
  },
  {
    id: 'id-expires-early',
    title: 'the time at which an id was used is rounded down',
    origin: 'this code',
    level: 'machine zab',
    edits: [{ file: `${MACHINE}/state/used-ids.ts`, find: 'Math.ceil(timeMs / 1_000)', replace: 'Math.floor(timeMs / 1_000)' }],
  },
  {
    id: 'restore-missed',
    guardsWrites: true,
    title: 'a replica takes a snapshot that lacks its last txn',
    origin: 'Quorate 0.9.0',
    test: { file: MISSED_RESTORES, name: 'a reader stops after every restore that loses what it has read' },
    edits: [{ file: LOG_READER, find: '!hasLastTxn({ read: this.epochs, covered })', replace: 'false' }],
  },
  {
    id: 'epoch-used-again',
    title: 'two epochs with the same number count as one',
    origin: 'this code',
    test: { file: MISSED_RESTORES, name: 'an epoch whose number is used again' },
    edits: [{ file: `${MACHINE}/epoch-ends.ts`, find: 'sinceMs === beganMs', replace: 'true' }],
  },
  {
    id: 'epochs-vouch',
    title: 'a replica keeps its state if the list of a snapshot does not contradict it',
    origin: 'this code',
    test: { file: 'packages/machine/test/znodes/other-history.test.ts', name: 'a list of epochs does not vouch for a reader' },
    edits: [
      {
        file: LOG_READER,
        find: 'this.#isUnproven = true;',
        replace: 'this.#isUnproven = !hasLastTxn({ read: this.epochs, covered: epochEndsIn(now.snapshot?.epochs) });',
      },
    ],
  },
];
