/**
 * Checks FoundersAreNew: a server without a mark gets a vote only if no txn was committed before it
 * started. So it cannot have forgotten one (docs/decisions/histories.md#founding).
 */
import type { Sid, Status } from '@quorate/zab';
import type { ReferenceHistory } from './reference-history.js';

export class FoundingChecker {
  readonly #reference: ReferenceHistory;
  /** The servers that last started after the first commit. */
  readonly #latecomers = new Set<Sid>();

  constructor(reference: ReferenceHistory) {
    this.#reference = reference;
    for (const view of reference.servers.values()) view.marked = false;
  }

  onStart(sid: Sid): void {
    if (this.#reference.committed.length > 1) this.#latecomers.add(sid);
  }

  onStatus(sid: Sid, { votes }: Status): void {
    const view = this.#reference.server(sid);
    if (!votes || view.marked) return;
    view.founds = true;
    if (this.#latecomers.has(sid))
      this.#reference.fail('FoundersAreNew', `server ${sid} votes as a founder, but started after the first commit`, 25);
  }
}
