export const POWER_LOSSES = 'power losses';
export const FAILED_CALLS = 'failed calls';

/** The counts of one part, by label, and its failures. */
export interface Tally {
  readonly counts: Record<string, number>;
  readonly failures: string[];
}

export function count(tally: Tally, what: string, times = 1): void {
  if (times > 0) tally.counts[what] = (tally.counts[what] ?? 0) + times;
}
