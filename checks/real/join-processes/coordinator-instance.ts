/**
 * One instance of a service that uses `openCoordinator({ join })`: a job, a leader, a lock and a
 * value. It notes what it holds in a journal. SIGTERM makes it exit at once, and SIGINT close.
 */
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { openCoordinator } from '@quorate/service';
import { Journal, nowMs } from '../coordinator-processes/journal.ts';
import { joinOptions } from './instance-options.ts';

/** The number of updates that each process has made, by its pid. */
export type Counts = Readonly<Record<string, number>>;

const LOOK_EVERY_MS = 25;
const HOLD_MS = { lock: 25, job: 100, leader: 700 };
const UPDATE_EVERY_MS = 100;

/** A restored service waits this long for the sessions in its backup. */
const SESSION_TIMEOUT_MS = 4_000;

const COUNTS = { '~standard': { version: 1, vendor: 'check', validate: (value: unknown) => ({ value: value as Counts }) } } as const;

const journal = new Journal(join(String(process.argv[4]), 'journal'));
process.on('disconnect', () => process.exit(1));
process.on('SIGTERM', () => process.exit());

const print = (_: object, message: string): void => console.error(`${process.pid} at ${process.argv[3]}: ${message}`);
let isReady = false;
// The warnings of a start that does not end say what it waits for.
const logger = { info() {}, warn: (fields: object, message: string) => void (isReady || print(fields, message)), error: print };
const coordinator = await openCoordinator({ join: joinOptions(process.argv.slice(2)) }, { logger, sessionTimeoutMs: SESSION_TIMEOUT_MS });
process.on('SIGINT', () => void coordinator.close().then(() => process.exit()));
const counts = await coordinator.value('counts', COUNTS, { initial: {} });
process.on('message', () => void counts.get().then((stored) => process.send?.(stored)));
isReady = true;
process.send?.('ready');

let holds = 0;
async function hold(name: keyof typeof HOLD_MS, grant: { readonly signal: AbortSignal; readonly fencingToken: number }): Promise<void> {
  const [serial, endMs] = [++holds, nowMs() + HOLD_MS[name]];
  // The clock is read before the signal, so that the hold is certain at the noted time.
  for (let seenMs = nowMs(); !grant.signal.aborted; seenMs = nowMs()) {
    journal.note({ type: 'holds', name, serial, token: grant.fencingToken, seenMs });
    if (seenMs >= endMs) return;
    await pause(LOOK_EVERY_MS);
  }
}

/** Repeats work for ever. It may fail during an outage, and after `close`. */
async function repeat(everyMs: number, work: () => Promise<void>): Promise<never> {
  for (;;) {
    await work().catch((error) => {
      if (typeof error?.code !== 'string') throw error;
    });
    await pause(everyMs);
  }
}

coordinator.job('tick', '* * * * * *', (run) => {
  journal.note({ type: 'ran', scheduledAtMs: run.scheduledAt.getTime() });
  return hold('job', run);
});
coordinator.lead('compactor', (term) => hold('leader', term));
void repeat(LOOK_EVERY_MS, () => coordinator.locks.request('customer', (lock) => hold('lock', lock)));
void repeat(UPDATE_EVERY_MS, async () => {
  const { [process.pid]: count = 0 } = await counts.update((all) => ({ ...all, [process.pid]: (all[process.pid] ?? 0) + 1 }));
  journal.note({ type: 'wrote', count });
});
