/**
 * Checks "save, then follow" from the inputs, the effects and the disks. Wherever a proof exists, a
 * server gives up no known commit without a durable backup, and appends no txn of another history.
 */
import { formatZxid, type Zxid } from '@quorate/protocol';
import type { Effect, Input, Sid, Snapshot, StoredImage } from '@quorate/zab';
import type { Verdict } from '../../../packages/testkit/src/check/verdict.ts';
import { areForked, includes, type Lineage, NOTHING, type Txn, upTo } from './lineage.ts';

const RULE = 61;

/** The checker's record of one process. */
interface View {
  /** The end of its log. */
  last: Txn;
  /** The last txn that it has delivered, or has read in its note. */
  known: Txn;
  /** The zxid of its newest snapshot. The txns up to there may be gone from its log. */
  covered: Zxid;
  hasServed: boolean;
  leader: Sid | undefined;
  epoch: number;
  /** The successors and the candidates of its epoch, of which it has heard since it served. */
  readonly peers: Set<Sid>;
  /** True if it has gone from serving into what looks like a failover. It asks nothing then. */
  isInFailover: boolean;
  /** True if its last question has had no answer, or that of a server which did not lead. */
  isUnanswered: boolean;
  /** The leader's history when its plan arrived, and whether it could prove a loss. */
  plan: { readonly history: Txn; readonly hasProof: boolean } | undefined;
}

export class LossChecker {
  /** The durable backups of each server. */
  readonly backups = new Map<Sid, Txn[]>();
  /** True once a server has mixed two histories without a proof. Nothing holds from then on. */
  isMixed = false;
  readonly #lineage: Lineage;
  readonly #verdict: Verdict;
  readonly #views = new Map<Sid, View>();

  constructor(lineage: Lineage, verdict: Verdict) {
    this.#lineage = lineage;
    this.#verdict = verdict;
  }

  lastOf(sid: Sid): Txn {
    return this.#view(sid).last;
  }

  onRecovered(sid: Sid, { snapshot, runs }: StoredImage, noted: Txn | undefined): void {
    const last = this.#lineage.endOf(snapshot, runs);
    const known = noted !== undefined && includes(last, noted) ? noted : NOTHING;
    const flags = { epoch: 0, peers: new Set<Sid>(), hasServed: false, isInFailover: false, isUnanswered: false };
    this.#views.set(sid, { last, known, covered: snapshot?.zxid ?? NOTHING.zxid, leader: undefined, plan: undefined, ...flags });
  }

  onSnapshotSaved(sid: Sid, { zxid }: Snapshot): void {
    const view = this.#view(sid);
    if (zxid > view.covered) view.covered = zxid;
  }

  onInput(sid: Sid, input: Input): void {
    const view = this.#view(sid);
    if (input.type === 'notification') {
      const { leader, peerEpoch, zxid } = input.notification.vote;
      if (peerEpoch === view.epoch && zxid >= view.known.zxid) view.peers.add(leader);
    }
    if (input.type !== 'leaderMessage') return;
    const { message } = input;
    if (message.type === 'HANDOVER') view.peers.add(message.leader);
    if (message.type === 'FOUND') view.isUnanswered = message.end < 0;
    if (view.leader === undefined || !['DIFF', 'TRUNC', 'SNAP'].includes(message.type)) return;
    const leader = this.#view(view.leader);
    view.plan = { history: leader.last, hasProof: hasProof(view, leader) };
  }

  onEffect(sid: Sid, effect: Effect): void {
    const view = this.#view(sid);
    switch (effect.type) {
      case 'status': {
        const { state, leader, serving, epoch } = effect.status;
        if (leader !== undefined && leader !== view.leader) view.isInFailover = view.hasServed && view.peers.has(leader);
        if (serving) view.peers.clear();
        view.epoch = epoch;
        if (state === 'LOOKING') view.isUnanswered = false;
        view.leader = leader;
        view.hasServed ||= serving;
        return;
      }
      case 'sendToLeader':
        if (effect.message.type === 'MEND') view.isUnanswered = true;
        return;
      case 'sendToLearner':
        if (effect.message.type === 'HANDOVER') view.peers.add(effect.message.leader);
        return;
      case 'deliver':
        view.known = this.#lineage.endOf(undefined, [effect.run]);
        return;
      case 'append':
        if (this.#lineage.read(effect.run.payloads[0] as Uint8Array).parent !== view.last) this.#onMixed(sid);
        view.last = this.#lineage.endOf(undefined, [effect.run]);
        return;
      case 'truncate':
        return this.#replace(sid, upTo(view.last, effect.zxid));
      case 'installSnapshot':
        view.covered = effect.snapshot.zxid;
        return this.#replace(sid, this.#lineage.endOf(effect.snapshot, effect.runs));
      case 'saveCurrentEpoch':
        if (view.leader !== sid && view.plan !== undefined && areForked(view.last, view.plan.history)) this.#onMixed(sid);
        return;
      default:
        return;
    }
  }

  #replace(sid: Sid, last: Txn): void {
    const view = this.#view(sid);
    const { known, plan } = view;
    const isSaved = this.backups.get(sid)?.some((backup) => includes(backup, view.last)) === true;
    if (isSaved || !includes(last, known)) {
      if (!isSaved && plan?.hasProof === true) this.#fail('SaveThenFollow', `server ${sid} gives up the commit ${formatZxid(known.zxid)}`);
      view.known = NOTHING;
    }
    view.last = last;
  }

  #onMixed(sid: Sid): void {
    if (this.#view(sid).plan?.hasProof === true) this.#fail('OneHistory', `server ${sid} takes another history for its own`);
    this.isMixed = true;
  }

  #fail(property: string, message: string): void {
    if (!this.isMixed) this.#verdict.fail(property, `${message}, without a backup`, RULE);
  }

  #view(sid: Sid): View {
    return this.#views.get(sid) as View;
  }
}

/** Returns true if the learner can find out what the leader has in place of its known commit. */
function hasProof({ last, known, covered, isInFailover, isUnanswered }: View, leader: View): boolean {
  if (leader.last.zxid < known.zxid) return true;
  if (isInFailover || isUnanswered || known === NOTHING) return false;
  // A snapshot has no txns to compare.
  const twin = upTo(leader.last, covered);
  if (twin.zxid === covered && !includes(last, twin)) return false;
  return upTo(leader.last, known.zxid).zxid > leader.covered;
}
