/** The locks that coordinators keep throughout a trial. */
import { setTimeout as pause } from 'node:timers/promises';
import { type Coordinator, openCoordinator } from '@quorate/service';

/** The time between two renewals of a lease: a third of the default session timeout. */
const RENEWAL_MS = 3_333;
const RESTING_HOLDERS = 5;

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

/**
 * Opens coordinators that only hold a lock. Their renewals are spread out, so that a fault at any
 * moment meets a lease that is nearly due.
 */
export async function holdAtRest(hosts: string): Promise<AsyncDisposable & { losses(): string[] }> {
  const holders = await Promise.all(
    Array.from({ length: RESTING_HOLDERS }, async (_, index) => {
      await pause((index * RENEWAL_MS) / RESTING_HOLDERS);
      const coordinator = await openCoordinator(hosts, OPTIONS);
      return { coordinator, lostLock: await holdLock(coordinator, `resting ${index}`) };
    }),
  );
  return {
    losses: () => holders.flatMap(({ lostLock }) => lostLock()),
    [Symbol.asyncDispose]: async () => void (await Promise.all(holders.map(({ coordinator }) => coordinator.close()))),
  };
}
