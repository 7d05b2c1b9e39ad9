/** The locks that a coordinator keeps throughout a trial. */
import type { Coordinator } from '@quorate/service';

/** The trials cause warnings on purpose, and a held lock is never released. */
export const OPTIONS = { logger: { info() {}, warn() {}, error() {} }, closeTimeoutMs: 1 };

/** Takes a lock for good. Returns a function that describes its loss, if it was lost. */
export function holdLock(coordinator: Coordinator, name: string): Promise<() => string[]> {
  return new Promise((resolve, reject) => {
    const holding = coordinator.locks.request(name, ({ signal }) => {
      resolve(() => (signal.aborted ? [`the lock "${name}" was lost: ${signal.reason}`] : []));
      return new Promise((lost) => signal.addEventListener('abort', lost));
    });
    holding.catch(reject);
  });
}
