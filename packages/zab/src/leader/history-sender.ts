/**
 * SYNCHRONIZATION, the leader's side: sends the history to a learner (class `LearnerHandler`).
 *
 * The history goes out in pieces, each when the channel has room (rule 28). So a heartbeat never
 * queues behind a whole snapshot or a long log. The leader sends the last piece and starts
 * forwarding in the same step, so the learner misses no proposal or commit (rule 14).
 */
import { assert, type Zxid } from '@quorate/protocol';
import { STALL_CHECKS } from '../disk/checks.js';
import type { Input } from '../io.js';
import { cutRun, lastZxidOf, type Run, upTo } from '../log.js';
import type { Message } from '../messages.js';
import type { RoleHost } from '../role.js';
import type { Learner } from './learners.js';
import { planApacheSync, planSync, type SyncPlan } from './sync-plan.js';
import type { Term } from './term.js';

/** The maximum payload size of one piece of the log. A single txn may be larger. */
const PIECE_BYTES_MAX = 64 * 1024;

export class HistorySender {
  readonly #term: Term;
  readonly #peer: RoleHost;

  constructor(term: Term) {
    this.#term = term;
    this.#peer = term.peer;
  }

  /** Starts to synchronize a learner that has reported its last zxid. */
  begin(learner: Learner): void {
    assert(learner.stage === 'PROMISED', 'a learner gets the history only after its promise');
    learner.hasSyncPlan = false;
    learner.restores = false;
    learner.readAhead = [];
    if (learner.isApache) return this.#beginForApache(learner);
    if (learner.lastZxid < this.#peer.state.outdatedThrough) return this.#beginSnapshot(learner);
    this.#beginPlan(learner, planSync(this.#peer.state.log, learner.lastZxid));
  }

  /** Sends the history only if an Apache server is to lead next. Each try may cost a snapshot. */
  #beginForApache(learner: Learner): void {
    const { log, offersHistory } = this.#peer.state;
    if (this.#term.state.established)
      this.#term.dismiss(learner, `server ${learner.sid} is Apache's and cannot follow this server: stop it, or replace it by Quorate`);
    else if (offersHistory) this.#beginPlan(learner, planApacheSync(log, learner.lastZxid));
  }

  #beginPlan(learner: Learner, plan: SyncPlan): void {
    if (plan.mode === 'SNAP') return this.#beginSnapshot(learner);
    learner.stage = 'LOG';
    learner.sent = plan.from;
    if (plan.mode !== 'LOG') this.#sendPlan(learner, diffOrTrunc(learner));
    this.#sendNext(learner);
  }

  /** Sends the next piece, now that the channel has room. */
  onRoom(learner: Learner): void {
    if (learner.stage === 'SNAPSHOT') this.#peer.effects.push({ type: 'readSnapshot', channel: learner.channel });
    else if (learner.stage === 'LOG') this.#sendNext(learner);
  }

  // A snapshot

  #beginSnapshot(learner: Learner): void {
    learner.stage = 'SNAPSHOT';
    learner.restores = true;
    this.#peer.effects.push({ type: 'readSnapshot', channel: learner.channel });
  }

  onSnapshotRead(learner: Learner, { zxid, bytes, last }: Input & { readonly type: 'snapshotRead' }): void {
    if (learner.stage !== 'SNAPSHOT') return;
    if (!learner.hasSyncPlan) this.#sendPlan(learner, { type: 'SNAP', zxid });
    this.#term.send(learner, { type: 'PIECE', bytes, last });
    if (last) {
      learner.stage = 'LOG';
      learner.sent = zxid;
    }
    this.#awaitRoom(learner);
  }

  // The log: first the part that is only on storage, then the part in memory

  onLogRead(learner: Learner, runs: readonly Run[] | undefined): void {
    if (learner.stage !== 'LOG') return;
    if (learner.readAge === 0) learner.readWaitChecks = Math.max(0, learner.readWaitChecks - 1);
    learner.readAge = undefined;
    if (runs === undefined || runs.length === 0) {
      // The storage does not have these txns. Fall back to a snapshot if nothing has been sent yet.
      // Otherwise the learner has to reconnect.
      if (learner.hasSyncPlan) this.#term.dismiss(learner);
      else this.#beginSnapshot(learner);
      return;
    }
    if (!learner.hasSyncPlan) this.#sendPlan(learner, diffOrTrunc(learner));
    for (const run of runs) {
      // Stop at the base of the in-memory log. Txns above it may be uncommitted, and `#sendNext`
      // decides which of them to send.
      const part = upTo(run, this.#peer.state.log.base);
      if (part === undefined) break;
      cutRun(part, learner.readAhead, PIECE_BYTES_MAX);
    }
    this.#sendReadAhead(learner);
  }

  #sendReadAhead(learner: Learner): void {
    let [count, bytes] = [0, 0];
    for (const run of learner.readAhead) {
      for (const { length } of run.payloads) bytes += length;
      if (bytes > PIECE_BYTES_MAX && count > 0) break;
      this.#term.send(learner, { type: 'PROPOSAL', run });
      learner.sent = lastZxidOf(run);
      count++;
    }
    learner.readAhead.splice(0, count);
    this.#awaitRoom(learner);
  }

  /**
   * Counts a check of the disk. Returns true if the reads for a learner hang or crawl, so that it
   * must reconnect. It then gets a snapshot, which comes from memory (rule 53).
   */
  abandonsRead(learner: Learner): boolean {
    const { disk, state } = this.#peer;
    if (learner.readAge === undefined) return false;
    disk.wake();
    // The first check may come right after the read has begun.
    if (++learner.readAge > 1) learner.readWaitChecks++;
    if (learner.readWaitChecks < STALL_CHECKS) return false;
    disk.noteSlowRead();
    if (state.log.base > state.outdatedThrough) state.outdatedThrough = state.log.base;
    return true;
  }

  #sendNext(learner: Learner): void {
    const { log, lastCommitted } = this.#peer.state;
    if (learner.readAhead.length > 0) return this.#sendReadAhead(learner);
    if (!log.contains(learner.sent)) {
      this.#peer.effects.push({ type: 'readLog', channel: learner.channel, after: learner.sent });
      learner.readAge = 0;
      this.#peer.disk.wake();
      return;
    }
    // An established leader sends an observer only committed txns. In all other cases it sends the
    // whole log.
    const toCommitted = learner.observes && this.#term.state.established;
    const through = toCommitted ? (Math.max(lastCommitted, learner.sent) as Zxid) : log.lastZxid;
    const next = log.reach(learner.sent, through, PIECE_BYTES_MAX);
    for (const run of log.runs(learner.sent, next)) this.#term.send(learner, { type: 'PROPOSAL', run });
    learner.sent = next;
    if (next === through) this.#startForwarding(learner);
    else this.#awaitRoom(learner);
  }

  /**
   * Ends the history and starts forwarding: proposals to a follower, committed txns to an observer
   * (rule 14, `Leader.startForwarding`). A COMMIT comes just before NEWLEADER, so a learner that
   * joins an established leader learns the commit.
   */
  #startForwarding(learner: Learner): void {
    assert(learner.hasSyncPlan, 'a history begins with DIFF, TRUNC or SNAP');
    assert(learner.observes || learner.sent === this.#peer.state.log.lastZxid, 'a follower misses no proposal');
    this.#term.send(learner, { type: 'COMMIT', zxid: this.#peer.state.lastCommitted });
    this.#term.send(learner, { type: 'NEWLEADER', epoch: this.#term.state.epoch });
    learner.stage = 'SYNCHRONIZING';
  }

  #sendPlan(learner: Learner, message: Message): void {
    assert(!learner.hasSyncPlan, 'a learner gets one plan in an epoch');
    learner.hasSyncPlan = true;
    this.#term.send(learner, message);
  }

  #awaitRoom(learner: Learner): void {
    this.#peer.effects.push({ type: 'awaitRoom', channel: learner.channel });
  }
}

/** Returns the message after which a learner's history ends at `sent`. */
function diffOrTrunc({ sent, lastZxid }: Learner): Message {
  return sent === lastZxid ? { type: 'DIFF' } : { type: 'TRUNC', zxid: sent };
}
