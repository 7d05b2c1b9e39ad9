import { beforeAll } from 'vitest';
import { until } from '../harness/until.ts';

/** The limit only ends a set-up that hangs. */
const LIMIT_MS = 600_000;

/** Runs work that builds or installs, like `beforeAll`. Waits for a processor do not count. */
export function prepare(work: () => Promise<void>): void {
  beforeAll(async () => {
    let hasEnded = false;
    const working = work().finally(() => {
      hasEnded = true;
    });
    await Promise.all([working, until('the set-up has ended', () => hasEnded, LIMIT_MS)]);
  }, Number.POSITIVE_INFINITY);
}
