/** Queues the inputs of a core: first external events, then batched completions and proposals. */

import type { Zxid } from '@quorate/protocol';
import { empty } from '../empty.js';
import type { Input } from '../io.js';
import { isProbe } from '../learner/link-watch.js';
import { PAYLOAD_OVERHEAD_BYTES, ProposalWindow, WINDOW_BYTES } from './proposal-window.js';

export class Inbox {
  #arrived: Input[] = [];
  /** The batch being consumed. It is swapped with `#arrived` to avoid allocations. */
  #taken: Input[] = [];
  /** The number of inputs consumed from `#taken`. */
  #takenCount = 0;
  /** The number of completed writes that the core has not been told about. */
  #completed = 0;
  #proposals = new ProposalWindow();
  /** The cost of the application's requests in `#arrived`. */
  #requestCost = 0;
  /** True if the core is owed a `paused` input after the remaining proposals. */
  #pausing = false;

  put(input: Input): void {
    // A sync covers the proposals of earlier turns, so it must not overtake them.
    if (this.#proposals.isBlocked && isSync(input)) this.#proposals.addBehind(input);
    else this.#arrived.push(input);
  }

  /** Records that a write on the log lane has completed. */
  complete(): void {
    this.#completed++;
  }

  propose(zxid: Zxid, payload: Uint8Array): void {
    this.#proposals.add(zxid, payload);
  }

  request(payload: Uint8Array): void {
    this.#requestCost += payload.length + PAYLOAD_OVERHEAD_BYTES;
    this.#arrived.push({ type: 'request', payload });
  }

  /** The number of proposals that the core has not received yet. */
  get proposalCount(): number {
    return this.#proposals.waitingCount;
  }

  /** True if the uncommitted proposals and the new requests fill a window. */
  get isFull(): boolean {
    return this.#proposals.cost + this.#requestCost >= WINDOW_BYTES;
  }

  /** Queues the input `paused` behind all pending proposals. */
  pause(): void {
    this.#pausing = true;
  }

  /** Drops the pending proposals, so that they cannot leak into the next term. */
  dropProposals(): void {
    this.#proposals = new ProposalWindow();
    this.#pausing = false;
  }

  clear(): void {
    this.#arrived = [];
    this.#taken = [];
    this.#takenCount = 0;
  }

  /** Returns the next input, or undefined if there is none. */
  take(lastCommitted: Zxid): Input | undefined {
    if (this.#takenCount === this.#taken.length) {
      empty(this.#taken);
      this.#takenCount = 0;
      this.#requestCost = 0;
      this.#enqueueBatches(lastCommitted);
      const arrived = this.#arrived;
      this.#arrived = this.#taken;
      this.#taken = arrived;
    }
    if (this.#takenCount === this.#taken.length) return undefined;
    return this.#taken[this.#takenCount++];
  }

  #enqueueBatches(lastCommitted: Zxid): void {
    if (this.#completed > 0) {
      this.put({ type: 'completed', count: this.#completed });
      this.#completed = 0;
    }
    if (this.#arrived.length > 0) return;
    const run = this.#proposals.take(lastCommitted);
    if (run !== undefined) {
      this.#arrived.push({ type: 'propose', payloads: run.payloads });
      if (run.behind !== undefined) for (const sync of run.behind) this.#arrived.push(sync);
    } else if (this.#pausing && this.#proposals.waitingCount === 0) {
      this.#pausing = false;
      this.#arrived.push({ type: 'paused' });
    }
  }
}

function isSync(input: Input): boolean {
  return input.type === 'sync' || (input.type === 'learnerMessage' && input.message.type === 'SYNC' && !isProbe(input.message));
}
