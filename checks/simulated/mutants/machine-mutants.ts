/** Section K: replicated state machines. */
import type { Mutant } from '../../harness/mutant.ts';

const CORE = 'packages/machine/src/core';
const COMMON = { origin: 'this code', level: 'machine zab' } as const;

export const MACHINE_MUTANTS: readonly Mutant[] = [
  {
    ...COMMON,
    id: 'timer-fires-early',
    title: 'an entry fires the timers that are almost due',
    edits: [{ file: `${CORE}/state/replicated-state.ts`, find: 'timer.dueMs > ledger.timeMs', replace: 'timer.dueMs > ledger.timeMs + 5' }],
    expects: 'Timers',
  },
  {
    ...COMMON,
    id: 'key-replaces-nothing',
    title: 'a timer stays although another has taken its key',
    edits: [{ file: `${CORE}/state/timers.ts`, find: '    cancelTimer(timers, key);\n', replace: '' }],
    expects: 'Timers',
  },
  {
    ...COMMON,
    id: 'timer-waits-for-a-call',
    title: 'no replica appends an entry for a timer that is due',
    edits: [
      {
        file: `${CORE}/replica/planner.ts`,
        find: 'if (timer === undefined || must',
        replace: 'if (timer === undefined || rank >= 0 || must',
      },
    ],
    expects: 'Timers',
  },
  {
    ...COMMON,
    id: 'thrown-command-acts',
    title: 'the timers and effects of a command count although it has thrown',
    edits: [
      { file: `${CORE}/state/command-runner.ts`, find: '} catch (thrown) {\n      this.acts = NO_ACTS;', replace: '} catch (thrown) {' },
    ],
  },
  {
    ...COMMON,
    id: 'monitor-outlives-replica',
    title: 'the monitors of a replica that is gone never fire',
    level: 'machine client',
    edits: [{ file: `${CORE}/state/ledger.ts`, find: '  triggerMonitors(ledger.timers, session, ledger.timeMs);\n', replace: '' }],
    expects: 'Monitors',
  },
  {
    ...COMMON,
    id: 'lease-never-ends',
    title: 'a replica that is cut off goes on handling effects',
    edits: [{ file: `${CORE}/replica/presence.ts`, find: 'return this.#hasLease && ', replace: 'return this.#lease !== undefined && ' }],
    expects: 'Effects',
  },
  {
    ...COMMON,
    id: 'running-handler-is-released',
    title: 'a replica gives up a name of effects while its removed handler still runs',
    edits: [
      { file: `${CORE}/replica/dispatcher.ts`, find: ', ...this.#handled.keys(), ...running])]', replace: ', ...this.#handled.keys()])]' },
      { file: `${CORE}/replica/dispatcher.ts`, find: '    this.#running.abort(reason);\n', replace: '' },
    ],
    expects: 'Effects',
  },
  {
    ...COMMON,
    id: 'failed-effect-is-done',
    title: 'an effect counts as handled after its second failure',
    edits: [
      {
        file: `${CORE}/replica/dispatcher.ts`,
        find: 'else if (failure === undefined)',
        replace: 'else if (failure === undefined || attempt > 1)',
      },
    ],
    expects: 'Effects',
  },
  {
    ...COMMON,
    id: 'done-drops-siblings',
    title: 'the report of one effect also drops the later effects of its command',
    edits: [{ file: `${CORE}/state/replicated-state.ts`, find: '{ index, ordinal })', replace: '{ index, ordinal: Infinity })' }],
    expects: 'Effects',
  },
  {
    ...COMMON,
    id: 'id-expires-early',
    title: 'the time at which an id was used is rounded down',
    edits: [{ file: `${CORE}/state/used-ids.ts`, find: 'Math.ceil(timeMs / 1_000)', replace: 'Math.floor(timeMs / 1_000)' }],
    expects: 'ExactlyOnce',
  },
  {
    ...COMMON,
    id: 'snapshot-of-live-copy',
    title: 'a snapshot shows the live copy, which has gone on since it was asked for',
    edits: [{ file: `${CORE}/replica/state-copies.ts`, find: 'of this.speaker.snapshot()', replace: 'of this.live.snapshot()' }],
    test: { file: 'packages/machine/test/copies.test.ts', name: 'the snapshot is of its moment' },
    survives: 'simulated states are small, so the live copy is seldom ahead when the snapshot is made',
  },
  {
    ...COMMON,
    id: 'format-begins-without-one',
    title: 'format 2 begins although a replica has not offered it',
    edits: [{ file: `${CORE}/replica/agreement.ts`, find: 'offers.length < sessions.length', replace: 'offers.length === 0' }],
    test: { file: 'packages/machine/test/replicas.test.ts', name: 'begins once all replicas have it' },
    survives: 'a replica with formatMax: 1 may also miss the founding, so its refusal is no fault',
  },
];
