/**
 * The longest outage that the timers of the protocol explain, in ticks. docs/internals/zab.md
 * derives it under "How long an outage may last".
 */

export interface OutageCircumstances {
  readonly initLimit: number;
  readonly syncLimit: number;
  /** The number of voters outside the smallest quorum. Each of them may be faulty. */
  readonly outsiders: number;
  /** True if a leader has sent a snapshot during the outage, and may wait initLimit for it. */
  readonly sendsSnapshot: boolean;
}

/** Silence is counted in half ticks, so it is noticed up to this much after its limit. */
const NOTICE_TICKS = 0.5;
/** The longest back-off, one repetition of a lost vote, and finalizeWait. */
const ELECTION_TICKS = 1 + 1 + 0.1;
/** A suspicion lasts this much longer than syncLimit: the back-off of the first four resends. */
const SUSPICION_EXTRA_TICKS = 0.1 + 0.2 + 0.4 + 0.8;
/** Five flushes of at most a quarter of a tick, and twelve messages of at most a sixteenth. */
const ESTABLISHMENT_TICKS = 5 / 4 + 12 / 16;

export function outageTicksMax({ initLimit, syncLimit, outsiders, sendsSnapshot }: OutageCircumstances): number {
  const silence = (sendsSnapshot ? Math.max(initLimit, syncLimit) : syncLimit) + NOTICE_TICKS;
  const failedAttempt = ELECTION_TICKS + silence;
  const suspicion = syncLimit + SUSPICION_EXTRA_TICKS;
  return silence + outsiders * failedAttempt + suspicion + ELECTION_TICKS + ESTABLISHMENT_TICKS;
}

/** The number of failed elections after which a new leader waits one tick longer for followers. */
const TRIES_PER_WAIT = 4;
/** A follower waits this much longer than its elected leader. */
const FOLLOWER_EXTRA_TICKS = 0.5;

/**
 * Returns how much longer an outage may last if sound voters fail to lead too. The same elections
 * can then repeat. Each wait for followers shifts them against each other, from one tick up to
 * initLimit. After that no timer changes, so a cycle that is left counts as endless.
 */
export function cycleTicksMax({ initLimit, syncLimit }: Pick<OutageCircumstances, 'initLimit' | 'syncLimit'>): number {
  const penalty = syncLimit + SUSPICION_EXTRA_TICKS;
  const meanWait = (1 + initLimit) / 2 + FOLLOWER_EXTRA_TICKS;
  return TRIES_PER_WAIT * initLimit * (penalty + ELECTION_TICKS + meanWait);
}
