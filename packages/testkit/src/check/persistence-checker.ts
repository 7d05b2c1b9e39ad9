/**
 * Checks promises and acknowledgements. They must be durable before they are sent, must not
 * contradict each other, and must never go backwards. The disk itself reports what is durable, so
 * the checker also detects a storage that signals completion too early.
 */

import { counterOf, epochOf, formatZxid, type Zxid } from '@quorate/protocol';
import type { Message, Sid, Snapshot, StoredImage } from '@quorate/zab/internal';
import { type DiskOrder, givesVote, lastZxidIn } from '../world/disk-content.js';
import { cutAt, holds, lastCommittedOf, nameTxn, type ProposedTxn, type ReferenceHistory } from './reference-history.js';

export class PersistenceChecker {
  readonly #reference: ReferenceHistory;
  /** The leader that was sent ACK(NEWLEADER), by server and epoch. Kept across restarts. */
  readonly #acknowledged = new Map<string, Sid>();
  /** The leader that was given a binding promise, by server and epoch. Lost with the disk. */
  readonly #promised = new Map<Sid, Map<number, Sid>>();
  /**
   * The pairs of leader and learner in which the learner last introduced itself as an observer.
   * Such a learner may regain its vote during synchronization.
   */
  readonly #observing = new Set<string>();
  /** The history that was sent before NEWLEADER, by leader, learner and epoch. */
  readonly #sent = new Map<string, ProposedTxn>();
  readonly #sentShortest = new Map<string, ProposedTxn>();
  /** The history that must be durable before currentEpoch, by server and epoch. */
  readonly #historyOf = new Map<string, ProposedTxn>();
  /** The epoch and sender of the last LEADERINFO that each server received. */
  readonly #invited = new Map<Sid, { readonly epoch: number; readonly leader: Sid }>();
  /** The epochs that were established when each server last started. */
  readonly #earlierEpochs = new Map<Sid, ReadonlySet<number>>();

  constructor(reference: ReferenceHistory) {
    this.#reference = reference;
  }

  /** Returns the epoch of the last LEADERINFO that the learner received. */
  invitedTo(sid: Sid): number {
    return this.#invited.get(sid)?.epoch ?? 0;
  }

  onStart(sid: Sid): void {
    this.#earlierEpochs.set(sid, new Set(this.#reference.established.keys()));
  }

  onInvited(sid: Sid, leader: Sid, epoch: number): void {
    this.#invited.set(sid, { epoch, leader });
  }

  /** Notes that a leader received FOLLOWERINFO or OBSERVERINFO. */
  onIntroduced(leader: Sid, learner: Sid, observes: boolean): void {
    if (observes) this.#reference.server(learner).markedFor.delete(leader);
    else this.#reference.server(learner).markedFor.add(leader);
    if (observes) this.#observing.add(`${leader} ${learner}`);
    else this.#observing.delete(`${leader} ${learner}`);
  }

  /** Records the history that a leader has sent to a learner. */
  onNewLeaderSent(leader: Sid, learner: Sid, epoch: number): void {
    const { ordered, delivered, leads } = this.#reference.server(leader);
    // An established leader sends an observer only committed txns. The leader may not have applied
    // all of them, so `delivered` is a lower bound.
    const key = `${leader} ${learner} ${epoch}`;
    const end = leads && this.#observing.has(`${leader} ${learner}`) ? delivered : ordered;
    this.#sent.set(key, end);
    // A learner that reconnects may still be writing an earlier history. One that returns as an
    // observer may be sent less than before.
    if (end.depth < (this.#sentShortest.get(key)?.depth ?? Number.POSITIVE_INFINITY)) this.#sentShortest.set(key, end);
  }

  /** Checks a learner's promise to follow no leader of an earlier epoch. */
  onPromise(sid: Sid, leader: Sid, message: Message & { readonly type: 'ACKEPOCH' }): void {
    const view = this.#reference.server(sid);
    const epoch = this.invitedTo(sid);
    if (this.#observes(sid) ? view.flushedAcceptedEpoch < epoch && view.marked : view.flushedAcceptedEpoch !== epoch)
      return this.#reference.fail(
        'AckHonesty',
        `server ${sid} promised to follow the leader of epoch ${epoch} before saving that promise: its disk has epoch ${view.flushedAcceptedEpoch}`,
        6,
      );
    if (message.currentEpoch === -1 || this.#observes(sid)) return;
    const promised = this.#promised.get(sid) ?? new Map<number, Sid>();
    const other = promised.get(epoch);
    if (other !== undefined && other !== leader)
      this.#reference.fail(
        'PromiseUniqueness',
        `server ${sid} promised to follow two leaders in epoch ${epoch}: first server ${other}, then server ${leader}`,
        7,
      );
    this.#promised.set(sid, promised.set(epoch, leader));
  }

  /**
   * Forgets the promises that were lost with the disk, so the server may give them to another
   * leader. That is safe: a disk is lost only if a quorum of other servers has reached those
   * epochs.
   */
  onStoreLost(sid: Sid, { acceptedEpoch }: StoredImage): void {
    const promised = this.#promised.get(sid);
    for (const epoch of [...(promised?.keys() ?? [])]) if (epoch > acceptedEpoch) promised?.delete(epoch);
  }

  onAck(sid: Sid, leader: Sid, zxid: Zxid): void {
    const view = this.#reference.server(sid);
    const epoch = epochOf(zxid);
    if (epoch < view.flushedAcceptedEpoch && !this.#observes(sid))
      return this.#reference.fail(
        'PersistMonotonicity',
        `server ${sid} sent an acknowledgement to the leader of epoch ${epoch} after promising to follow the later epoch ${view.flushedAcceptedEpoch}`,
        7,
      );
    if (counterOf(zxid) === 0) return this.#onNewLeaderAck(sid, leader, epoch);
    view.markedFor.add(leader);
    const entry = this.#reference.find(zxid);
    if (!view.marked)
      this.#reference.fail(
        'AckHonesty',
        `server ${sid} acknowledged ${nameTxn(zxid)} although it has no vote: its store is not marked as complete`,
        25,
      );
    else if (entry === undefined || !holds(view.flushed, entry))
      this.#reference.fail(
        'AckHonesty',
        `server ${sid} acknowledged ${nameTxn(zxid)} before it was on its disk, which ends at ${formatZxid(view.flushed.zxid)}`,
        18,
      );
  }

  #onNewLeaderAck(sid: Sid, leader: Sid, epoch: number): void {
    const view = this.#reference.server(sid);
    const key = `${sid} ${epoch}`;
    const other = this.#acknowledged.get(key);
    if (other !== undefined && other !== leader)
      this.#reference.fail(
        'PrimaryUniqueness',
        `server ${sid} accepted two leaders in epoch ${epoch}: first server ${other}, then server ${leader}`,
        7,
      );
    this.#acknowledged.set(key, leader);
    if (view.flushedCurrentEpoch !== epoch)
      this.#reference.fail(
        'AckHonesty',
        `server ${sid} confirmed the new leader of epoch ${epoch} before saving that epoch: its disk has epoch ${view.flushedCurrentEpoch}`,
        10,
      );
    const sent = this.#sent.get(`${leader} ${key}`);
    if (sent === undefined || !holds(view.flushed, sent))
      this.#reference.fail(
        'AckHonesty',
        `server ${sid} confirmed the new leader of epoch ${epoch} before that leader's log was on its disk, as in ZOOKEEPER-4646`,
        10,
      );
  }

  /** Checks an order that became durable. Must run before `HistoryChecker.onFlushed`. */
  onFlushed(sid: Sid, order: DiskOrder): void {
    const view = this.#reference.server(sid);
    switch (order.type) {
      case 'saveAcceptedEpoch':
        if (order.epoch < view.flushedAcceptedEpoch)
          this.#reference.fail(
            'PersistMonotonicity',
            `server ${sid} took back a promise: it lowered acceptedEpoch from ${view.flushedAcceptedEpoch} to ${order.epoch}`,
            7,
          );
        view.flushedAcceptedEpoch = order.epoch;
        return;
      case 'saveCurrentEpoch':
        if (order.epoch < view.flushedCurrentEpoch)
          this.#reference.fail(
            'PersistMonotonicity',
            `server ${sid} went back to an earlier leader: it lowered currentEpoch from ${view.flushedCurrentEpoch} to ${order.epoch}`,
            7,
          );
        if (order.epoch > view.flushedAcceptedEpoch && !this.#observes(sid))
          this.#reference.fail(
            'PersistMonotonicity',
            `server ${sid} joined epoch ${order.epoch}, but the latest promise on its disk is for epoch ${view.flushedAcceptedEpoch}`,
            6,
          );
        view.flushedCurrentEpoch = order.epoch;
        this.#checkHistory(sid, order.epoch);
        return;
      case 'saveMark':
        if (givesVote(order.mark) && !view.marked && !view.founds) this.#checkRegainedVote(sid);
        view.marked = givesVote(order.mark);
        return;
      case 'mend':
        view.marked = true;
        return;
      case 'append':
        if (epochOf(order.run.zxid) > view.flushedAcceptedEpoch && !this.#observes(sid))
          this.#reference.fail(
            'PersistMonotonicity',
            `server ${sid} stored ${nameTxn(order.run.zxid)} of epoch ${epochOf(order.run.zxid)}, but the latest promise on its disk is for epoch ${view.flushedAcceptedEpoch}`,
            6,
          );
        return;
      case 'truncate':
        return this.#checkCut(sid, cutAt(view.flushed, order.zxid), 'TRUNC');
      case 'installSnapshot': {
        const end = this.#reference.find(lastZxidIn(order));
        if (end !== undefined) this.#checkCut(sid, end, 'SNAP');
        return;
      }
    }
  }

  /** Checks that a server earns its mark in an epoch that cannot count on what it has forgotten. */
  #checkRegainedVote(sid: Sid): void {
    const epoch = this.#reference.server(sid).flushedCurrentEpoch;
    if (this.#earlierEpochs.get(sid)?.has(epoch) === true)
      this.#reference.fail('VoteHonesty', `server ${sid} regained its vote in epoch ${epoch}, which began before the server started`, 25);
  }

  /** Records the history that must be durable before this currentEpoch is. */
  onEpochOrdered(sid: Sid, epoch: number): void {
    const view = this.#reference.server(sid);
    const leader = this.#invited.get(sid)?.leader ?? 0;
    const sent = view.state === 'LEADING' ? view.ordered : this.#sentShortest.get(`${leader} ${sid} ${epoch}`);
    if (sent === undefined)
      this.#reference.fail(
        'HistoryBeforeEpoch',
        `server ${sid} recorded that it has the log of epoch ${epoch} before the leader had sent that log`,
        10,
      );
    else this.#historyOf.set(`${sid} ${epoch}`, sent);
  }

  /** Checks that an epoch's history is durable before currentEpoch (ZOOKEEPER-4643, 4785). */
  #checkHistory(sid: Sid, epoch: number): void {
    const { flushed } = this.#reference.server(sid);
    const history = this.#historyOf.get(`${sid} ${epoch}`);
    if (history !== undefined && !holds(flushed, history))
      this.#reference.fail(
        'HistoryBeforeEpoch',
        `server ${sid} recorded that it has the log of epoch ${epoch} before that log was on its disk, which ends at ${formatZxid(flushed.zxid)}`,
        10,
      );
  }

  onSnapshotSaved(sid: Sid, snapshot: Snapshot): void {
    const view = this.#reference.server(sid);
    const entry = this.#reference.find(snapshot.zxid);
    if (entry === undefined || !holds(view.flushed, entry))
      this.#reference.fail(
        'AppliedDurable',
        `server ${sid} saved a snapshot with ${nameTxn(snapshot.zxid)}, but the log on its disk ends at ${formatZxid(view.flushed.zxid)}`,
        19,
      );
  }

  /** Checks that every committed txn on this disk survives, in the log or in a snapshot. */
  #checkCut(sid: Sid, end: ProposedTxn, how: 'TRUNC' | 'SNAP'): void {
    const held = lastCommittedOf(this.#reference.server(sid).flushed);
    if (held.committedIndex <= lastCommittedOf(end).committedIndex) return;
    this.#reference.fail(
      'CommittedLogDurability',
      `server ${sid} removed the committed ${nameTxn(held.zxid)} from its disk by ${how === 'SNAP' ? 'installing a snapshot' : 'truncating its log'}; it now ends at ${formatZxid(end.zxid)}`,
      how === 'SNAP' ? 15 : 16,
    );
  }

  /** Returns true if the server has no vote, so that its promises are not binding. */
  #observes(sid: Sid): boolean {
    return !this.#reference.participates(sid);
  }
}
