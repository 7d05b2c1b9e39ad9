/**
 * The ends of a run, and what each costs (docs/service/queues.md). Jobs, workers and the machine
 * of a queue all ask here. Another answer for `exit: 'lost'` needs a new version of it.
 */

/** All that is known about a run that is over. */
export interface RunFacts {
  /**
   * The task's part. It `echoed` if it threw the reason of `stopping`, or returned after it saw
   * that abort. It `decided` if it threw a `NonRetriableError` or a `RetryAfterError`. It is `lost`
   * if its instance has reported nothing.
   */
  readonly exit: 'returned' | 'threw' | 'echoed' | 'decided' | 'postponed' | 'lost';
  /**
   * The cause of the abort of its signal, or `hold` if it has returned after the loss of only a
   * lock or a permit. An abort that a task has outlived unawares is left out.
   */
  readonly abort?: 'timeout' | 'order' | 'stall' | 'outage' | 'loss' | 'hold' | undefined;
  /** The call that has aborted `stopping`. An `own` one has come from the task. */
  readonly stop?: StopCause | undefined;
}

export type StopCause = 'shutdown' | 'ownStop' | 'ownClose';

/** The count to which a run adds. Only attempts and deaths can make a task of a queue fail. */
export type Cost = 'nothing' | 'attempt' | 'death' | 'interruption' | 'postponement';

interface Row {
  readonly end: string;
  readonly cost: Cost;
  applies(facts: RunFacts): boolean;
}

const isCutShort = ({ exit, abort }: RunFacts): boolean => abort !== undefined || exit === 'lost' || exit === 'echoed';

/** The first row that applies counts. */
export const ENDS = [
  { end: 'timed out', cost: 'attempt', applies: ({ abort }) => abort === 'timeout' },
  { end: 'succeeded', cost: 'nothing', applies: ({ exit, abort }) => exit === 'returned' && abort === undefined },
  { end: 'crashed', cost: 'death', applies: (run) => run.stop === 'ownClose' && isCutShort(run) },
  // A library may hide the abort in any error, and a shutdown closes what tasks use.
  { end: 'shut down', cost: 'interruption', applies: (run) => run.stop === 'shutdown' && (isCutShort(run) || run.exit === 'threw') },
  { end: 'stopped', cost: 'interruption', applies: ({ exit, abort }) => exit === 'echoed' || abort === 'order' },
  { end: 'cut off', cost: 'interruption', applies: ({ abort }) => abort === 'outage' || abort === 'hold' },
  { end: 'blocked', cost: 'death', applies: ({ abort }) => abort === 'stall' },
  { end: 'died', cost: 'death', applies: isCutShort },
  { end: 'postponed', cost: 'postponement', applies: ({ exit }) => exit === 'postponed' },
  { end: 'failed', cost: 'attempt', applies: () => true },
] as const satisfies readonly Row[];

export type RunEnd = Pick<(typeof ENDS)[number], 'end' | 'cost'>;

export function endOf(facts: RunFacts): RunEnd {
  const { end, cost } = ENDS.find((row: Row) => row.applies(facts)) as RunEnd;
  return { end, cost };
}
