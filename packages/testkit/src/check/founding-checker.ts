/**
 * Checks FoundersAreNew: a server without a mark gets a vote only if no txn was committed before it
 * started. So it cannot have forgotten one (docs/decisions/founding-by-unanimity.md).
 */
import type { Sid, Status } from '@quorate/zab';
import type { Witness } from './witness.js';

export class FoundingChecker {
  readonly #witness: Witness;
  /** The servers that last started after the first commit. */
  readonly #latecomers = new Set<Sid>();

  constructor(witness: Witness) {
    this.#witness = witness;
    for (const view of witness.servers.values()) view.marked = false;
  }

  onStart(sid: Sid): void {
    if (this.#witness.committed.length > 1) this.#latecomers.add(sid);
  }

  onStatus(sid: Sid, { votes }: Status): void {
    const view = this.#witness.server(sid);
    if (!votes || view.marked) return;
    view.founds = true;
    if (this.#latecomers.has(sid))
      this.#witness.fail('FoundersAreNew', `server ${sid} votes as a founder, but started after the first commit`, 25);
  }
}
