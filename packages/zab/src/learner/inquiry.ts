/**
 * Asks a leader whether it has the last txn that this server knows to be committed (rule 61). A
 * plan cannot show that: SNAP hides what it lacks, and DIFF takes equal zxids for equal txns,
 * although servers on old copies of their stores use an epoch again.
 *
 * The questions are MEND, which every release answers. Only a proof counts. Silence is none, and
 * neither is a log that begins after the txn.
 *
 * Observers and late voters ask even in a failover. An answer carries the whole txn, which takes
 * time on a slow link. A leader that cannot read its log there answers that it does not know.
 */
import { counterOf, crc32, epochOf, makeZxid, type Zxid } from '@quorate/protocol/internal';
import type { Found } from '../founding/peer-poll.js';
import { checksumOf } from '../known-commit.js';
import type { Log } from '../log.js';
import type { Message } from '../messages.js';
import type { PeerState } from '../peer-state.js';

/** The factor by which each further question reaches back. Eleven cover the longest epoch. */
const REACH_FACTOR = 8;

export interface Inquiry {
  /** The committed txn that the leader must have. */
  readonly zxid: Zxid;
  /**
   * The subject of the open question. Each is asked only if the one before has settled nothing.
   *
   * - LAST: this server's last txn. A leader that has it has all before it, mostly in memory.
   * - COMMIT: the committed txn, and those after it.
   * - EARLIER: any txn before it, to show that the leader's log reaches back far enough.
   */
  subject: 'LAST' | 'COMMIT' | 'EARLIER';
  /** The place after which the open question asks. It only descends. */
  after: Zxid;
}

/**
 * - HAS: the leader has the txn.
 * - BEHIND: the leader's history ends before the txn.
 * - FORKED: its history goes on without the txn, or has another txn under a zxid of this server's.
 * - UNKNOWN: nothing is proven.
 */
export type Finding = 'HAS' | 'BEHIND' | 'FORKED' | 'UNKNOWN';

export function beginInquiry(zxid: Zxid, log: Log): Inquiry {
  return { zxid, subject: zxid < log.lastZxid ? 'LAST' : 'COMMIT', after: placeBefore(log.lastZxid, log) };
}

export function questionOf({ zxid, subject, after }: Inquiry, { ensembleId, log }: PeerState): Message {
  return { type: 'MEND', ensembleId, after, before: subject === 'EARLIER' ? zxid : ((log.lastZxid + 1) as Zxid) };
}

/** Returns what an answer proves. If it returns undefined, `inquiry` has the next question. */
export function judgeAnswer(inquiry: Inquiry, { runs, end }: Found, state: PeerState): Finding | undefined {
  const { zxid, subject, after } = inquiry;
  const { log } = state;
  const first = runs[0]?.zxid;
  if (first === (subject === 'LAST' ? log.lastZxid : zxid)) return hasOtherTxn(runs, state) ? 'FORKED' : 'HAS';
  // The server follows another, or its own store has lost txns or cannot read them.
  if (end < 0) return 'UNKNOWN';
  if (end < zxid) return 'BEHIND';
  if (subject === 'LAST') {
    inquiry.subject = 'COMMIT';
    inquiry.after = placeBefore(zxid, log);
    return undefined;
  }
  // A log has no holes. If it reaches back before the txn, the read for COMMIT jumped over that.
  if (first !== undefined && first < zxid) return 'FORKED';
  // Either nothing is earlier, or no store could read from there, and the txn is not excluded.
  if (counterOf(after) === 0) return 'UNKNOWN';
  inquiry.subject = 'EARLIER';
  inquiry.after = earlierPlace(inquiry, log.base);
  return undefined;
}

/** Returns the txn before this one. If that is unknown, it returns the counter 0 of its epoch. */
function placeBefore(zxid: Zxid, log: Log): Zxid {
  return log.before(zxid) ?? ((zxid - 1) as Zxid);
}

function hasOtherTxn(runs: Found['runs'], state: PeerState): boolean {
  return runs.some(({ zxid, payloads }) =>
    payloads.some((payload, index) => {
      const own = checksumOf(state, (zxid + index) as Zxid);
      return own !== undefined && own !== crc32(payload);
    }),
  );
}

/** A store reads only from a txn that it has, so this guesses one that both histories share. */
function earlierPlace({ zxid, after }: Inquiry, base: Zxid): Zxid {
  const epochStart = makeZxid(epochOf(zxid), 1);
  if (after > epochStart) return Math.max(epochStart, zxid - (zxid - after) * REACH_FACTOR) as Zxid;
  return base < after ? base : (0 as Zxid);
}
