/** The tests in which a close or another call comes while a store is at work. */
import { oneIn } from '@quorate/ports/internal';
import { between } from '../../world/random-streams.js';
import { randomBytes } from '../random-bytes.js';
import type { Trial } from '../trial.js';
import { Caller } from './caller.js';
import { at, runOf, type StoreClause, type TestedStore } from './tested-store.js';

const REAL_MOMENTS = 32;
const VIRTUAL_MOMENTS = 64;
/** The extra time for the last writes of a closed store: once in a recheck, often if virtual. */
const PAUSE_MS = 250;
const VIRTUAL_PAUSES = 40;

/** The attempts in a row in which an append must be late. A real disk is sometimes slow. */
const DELAY_ATTEMPTS = 5;
/** An append is late if it takes this many times as long as alone, and a margin more. */
const DELAY_FACTOR = 3;
const DELAY_MARGIN = { realMs: 15, virtualMs: 2 };

type Calls = (caller: Caller) => void;

/** The calls that a close interrupts. The log ends with two txns in each of two epochs. */
const INTERRUPTED: Readonly<Record<string, Calls>> = {
  'a close during appends and truncations leaves a prefix of them'(caller) {
    caller.append({ txns: 3 });
    caller.truncate(6);
    caller.append({ txns: 4 });
    caller.append({ txns: 1 });
  },
  'a close while an epoch or the mark is saved leaves the old or the new one'(caller) {
    caller.append();
    caller.saveMark();
    caller.saveEpochs();
  },
  'a close during installSnapshot leaves the old or the new history'(caller) {
    caller.installSnapshot(3);
    caller.append();
  },
  'a close during saveSnapshot loses nothing'(caller) {
    caller.saveSnapshot(1);
    caller.append();
  },
  'a snapshot is not recovered with a log that earlier calls replace'(caller) {
    // These calls keep the log lane busy, so that the snapshot can overtake the truncation.
    for (let i = 0; i < 3; i++) caller.saveEpochs();
    caller.truncate(2);
    caller.append();
    caller.saveSnapshot(0, 1);
  },
};

/** The calls that come while a snapshot is saved. */
const DURING_SAVE: Readonly<Record<string, Calls>> = {
  'saveSnapshot keeps the changes that are made to the log at any moment of it'(caller) {
    caller.truncate(1);
    caller.append();
    caller.saveEpochs();
  },
  'installSnapshot supersedes a saveSnapshot at any moment of it': (caller) => caller.installSnapshot(1, 1),
};

/** Counts the steps that some calls take. Then makes them again for each moment, and steps in. */
async function atEachMoment(
  store: TestedStore,
  trial: Trial,
  calls: Calls,
  stepIn: (caller: Caller, steps: number) => Promise<void>,
): Promise<void> {
  const caller = new Caller(store, trial);
  const begin = async (): Promise<void> => {
    caller.append();
    caller.append({ isNewEpoch: true });
    await caller.untilIdle();
    calls(caller);
  };
  let steps = 0;
  // The second time may take longer, because it has something to replace.
  for (let rehearsal = 0; rehearsal < 2; rehearsal++) {
    await begin();
    steps = await countSteps(store, caller);
  }
  for (const moment of store.stepper.drawMoments(steps, trial.isVirtual || trial.isRecheck ? VIRTUAL_MOMENTS : REAL_MOMENTS)) {
    await begin();
    await store.stepper.take(moment);
    await stepIn(caller, steps);
    await caller.restart();
  }
}

async function countSteps(store: TestedStore, caller: Caller): Promise<number> {
  const steps = await store.stepper.countUntil(() => caller.isIdle);
  await caller.untilIdle();
  return steps;
}

/** Closes the store, and waits: writes that take about `steps` may still be on their way. */
async function interrupt(store: TestedStore, trial: Trial, steps: number): Promise<void> {
  store.close();
  await store.stepper.take(steps);
  await trial.settle();
  if (trial.isRecheck) await trial.wait(PAUSE_MS);
  if (trial.isVirtual) for (let i = 0; i < VIRTUAL_PAUSES; i++) await trial.wait(PAUSE_MS);
}

/** Appends a txn, and measures the time until it is durable. */
async function timeAppend(store: TestedStore, trial: Trial, counter: number, onDone?: () => void): Promise<{ ms: number; steps: number }> {
  const startMs = trial.now();
  let ms = -1;
  store.storage.append(runOf(at(counter), counter), () => {
    ms = trial.now() - startMs;
    onDone?.();
  });
  const steps = await store.stepper.countUntil(() => ms >= 0);
  await trial.until(() => ms >= 0, 'the callback of append');
  return { ms, steps };
}

/** Returns true if an append completes after a snapshot, and takes much longer than alone. */
async function waitsForSnapshot(store: TestedStore, trial: Trial, counter: number): Promise<boolean> {
  const alone = await timeAppend(store, trial, counter);
  const pieces = Array.from({ length: 256 }, () => randomBytes(trial.random, 64));
  let [isSaved, wasLast] = [false, false];
  trial.allowFor(pieces.length);
  store.storage.saveSnapshot(at(counter), pieces.values(), () => (isSaved = true));
  const beside = await timeAppend(store, trial, counter + 1, () => (wasLast = isSaved));
  await trial.until(() => isSaved, 'the callback of saveSnapshot');
  // A store without timers takes no virtual time.
  if (trial.isVirtual && beside.ms === 0) return wasLast && beside.steps > DELAY_FACTOR * alone.steps;
  return wasLast && beside.ms > DELAY_FACTOR * alone.ms + (trial.isVirtual ? DELAY_MARGIN.virtualMs : DELAY_MARGIN.realMs);
}

export const overlapClauses: readonly StoreClause[] = [
  ...Object.entries(INTERRUPTED).map(
    ([name, calls]): StoreClause => ({
      name,
      kind: 'expensive',
      needsRecheck: true,
      check: ({ store }, trial) => atEachMoment(store, trial, calls, (_, steps) => interrupt(store, trial, steps)),
    }),
  ),
  ...Object.entries(DURING_SAVE).map(
    ([name, calls]): StoreClause => ({
      name,
      kind: 'expensive',
      check({ store }, trial) {
        const save: Calls = (caller) => caller.saveSnapshot(2);
        return atEachMoment(store, trial, save, (caller) => {
          calls(caller);
          return caller.untilIdle();
        });
      },
    }),
  ),
  {
    name: 'a close during recover loses nothing',
    kind: 'expensive',
    needsRecheck: true,
    async check({ store }, trial) {
      const caller = new Caller(store, trial);
      caller.installSnapshot(0);
      caller.saveEpochs();
      await caller.untilIdle();
      let isRecovered = false;
      await store.reopen();
      store.storage.recover(() => (isRecovered = true));
      const steps = await store.stepper.countUntil(() => isRecovered);
      for (const moment of store.stepper.drawMoments(steps, REAL_MOMENTS)) {
        await store.reopen();
        store.storage.recover(() => {});
        await store.stepper.take(moment);
        await interrupt(store, trial, steps);
        await caller.restart();
      }
    },
  },
  {
    name: 'a callback may make the next call, or close the store',
    needsRecheck: true,
    async check({ store }, trial) {
      const caller = new Caller(store, trial);
      let left = 8;
      caller.onCompleted = () => left-- > 0 && caller.append();
      caller.append();
      const steps = await countSteps(store, caller);
      // The first call is often written alone, and the others as one batch.
      for (left of [1, 2]) {
        caller.onCompleted = () => --left === 0 && store.close();
        for (let i = 0; i < 4; i++) caller.append();
        await trial.until(() => left <= 0, 'the callback of append');
        await interrupt(store, trial, steps);
        await caller.restart();
      }
    },
  },
  {
    name: 'saveSnapshot does not delay the log lane',
    kind: 'expensive',
    async check({ store }, trial) {
      for (let attempt = 0; attempt < DELAY_ATTEMPTS; attempt++) if (!(await waitsForSnapshot(store, trial, 1 + 2 * attempt))) return;
      throw trial.error({ detail: `an append waited for the end of a slow saveSnapshot, ${DELAY_ATTEMPTS} times in a row` });
    },
  },
  {
    name: 'generated calls that overlap, and closes among them, leave a prefix of the calls',
    kind: 'generated',
    needsRecheck: true,
    async check({ store }, trial) {
      const { random } = trial;
      const caller = new Caller(store, trial);
      caller.append();
      const steps = await countSteps(store, caller);
      for (let lives = trial.isVirtual ? 12 : 3; lives > 0; lives--) {
        const calls = between(random, 2, 8);
        for (let call = 0; call < calls; call++) {
          caller.callAtRandom();
          if (oneIn(random, 6)) await caller.readLog();
          if (oneIn(random, 2)) await store.stepper.take(between(random, 0, 2 * steps));
        }
        await store.stepper.take(between(random, 0, 2 * steps));
        await (lives % 3 === 1 ? caller.untilIdle() : interrupt(store, trial, calls * steps));
        await caller.restart();
      }
    },
  },
];
