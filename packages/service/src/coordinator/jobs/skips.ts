/** Decides why scheduled times did not run, from what one instance has seen. */
import type { RunRecord, SkipReason, SkipRecord } from '@quorate/recipes/internal';
import type { Outage } from '../outages.js';
import { clipped } from '../runs/failure.js';

/** The time that an instance may need to notice that it has no connection, in milliseconds. */
const NOTICE_MS = 60_000;

const CAUSE_BYTES_MAX = 500;

/** The things that the instance which skips times knows about them. */
export interface SkipEvidence {
  /** The time since which it has scheduled the job. */
  readonly sinceMs: number;
  /** The time for which it has been busy with other jobs. That makes no time late. */
  readonly queuedMs?: number;
  readonly outage?: Outage | undefined;
  readonly isPaused?: boolean;
}

/** The reason of the skipped times up to a time, unless an earlier period covers them. */
export type Period = Pick<SkipRecord, 'reason' | 'cause'> & { readonly untilMs: number };

/** @param busyUntilMs the end of the last run. */
export function periodsOf(run: RunRecord | undefined, busyUntilMs: number, { sinceMs, outage }: SkipEvidence): Period[] {
  // The marker of an instance that has died holds up the job until its session expires.
  const otherwise: SkipReason = run !== undefined && run.endedAtMs === undefined ? 'overlap' : 'late';
  const lost: Period[] = outage
    ? [
        { reason: otherwise, untilMs: outage.fromMs - NOTICE_MS },
        { reason: 'outage', cause: clipped(outage.cause, CAUSE_BYTES_MAX), untilMs: outage.toMs },
      ]
    : [];
  return [
    { reason: 'overlap', untilMs: busyUntilMs - 1 },
    { reason: 'down', untilMs: sinceMs },
    ...lost,
    { reason: otherwise, untilMs: Infinity },
  ];
}

const WORDS: Readonly<Record<SkipReason, string>> = {
  overlap: 'the run before had not ended',
  down: 'no instance was up to run it',
  outage: 'this instance had no connection',
  late: 'this instance was stalled, or its clock has jumped',
  paused: 'the job was paused',
  unknown: 'no reason was recorded',
};

export function describeSkips(skips: readonly SkipRecord[]): string {
  return skips.map(({ reason, cause }) => WORDS[reason] + (cause === undefined ? '' : `: ${cause}`)).join('; ');
}
