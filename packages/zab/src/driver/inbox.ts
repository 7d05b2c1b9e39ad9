/** Queues the inputs of a core: first external events, then batched completions and proposals. */

import { empty } from '../empty.js';
import type { Input } from '../io.js';
import { RUN_TXNS_MAX } from '../log.js';

/**
 * The size at which a run takes no further proposal. A run must be stored whole before any of it
 * is delivered, and only then can a snapshot free its room on the disk.
 */
const RUN_BYTES_FULL = 512 * 1024;

export class Inbox {
  #arrived: Input[] = [];
  /** The batch being consumed. It is swapped with `#arrived` to avoid allocations. */
  #taken: Input[] = [];
  /** The number of inputs consumed from `#taken`. */
  #takenCount = 0;
  /** The number of completed writes that the core has not been told about. */
  #completed = 0;
  /** Payloads that take the next zxids. */
  #proposals: Uint8Array[] = [];
  /** True if the core is owed a `paused` input after the remaining proposals. */
  #pausing = false;

  put(input: Input): void {
    this.#arrived.push(input);
  }

  /** Records that a write on the log lane has completed. */
  complete(): void {
    this.#completed++;
  }

  propose(payload: Uint8Array): void {
    this.#proposals.push(payload);
  }

  /** The proposals that the core has not received yet. */
  get proposals(): readonly Uint8Array[] {
    return this.#proposals;
  }

  /** Queues the input `paused` behind all pending proposals. */
  pause(): void {
    this.#pausing = true;
  }

  /** Drops the pending proposals, so that they cannot leak into the next term. */
  dropProposals(): void {
    this.#proposals = [];
    this.#pausing = false;
  }

  clear(): void {
    this.#arrived = [];
    this.#taken = [];
    this.#takenCount = 0;
  }

  /** Returns the next input, or undefined if there is none. */
  take(): Input | undefined {
    if (this.#takenCount === this.#taken.length) {
      empty(this.#taken);
      this.#takenCount = 0;
      this.#enqueueBatches();
      const arrived = this.#arrived;
      this.#arrived = this.#taken;
      this.#taken = arrived;
    }
    if (this.#takenCount === this.#taken.length) return undefined;
    return this.#taken[this.#takenCount++];
  }

  #enqueueBatches(): void {
    if (this.#completed > 0) {
      this.put({ type: 'completed', count: this.#completed });
      this.#completed = 0;
    }
    if (this.#arrived.length > 0) return;
    if (this.#proposals.length > 0) this.put({ type: 'propose', payloads: this.#takeProposals() });
    else if (this.#pausing) {
      this.#pausing = false;
      this.put({ type: 'paused' });
    }
  }

  #takeProposals(): Uint8Array[] {
    const proposals = this.#proposals;
    const countMax = Math.min(proposals.length, RUN_TXNS_MAX);
    let count = 0;
    for (let bytes = 0; count < countMax && bytes < RUN_BYTES_FULL; count++) bytes += (proposals[count] as Uint8Array).length;
    this.#proposals = count < proposals.length ? proposals.splice(count) : [];
    return proposals;
  }
}
