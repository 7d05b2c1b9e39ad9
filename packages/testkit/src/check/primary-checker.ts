/**
 * Checks leaders. An epoch has one leader, which starts with all committed txns and leaves no gap
 * in its proposals. These are Local primary order, Global primary order and Primary integrity in
 * the Zab paper, and Leadership and LeaderLogCompleteness in ZooKeeper's TLA+ specification.
 */

import { counterOf, epochOf, formatZxid, makeZxid, type Zxid } from '@quorate/protocol';
import { type Config, hasQuorum, type Run, type Sid } from '@quorate/zab';
import { getOrAdd } from '../get-or-add.js';
import { isEligible, provenConfig, quorumsAt } from './config-timeline.js';
import { describeQuorum } from './describe-quorum.js';
import { holds, nameTxn, type ProposedTxn, type ReferenceHistory } from './reference-history.js';

/** The number of txns that an application may still propose after its epoch is full. */
const PROPOSED_MEANWHILE_MAX = 100;

export class PrimaryChecker {
  readonly #reference: ReferenceHistory;
  readonly #epochTxnsMax: number;
  /** The servers that have sent ACK(NEWLEADER), by epoch. */
  readonly #acknowledged = new Map<number, Set<Sid>>();

  /** The servers whose promise counts, by epoch. */
  readonly #promised = new Map<number, Set<Sid>>();
  /** The last COMMIT of each leader. Its own disk may not have that txn yet. */
  readonly #commitSent = new Map<Sid, Zxid>();
  /** The latest epoch that each leader established. */
  readonly #lastEpochOf = new Map<Sid, number>();
  /** The epoch of each leader's last LEADERINFO. */
  readonly #invitedTo = new Map<Sid, number>();
  /** The epoch in which each server regains its vote. */
  readonly #regaining = new Map<Sid, number>();
  /** The configurations whose quorums each leader needed when it chose its latest epoch. */
  readonly #quorums = new Map<Sid, readonly Config[]>();

  /**
   * @param epochTxnsMax the limit of txns per epoch, not counting those that the application
   * proposes before it learns that it must pause.
   */
  constructor(reference: ReferenceHistory, epochTxnsMax = Number.POSITIVE_INFINITY) {
    this.#reference = reference;
    this.#epochTxnsMax = epochTxnsMax;
  }

  /** Notes the quorums for a new epoch. Establishing the epoch commits a pending change. */
  onEpochChosen(leader: Sid): void {
    this.#quorums.set(leader, quorumsAt(this.#reference, this.#reference.server(leader).ordered));
  }

  /** Returns a configuration in which a leader needs more than these supporters, if any. */
  #lackingQuorum(leader: Sid, supporters: ReadonlySet<Sid>): Config | undefined {
    return (this.#quorums.get(leader) ?? [this.#reference.config]).find((config) => !hasQuorum(config, (sid) => supporters.has(sid)));
  }

  /** Checks a LEADERINFO that a leader sends. */
  onInvitation(leader: Sid, epoch: number): void {
    const { leads, ordered, delivered } = this.#reference.server(leader);
    if (leads && epoch > (this.#lastEpochOf.get(leader) ?? 0) && ordered !== delivered)
      this.#reference.fail(
        'EpochEnds',
        `leader ${leader} began epoch ${epoch} before finishing the previous one: it had proposed ${nameTxn(ordered.zxid)} but applied only up to ${formatZxid(delivered.zxid)}`,
        24,
      );
    this.#invitedTo.set(leader, epoch);
  }

  onCommitSent(leader: Sid, zxid: Zxid): void {
    this.#commitSent.set(leader, zxid);
  }

  /** Checks that the leader has committed everything, and its successor has it all and can vote. */
  onHandOver(leader: Sid, successor: Sid): void {
    const { ordered, delivered } = this.#reference.server(leader);
    const committed = Math.max(delivered.zxid, this.#commitSent.get(leader) ?? 0) as Zxid;
    const { flushed, marked } = this.#reference.server(successor);
    const regained = this.#regaining.get(successor);
    const counts =
      (marked && (ordered.change?.config ?? this.#reference.config).voters.includes(successor)) ||
      (regained !== undefined && regained === this.#invitedTo.get(leader));
    if (committed !== ordered.zxid || !holds(flushed, ordered) || !counts)
      this.#reference.fail(
        'HandOverComplete',
        `leader ${leader} handed over to server ${successor}${counts ? '' : ', which has no vote,'} too early: it had proposed up to ${nameTxn(ordered.zxid)} and committed up to ${formatZxid(committed)}, and the successor's disk ends at ${formatZxid(flushed.zxid)}`,
        27,
      );
  }

  /** Notes that a server without a vote follows its leader into a new epoch, and may vote in it. */
  onRegains(sid: Sid, epoch: number): void {
    this.#regaining.set(sid, epoch);
  }

  /** Notes that a learner has promised an epoch for the first time. */
  onPromised(sid: Sid, epoch: number): void {
    getOrAdd(this.#promised, epoch, () => new Set()).add(sid);
  }

  /** Checks that a leader sends its history only after discovery has shown it to be the newest. */
  onSynchronize(leader: Sid): void {
    const epoch = this.#invitedTo.get(leader) ?? 0;
    const promised = new Set(this.#promised.get(epoch));
    if (this.#reference.server(leader).flushedAcceptedEpoch >= epoch) promised.add(leader);
    const lacking = this.#lackingQuorum(leader, promised);
    if (lacking === undefined) return;
    this.#reference.fail(
      'QuorumPromise',
      `server ${leader} began to send its log as the leader of epoch ${epoch} with promises from ${describeQuorum(lacking, promised)}`,
      7,
    );
  }

  onNewLeaderAcknowledged(sid: Sid, epoch: number): void {
    getOrAdd(this.#acknowledged, epoch, () => new Set()).add(sid);
  }

  /** Checks a leader that begins to serve. */
  onEstablished(sid: Sid, epoch: number, at: { readonly nowMs: number; readonly renewed: boolean }): void {
    const { established, committed } = this.#reference;
    const view = this.#reference.server(sid);
    // A server that a change removes may still be elected to finish that change.
    const configs = [provenConfig(this.#reference, view.ordered), ...quorumsAt(this.#reference, view.ordered)];
    if (!configs.some((config) => isEligible(config, sid)))
      return this.#reference.fail(
        'LeaderEligibility',
        `server ${sid} became the leader of epoch ${epoch} although it is an observer or its vote has no weight`,
        9,
      );
    const other = established.get(epoch);
    if (other !== undefined)
      return this.#reference.fail(
        'PrimaryUniqueness',
        `epoch ${epoch} got a leader twice: first server ${other.leader}, then server ${sid}`,
        7,
      );
    const last = lastBelowEpoch(committed, epoch);
    if (!holds(view.ordered, last))
      return this.#reference.fail(
        'LeaderCompleteness',
        `server ${sid} became the leader of epoch ${epoch} although it lacks the committed ${nameTxn(last.zxid)}`,
        8,
      );
    const supporters = new Set(this.#acknowledged.get(epoch));
    if (view.flushedCurrentEpoch >= epoch) supporters.add(sid);
    const lacking = this.#lackingQuorum(sid, supporters);
    if (lacking !== undefined)
      this.#reference.fail(
        'QuorumSynchronization',
        `server ${sid} began to serve as the leader of epoch ${epoch} when its log was confirmed by ${describeQuorum(lacking, supporters)}`,
        20,
      );
    const previous = established.get(this.#lastEpochOf.get(sid) ?? 0);
    const termAtMs = at.renewed && previous !== undefined ? previous.termAtMs : at.nowMs;
    established.set(epoch, { epoch, leader: sid, initial: view.ordered, termAtMs });
    this.#lastEpochOf.set(sid, epoch);
    if (epoch > this.#reference.newestEpoch) this.#reference.newestEpoch = epoch;
  }

  /** Checks a proposal and records its txns. */
  onPropose(sid: Sid, run: Run, nowMs: number): void {
    const view = this.#reference.server(sid);
    const epoch = epochOf(run.zxid);
    const establishment = this.#reference.established.get(epoch);
    if (establishment === undefined || establishment.leader !== sid)
      return this.#reference.fail(
        'PrimaryUniqueness',
        `server ${sid} proposed ${nameTxn(run.zxid)} although it is not the established leader of epoch ${epoch}`,
        20,
      );
    const before = view.ordered;
    if (run.zxid <= before.zxid)
      return this.#reference.fail(
        'GlobalPrimaryOrder',
        `leader ${sid} proposed ${nameTxn(run.zxid)} out of order, after ${formatZxid(before.zxid)}`,
      );
    const expected = epochOf(before.zxid) === epoch ? counterOf(before.zxid) + 1 : 1;
    if (counterOf(run.zxid) !== expected)
      return this.#reference.fail(
        'LocalPrimaryOrder',
        `leader ${sid} left a gap: it proposed ${nameTxn(run.zxid)} right after ${formatZxid(before.zxid)}`,
        17,
      );
    if (counterOf(run.zxid) > this.#epochTxnsMax + PROPOSED_MEANWHILE_MAX)
      return this.#reference.fail(
        'EpochEnds',
        `leader ${sid} proposed ${nameTxn(run.zxid)} although an epoch must end after ${this.#epochTxnsMax} transactions, as in ZOOKEEPER-1277`,
        23,
      );
    if (expected === 1) this.#checkPrimaryIntegrity(sid, epoch);
    let last = before;
    for (let i = 0; i < run.payloads.length; i++) {
      const zxid = (run.zxid + i) as Zxid;
      if (this.#reference.find(zxid) !== undefined)
        return this.#reference.fail('Integrity', `leader ${sid} proposed a second transaction with the number ${formatZxid(zxid)}`);
      last = this.#reference.propose({ proposer: sid, zxid, payload: run.payloads[i] as Uint8Array, prev: last, nowMs });
    }
    view.ordered = last;
  }

  /** Checks that a leader has delivered all committed txns of earlier epochs before it proposes. */
  #checkPrimaryIntegrity(sid: Sid, epoch: number): void {
    const last = lastBelowEpoch(this.#reference.committed, epoch);
    const { delivered } = this.#reference.server(sid);
    if (delivered.committedIndex >= last.committedIndex) return;
    this.#reference.fail(
      'PrimaryIntegrity',
      `leader ${sid} proposed ${nameTxn(makeZxid(epoch, 1))} from a stale state: it had applied up to ${formatZxid(delivered.zxid)}, other servers up to ${formatZxid(last.zxid)}`,
      20,
    );
  }
}

/** Returns the last committed entry of an earlier epoch. */
function lastBelowEpoch(committed: readonly ProposedTxn[], epoch: number): ProposedTxn {
  let index = committed.length - 1;
  while (epochOf((committed[index] as ProposedTxn).zxid) >= epoch && index > 0) index--;
  return committed[index] as ProposedTxn;
}
