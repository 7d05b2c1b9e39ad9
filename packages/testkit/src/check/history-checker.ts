/**
 * Checks HistoryConsistency: a server stores only txns that were proposed, unchanged, and after the
 * same history as their proposer. So two histories that share a zxid also share everything before
 * it, whether flushed or not.
 *
 * This checker also maintains `ordered` and `flushed` in each `ServerView`.
 */
import { formatZxid, type Zxid } from '@quorate/protocol';
import type { Run, Sid, Snapshot, StoredImage } from '@quorate/zab';
import { type DiskOrder, givesVote } from '../world/disk-content.js';
import { cutAt, holds, lastCommittedOf, nameTxn, type ProposedTxn, type ReferenceHistory, sameBytes } from './reference-history.js';

export class HistoryChecker {
  readonly #reference: ReferenceHistory;

  constructor(reference: ReferenceHistory) {
    this.#reference = reference;
  }

  /** Checks an append of txns that were proposed earlier. */
  onAppend(sid: Sid, runs: readonly Run[]): void {
    const view = this.#reference.server(sid);
    for (const run of runs) view.ordered = this.#extendHistory(sid, view.ordered, run) ?? view.ordered;
  }

  onTruncate(sid: Sid, zxid: Zxid): void {
    const view = this.#reference.server(sid);
    view.ordered = this.#truncateHistory(sid, view.ordered, zxid);
  }

  onInstall(sid: Sid, snapshot: Snapshot, runs: readonly Run[]): void {
    const view = this.#reference.server(sid);
    view.ordered = this.#endOf(sid, snapshot, runs) ?? view.ordered;
  }

  /** Moves the flushed end of the history. `PersistenceChecker` must see the order first. */
  onFlushed(sid: Sid, order: DiskOrder): void {
    const view = this.#reference.server(sid);
    if (order.type === 'append') view.flushed = this.#extendHistory(sid, view.flushed, order.run) ?? view.flushed;
    else if (order.type === 'truncate') view.flushed = this.#truncateHistory(sid, view.flushed, order.zxid);
    else if (order.type === 'installSnapshot') view.flushed = this.#endOf(sid, order.snapshot, order.runs) ?? view.flushed;
    else if (order.type === 'mend') this.#onMended(sid, order.runs);
    // A store that has lost its mark can no longer be mended.
    if (order.type === 'truncate' || order.type === 'installSnapshot' || order.type === 'saveMark') view.beforeDamage = undefined;
  }

  /**
   * Checks MendedWhole: a mended store has only txns that it had before, including all that it may
   * have helped to commit. It may lack a tail that a later epoch has committed without it.
   */
  #onMended(sid: Sid, runs: readonly Run[]): void {
    const view = this.#reference.server(sid);
    for (const run of runs) view.flushed = this.#extendHistory(sid, view.flushed, run) ?? view.flushed;
    const before = view.beforeDamage ?? view.flushed;
    view.beforeDamage = undefined;
    if (holds(before, view.flushed) && holds(view.flushed, lastCommittedOf(before, view.flushedAcceptedEpoch))) return;
    const ends = `ends at ${nameTxn(view.flushed.zxid)}, but ended at ${formatZxid(before.zxid)} before the damage`;
    this.#reference.fail('MendedWhole', `server ${sid} repaired its damaged log wrongly: the log ${ends}`, 31);
  }

  /** Notes that the disk of a stopped server was wiped, damaged or rolled back. */
  onStoreLost(sid: Sid, image: StoredImage): void {
    const view = this.#reference.server(sid);
    view.lost.push(view.flushed);
    view.beforeDamage = image.damage === undefined ? undefined : (view.beforeDamage ?? view.flushed);
    view.flushed = this.#endOf(sid, image.snapshot, image.runs) ?? view.flushed;
    view.flushedAcceptedEpoch = image.acceptedEpoch;
    view.flushedCurrentEpoch = image.currentEpoch;
    view.marked = givesVote(image.mark) && image.damage === undefined;
  }

  /** Checks that a restarted server reads exactly the history that was flushed. */
  onRecovered(sid: Sid, image: StoredImage): void {
    const view = this.#reference.server(sid);
    view.delivered = this.#snapshotEnd(sid, image.snapshot?.zxid ?? (0 as Zxid)) ?? view.delivered;
    const end = this.#endOf(sid, image.snapshot, image.runs);
    if (end === undefined) return;
    if (end !== view.flushed)
      this.#reference.fail(
        'DurableHistory',
        `server ${sid} restarted with a log that ends at ${nameTxn(end.zxid)}, but the log that it had flushed ended at ${formatZxid(view.flushed.zxid)}`,
      );
    view.ordered = end;
  }

  /** Returns the last entry of the history that consists of a snapshot and the runs after it. */
  #endOf(sid: Sid, snapshot: Snapshot | undefined, runs: readonly Run[]): ProposedTxn | undefined {
    let end = this.#snapshotEnd(sid, snapshot?.zxid ?? (0 as Zxid));
    for (const run of runs) end = end === undefined ? undefined : this.#extendHistory(sid, end, run);
    return end;
  }

  #extendHistory(sid: Sid, end: ProposedTxn, run: Run): ProposedTxn | undefined {
    let last = end;
    for (let i = 0; i < run.payloads.length; i++) {
      const zxid = (run.zxid + i) as Zxid;
      const entry = this.#reference.find(zxid);
      if (entry === undefined) {
        this.#reference.fail('Integrity', `server ${sid} stored ${nameTxn(zxid)}, which no leader proposed`);
        return undefined;
      }
      if (!sameBytes(entry.payload, run.payloads[i] as Uint8Array)) {
        this.#reference.fail('Integrity', `server ${sid} stored ${nameTxn(zxid)} with different content than the leader proposed`);
        return undefined;
      }
      if (entry.prev !== last) {
        const before = formatZxid(entry.prev?.zxid ?? (0 as Zxid));
        this.#reference.fail(
          'HistoryConsistency',
          `server ${sid} stored ${nameTxn(zxid)} right after ${formatZxid(last.zxid)}, but in the leader's log it follows ${before}`,
          17,
        );
        return undefined;
      }
      last = entry;
    }
    return last;
  }

  #truncateHistory(sid: Sid, end: ProposedTxn, zxid: Zxid): ProposedTxn {
    const result = cutAt(end, zxid);
    if (result.zxid !== zxid)
      this.#reference.fail('HistoryConsistency', `server ${sid} truncated its log to ${nameTxn(zxid)}, which is not in that log`, 16);
    return result;
  }

  #snapshotEnd(sid: Sid, zxid: Zxid): ProposedTxn | undefined {
    const entry = this.#reference.find(zxid);
    if (entry !== undefined && entry.committedIndex >= 0) return entry;
    this.#reference.fail('CommitConsistency', `server ${sid} has a snapshot with ${nameTxn(zxid)}, which was never committed`);
    return undefined;
  }
}
