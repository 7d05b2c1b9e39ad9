/**
 * Finds the mistake of listing only the other servers as `voters`, as some libraries ask for. Then
 * no server votes, and each takes the others' stores for empty.
 *
 * A list without this server proves nothing by itself: such a server follows a leader, and may be
 * added later. The mistake shows only in that none of the listed servers votes either.
 */
import type { Clock, Timer } from '@quorate/ports';
import { membersOf } from '@quorate/protocol/internal';
import type { NoLeaderReasons } from '../election/attendance.js';
import type { Config, Sid } from '../membership/config.js';
import type { Peer } from '../peer.js';

/** Returns a peer's reasons, with `unlisted` if its list of voters is the likely cause. */
export function reasonsWithUnlisted({ noLeaderReasons: reasons, config, sid, state }: Peer): NoLeaderReasons | undefined {
  if (reasons === undefined || state.acceptedEpoch > 0 || membersOf(config).includes(sid)) return reasons;
  const { voteless, unreached } = reasons;
  return voteless.length > 0 && voteless.length + unreached.length === config.voters.length ? { ...reasons, unlisted: sid } : reasons;
}

export function describeUnlisted(sid: Sid, { voters }: Config): string {
  return `server ${sid} is not among its own voters (${voters.join(', ')}), and none of those votes. Give every server the same list of all voters, with itself`;
}

/** Reports the mistake once all voters have been heard without a vote for `initLimit` ticks. */
export class UnlistedWatch {
  readonly #clock: Clock;
  readonly #onMistake: (error: Error) => void;
  #timer: Timer | undefined;

  constructor(clock: Clock, onMistake: (error: Error) => void) {
    this.#clock = clock;
    this.#onMistake = onMistake;
  }

  /** Must be called after each timer of the peer. */
  look(peer: Peer): void {
    if (!showsMistake(peer)) return this.stop();
    this.#timer ??= this.#clock.setTimer(peer.timing.initLimit * peer.timing.tickTimeMs, () => {
      this.#timer = undefined;
      if (showsMistake(peer)) this.#onMistake(new RangeError(describeUnlisted(peer.sid, peer.config)));
    });
  }

  stop(): void {
    this.#timer?.cancel();
    this.#timer = undefined;
  }
}

function showsMistake(peer: Peer): boolean {
  const reasons = reasonsWithUnlisted(peer);
  return reasons?.unlisted !== undefined && reasons.unreached.length === 0;
}
