/**
 * The service under test. `WHERE` is its place as JSON, and `JOURNAL` the file for its notes. With
 * `STANDS=no` it is no candidate for the leadership. `SESSION_TIMEOUT_MS` replaces the default.
 */
import { readFile, writeFile } from 'node:fs/promises';
import { setTimeout as pause } from 'node:timers/promises';
import { openCoordinator } from '@quorate/service';
import { Ensemble } from 'quorate';
import { Journal } from './journal.ts';

const JOB_MS = 300;
const LOCK_PAUSE_MS = 20;

const NUMBER = { '~standard': { version: 1, vendor: 'check', validate: (value: unknown) => ({ value: Number(value) }) } } as const;

const journal = new Journal(String(process.env.JOURNAL));
journal.note({ type: 'started' });
const where = JSON.parse(String(process.env.WHERE));
const ensemble = where === 'an Ensemble' ? await Ensemble.start() : undefined;
const coordinator = await openCoordinator(ensemble ?? where, {
  sessionTimeoutMs: Number(process.env.SESSION_TIMEOUT_MS) || undefined,
  logger: journal.logger,
});
const closing = new AbortController();

const job = coordinator.job('tick', '* * * * * *', async ({ scheduledAt, signal }) => {
  journal.note({ type: 'ran', scheduledAtMs: scheduledAt.getTime() });
  const last = await job.lastRun({ signal });
  if (last !== undefined) journal.note({ type: 'counted', scheduledAtMs: last.scheduledAt.getTime(), skipped: last.skipped });
  await pause(JOB_MS, undefined, { signal });
});
if (process.env.STANDS !== 'no')
  coordinator.lead('compactor', async ({ signal }) => {
    journal.note({ type: 'leads' });
    if (!signal.aborted) await new Promise((resolve) => signal.addEventListener('abort', resolve));
    journal.note({ type: 'resigns' });
  });
const limit = await coordinator.value('limit', NUMBER, { initial: 0 });

const orders = {
  limit: () => limit.current,
  setLimit: (value: number) => limit.set(value),

  /** Increments the number in a file. Without the lock, increments would be lost. */
  async count(file: string, times: number): Promise<void> {
    const increment = async (): Promise<void> => writeFile(file, String(Number(await readFile(file, 'utf8')) + 1));
    await Promise.all(Array.from({ length: times }, () => coordinator.locks.request('counter', increment)));
  },

  /** Takes a lock, and keeps it for ever. */
  hold: (name: string) => new Promise<void>((resolve) => void coordinator.locks.request(name, () => new Promise(() => resolve()))),
  isFree: (name: string) => coordinator.locks.request(name, { ifAvailable: true }, (lock) => lock !== null),
  waiting: async (name: string) => (await coordinator.locks.query({ name })).pending.length,

  /** Begins to take a lock again and again. */
  keepLocking(name: string): void {
    void (async () => {
      while (!closing.signal.aborted) {
        await coordinator.locks
          .request(name, () => journal.note({ type: 'locked', name }))
          .catch((error) => closing.signal.aborted || journal.note({ type: 'complains', message: String(error) }));
        await pause(LOCK_PAUSE_MS);
      }
    })();
  },

  /** Blocks the event loop while it holds a lock. */
  async block(name: string, durationMs: number): Promise<void> {
    await coordinator.locks
      .request(name, async ({ signal }) => {
        journal.note({ type: 'blocks' });
        Atomics.wait(new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT)), 0, 0, durationMs);
        await pause(0);
        journal.note({ type: 'unblocked', wasAborted: signal.aborted });
      })
      .catch(() => {});
  },
};
export type Orders = typeof orders;

async function obey({ name, args }: { name: keyof Orders; args: unknown[] }): Promise<void> {
  // A process manager sends messages of its own.
  if (Object.hasOwn(orders, name)) process.send?.({ result: await Reflect.apply(orders[name], undefined, args) });
}

/** Closes everything without a call of `exit`. */
async function stop(): Promise<void> {
  closing.abort();
  journal.note({ type: 'closing' });
  await coordinator.close();
  await ensemble?.close();
  journal.note({ type: 'closed' });
  if (process.connected) process.disconnect?.();
}

process.on('message', (order: Parameters<typeof obey>[0]) => void obey(order));
// pm2 stops a process with SIGINT.
process.once('SIGINT', () => void stop());
journal.note({ type: 'opened' });
if ('pm_id' in process.env) process.send?.('ready');
