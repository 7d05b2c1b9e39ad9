/** The `RunCoordinator` of node-cron 4. */

import type { StandardSchema } from '@quorate/client';
import { checkOption } from '@quorate/protocol/internal';
import { LATE_MS_MAX } from '@quorate/recipes/internal';
import type { Coordinator } from './coordinator/coordinator.js';
import { FAR_MS } from './coordinator/jobs/clock-leaps.js';
import { quoted } from './coordinator/names.js';

/** The keys of node-cron, such as `report:2026-01-31T03:00:00.000Z`. */
const KEY = /^(.*):(\d{4}-\d\d-\d\dT[\d:.]+Z)$/s;

/** The number of a task's last times that are remembered, in the order in which they ran. */
const RECENT_MAX = 16;

const TIME: StandardSchema<string, string> = {
  '~standard': {
    version: 1,
    vendor: 'quorate',
    validate: (value) => (typeof value === 'string' ? { value } : { issues: [{ message: 'expected a time as a string' }] }),
  },
};

/**
 * Returns the object by which node-cron runs each time of a `distributed` task in one instance.
 * A value for each task holds its last time. The instance that advances the value runs the task.
 *
 * A clock that was ahead is logged. If it was over three hours ahead, the task continues from the
 * present, and the times that ran early run again.
 *
 * @example
 * cron.setRunCoordinator(runCoordinator(coordinator));
 * cron.schedule('0 3 * * *', sendReport, { name: 'report', distributed: true });
 */
export function runCoordinator(coordinator: Coordinator): { shouldRun(key: string, ttlMs: number): Promise<boolean> } {
  checkOption(
    typeof coordinator?.value === 'function',
    'the argument of runCoordinator',
    'the result of await openCoordinator(…)',
    coordinator,
  );
  const { logger } = coordinator.inspection;
  /** The tasks that wait for a time in the future, of which the log has been told. */
  const heldUp = new Set<string>();
  return {
    async shouldRun(key, ttlMs) {
      const [match, task = '', time = ''] = KEY.exec(key) ?? [];
      checkOption(match !== undefined, 'the key', "that of node-cron 4, like 'report:2026-01-31T03:00:00.000Z'", key);
      const signal = AbortSignal.timeout(Math.ceil(Math.min(ttlMs, 2 ** 31 - 1)));
      const last = await coordinator.value(`node-cron:${task}`, TIME, { initial: '', signal });
      const done = last.current;
      const isAheadOf = (nowMs: number, byMs: number): boolean => Date.parse(done) > nowMs + byMs;
      // If the servers have reached that time, the clock of this instance is behind.
      const isWrong = isAheadOf(Date.parse(time), FAR_MS) && isAheadOf(await coordinator.serversNow(signal), FAR_MS);
      if (!isAheadOf(Date.parse(time), LATE_MS_MAX)) heldUp.delete(task);
      else if (!heldUp.has(task)) {
        heldUp.add(task);
        const step = isWrong ? 'it goes on from now' : 'set the clocks right, and it goes on within three hours';
        logger.warn({ job: task }, `the task ${quoted(task)} of node-cron is done up to ${done}, which is in the future here: ${step}`);
      }
      let isFirst = false;
      const advance = (previous: string): string => {
        isFirst = previous < time || (isWrong && previous === done);
        return isFirst ? time : previous;
      };
      if (done < time || isWrong) await last.update(advance, { signal });
      return isFirst && remember(coordinator, task, time, signal);
    },
  };
}

/**
 * Returns false if a time has run lately. While one clock is far ahead, the last time goes back and
 * forth, and two instances can both advance it.
 */
async function remember(coordinator: Coordinator, task: string, time: string, signal: AbortSignal): Promise<boolean> {
  // A schema of its own makes a value that no other call shares, and that can be closed.
  await using recent = await coordinator.value(`node-cron-recent:${task}`, { ...TIME }, { initial: '', signal });
  let isNew = false;
  const add = (previous: string): string => {
    const times = previous.split(' ');
    isNew = !times.includes(time);
    return isNew ? [...times, time].slice(-RECENT_MAX).join(' ').trim() : previous;
  };
  await recent.update(add, { signal });
  return isNew;
}
