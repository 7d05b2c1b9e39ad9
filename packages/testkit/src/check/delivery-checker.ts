/**
 * Checks deliveries. A server must deliver the next entry of the committed log. The first server to
 * deliver an entry extends that log, so the entry must be durable on a quorum by then. This covers
 * Integrity, Total order and Agreement from the Zab paper, at O(1) per txn.
 *
 * Each entry points to its predecessor in the proposer's history, so a skipped entry appears as a
 * break in that chain. `PrimaryChecker` checks that the proposer itself leaves no gap.
 */
import { epochOf, formatZxid, type Zxid } from '@quorate/protocol';
import { hasQuorum, lastZxidOf, type Run, type Sid, type Snapshot } from '@quorate/zab/internal';
import { describeQuorum } from './describe-quorum.js';
import { holds, nameTxn, type ProposedTxn, type ReferenceHistory, type ServerView, sameBytes } from './reference-history.js';

export class DeliveryChecker {
  readonly #reference: ReferenceHistory;
  readonly #onCommitted: ((entry: ProposedTxn) => void) | undefined;

  /** @param onCommitted called for each txn when the first server delivers it. */
  constructor(reference: ReferenceHistory, onCommitted?: (entry: ProposedTxn) => void) {
    this.#reference = reference;
    this.#onCommitted = onCommitted;
  }

  onDeliver(sid: Sid, run: Run): void {
    const view = this.#reference.server(sid);
    const { committed } = this.#reference;
    const before = committed.length;
    for (let i = 0; i < run.payloads.length; i++) {
      const entry = this.#checkNextEntry(view, (run.zxid + i) as Zxid, run.payloads[i] as Uint8Array);
      if (entry === undefined) return;
      const index = view.delivered.committedIndex + 1;
      if (index < committed.length) {
        if (committed[index] !== entry) {
          const instead = formatZxid((committed[index] as ProposedTxn).zxid);
          this.#reference.fail(
            'Agreement',
            `server ${sid} applied ${nameTxn(entry.zxid)}, but other servers applied ${instead} at that position`,
          );
          return;
        }
      } else if (!this.#mayCommit(sid, entry)) {
        return;
      } else {
        entry.committedIn = view.flushedCurrentEpoch;
        this.#reference.commit(entry);
      }
      view.delivered = entry;
    }
    this.#checkAppliedDurable(view, lastZxidOf(run));
    if (committed.length === before) return;
    this.#checkQuorumDurable(sid, view.delivered);
    for (let i = before; i < committed.length; i++) this.#onCommitted?.(committed[i] as ProposedTxn);
  }

  /** Checks a snapshot that replaces the server's whole state. */
  onRestore(sid: Sid, snapshot: Snapshot): void {
    const view = this.#reference.server(sid);
    const entry = this.#reference.find(snapshot.zxid);
    if (entry === undefined || entry.committedIndex < 0)
      return this.#reference.fail(
        'CommitConsistency',
        `server ${sid} restored a snapshot with ${nameTxn(snapshot.zxid)}, which was never committed`,
      );
    if (view.serving && entry.committedIndex < view.delivered.committedIndex)
      this.#reference.fail(
        'Integrity',
        `server ${sid} went back from ${nameTxn(view.delivered.zxid)} to ${formatZxid(snapshot.zxid)} while serving clients`,
      );
    view.delivered = entry;
    this.#checkAppliedDurable(view, snapshot.zxid);
  }

  #checkNextEntry(view: ServerView, zxid: Zxid, payload: Uint8Array): ProposedTxn | undefined {
    const entry = this.#reference.find(zxid);
    if (entry === undefined || !sameBytes(entry.payload, payload)) {
      this.#reference.fail('Integrity', `server ${view.sid} applied ${nameTxn(zxid)} with content that no leader proposed`);
      return undefined;
    }
    if (zxid <= view.delivered.zxid) {
      const again = entry.committedIndex >= 0 && entry.committedIndex <= view.delivered.committedIndex;
      const property = again ? 'Integrity' : 'GlobalPrimaryOrder';
      this.#reference.fail(
        property,
        `server ${view.sid} applied ${nameTxn(zxid)} ${again ? 'a second time' : 'out of order'}, after ${formatZxid(view.delivered.zxid)}`,
      );
      return undefined;
    }
    if (entry.prev !== view.delivered) {
      this.#reference.fail(
        'PrefixConsistency',
        `server ${view.sid} applied ${nameTxn(zxid)} right after ${formatZxid(view.delivered.zxid)}, which is not its predecessor`,
      );
      return undefined;
    }
    return entry;
  }

  /** Returns true if the entry may be appended to the committed log. */
  #mayCommit(sid: Sid, entry: ProposedTxn): boolean {
    const epoch = epochOf(entry.zxid);
    // A committed txn must be in the initial history of every later leader.
    for (let later = this.#reference.newestEpoch; later > epoch; later--) {
      const establishment = this.#reference.established.get(later);
      if (establishment === undefined || holds(establishment.initial, entry)) continue;
      this.#reference.fail(
        'InitialHistoryIntegrity',
        `server ${sid} committed ${nameTxn(entry.zxid)}, but a later leader (server ${establishment.leader}, epoch ${later}) started without it`,
      );
      return false;
    }
    return true;
  }

  #checkAppliedDurable(view: ServerView, zxid: Zxid): void {
    if (holds(view.flushed, view.delivered)) return;
    this.#reference.fail(
      'AppliedDurable',
      `server ${view.sid} applied ${nameTxn(zxid)} before it was on its own disk, which ends at ${formatZxid(view.flushed.zxid)}`,
      19,
    );
  }

  #checkQuorumDurable(sid: Sid, entry: ProposedTxn): void {
    // `ConfigChecker` checks that the old voters have a change, and with it all txns before it.
    const config = entry.change?.config ?? this.#reference.config;
    const isHolder = (voter: Sid): boolean => this.#reference.server(voter).hasStored(entry);
    if (hasQuorum(config, isHolder)) return;
    const holders = describeQuorum(config, config.voters.filter(isHolder));
    this.#reference.fail(
      'QuorumDurability',
      `server ${sid} committed ${nameTxn(entry.zxid)} too early, so a crash could lose it: it was on disk at ${holders}`,
      18,
    );
  }
}
