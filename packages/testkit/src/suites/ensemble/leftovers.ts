/** Checks that a part leaves no timer running. */
import { type Clock, platformWarning } from '@quorate/ports/internal';
import { type PendingTimer, watchTimers } from '../../platform/timer-watch.js';
import type { SuiteWorld, Trial } from '../trial.js';

const RULE = 'no timer outlives stop or close';
/** The time for which real timers are observed, to see whether they set others. */
const OBSERVE_MS = 1_500;
/** The multiple of `timeoutMs` for which a stopped part may retry, for example to send a close. */
const LINGER_TIMEOUTS = 5;
const POLL_MS = 10;
const VIRTUAL_STEPS = 100;

/**
 * Runs a task that starts and stops the part, closes the world, and fails if a timer still repeats.
 * The part must have run and stopped before, so that what its instances share is not blamed.
 */
export function withoutLeftovers(world: SuiteWorld, trial: Trial, task: () => Promise<void>): Promise<void> {
  if (!trial.canCloseWorld) return task();
  return trial.isVirtual ? inVirtualTime(world.clock as Clock, trial, task) : inRealTime(trial, task);
}

async function inVirtualTime(clock: Clock, trial: Trial, task: () => Promise<void>): Promise<void> {
  const before = await repeatingTimers(clock, trial);
  await task();
  await trial.closeWorld();
  const after = await repeatingTimers(clock, trial);
  if (after.length <= before.length) return;
  const detail = `the timers that repeat on the world's clock have grown from ${before.length} to ${after.length}`;
  throw trial.error({ rule: RULE, detail: `${detail}. One has a delay of ${after.at(-1)} ms` });
}

/** Lets time pass. Returns the delays of the timers that were set meanwhile, and are pending. */
async function repeatingTimers(clock: Clock, trial: Trial): Promise<number[]> {
  const pending = new Set<{ readonly delayMs: number }>();
  const { setTimer } = clock;
  const counting: Clock['setTimer'] = (delayMs, task) => {
    const entry = { delayMs };
    const timer = setTimer.call(clock, delayMs, () => pending.delete(entry) && task());
    pending.add(entry);
    return { cancel: () => pending.delete(entry) && timer.cancel() };
  };
  const stepMs = (LINGER_TIMEOUTS * trial.timeoutMs) / VIRTUAL_STEPS;
  // The last messages may still set timers that fire only once.
  await trial.wait(stepMs);
  Reflect.set(clock, 'setTimer', counting);
  try {
    for (let step = 1; step < VIRTUAL_STEPS; step++) await trial.wait(stepMs);
  } finally {
    Reflect.set(clock, 'setTimer', setTimer);
  }
  return [...pending].map(({ delayMs }) => delayMs);
}

async function inRealTime(trial: Trial, task: () => Promise<void>): Promise<void> {
  const watch = watchTimers();
  if (watch === undefined) return task();
  trial.onCleanUp(() => watch.stop());
  await watch.run(task);
  await trial.closeWorld();
  const awaitTimers = async (limitMs: number, timers: () => PendingTimer[]): Promise<PendingTimer[]> => {
    for (let ms = 0; ms < limitMs && timers().length > 0; ms += POLL_MS) await trial.wait(POLL_MS);
    return timers();
  };
  const repeatingSince = (old: PendingTimer[]) => () => watch.pending().filter((timer) => timer.isInterval || !old.includes(timer));

  const sinceClose = repeatingSince(watch.pending());
  const sinceObserved = repeatingSince(await awaitTimers(Math.min(OBSERVE_MS, trial.timeoutMs), watch.pending));
  const lingerMs = LINGER_TIMEOUTS * trial.timeoutMs;
  await awaitTimers(lingerMs, sinceClose);
  const [[repeating], [single]] = [sinceObserved(), watch.pending()];
  const detail = `a timer still repeats after ${lingerMs} ms. The cause shows where it was set. If it ends later, raise timeoutMs`;
  if (repeating !== undefined) throw trial.error({ rule: RULE, detail, cause: repeating.origin });
  if (single !== undefined) platformWarning(`a timer keeps the process alive after stop or close. Cancel it. ${single.origin.stack}`);
}
