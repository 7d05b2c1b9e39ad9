/** The `RunCoordinator` of node-cron 4. */

import type { StandardSchema } from '@quorate/client';
import { checkOption } from '@quorate/protocol/internal';
import type { Coordinator } from './coordinator/coordinator.js';

/** The keys of node-cron, such as `report:2026-01-31T03:00:00.000Z`. */
const KEY = /^(.*):(\d{4}-\d\d-\d\dT[\d:.]+Z)$/s;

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
  return {
    async shouldRun(key, ttlMs) {
      const [, task, time = ''] = KEY.exec(key) ?? [];
      checkOption(task !== undefined, 'the key', "that of node-cron 4, like 'report:2026-01-31T03:00:00.000Z'", key);
      const signal = AbortSignal.timeout(Math.ceil(Math.min(ttlMs, 2 ** 31 - 1)));
      const last = await coordinator.value(`node-cron:${task}`, TIME, { initial: '', signal });
      let isFirst = false;
      const advance = (previous: string): string => {
        isFirst = previous < time;
        return isFirst ? time : previous;
      };
      if (last.current < time) await last.update(advance, { signal });
      return isFirst;
    },
  };
}
