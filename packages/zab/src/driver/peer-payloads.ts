/** Hands requests and questions to the application. They wait here while a leader pauses. */
import { Fifo } from '@quorate/protocol/internal';
import type { Status } from '../application.js';
import type { Effect } from '../io.js';
import type { ApplicationBytes } from './application-bytes.js';
import type { ReplicaOptions } from './replica-options.js';

type PeerPayload = Effect & { readonly type: 'request' | 'revalidate' };

export class PeerPayloads {
  readonly #options: ReplicaOptions;
  readonly #bytes: ApplicationBytes;
  readonly #held = new Fifo<PeerPayload>();
  #lastRefusal: unknown;

  constructor(options: ReplicaOptions, bytes: ApplicationBytes) {
    this.#options = options;
    this.#bytes = bytes;
  }

  get isHolding(): boolean {
    return this.#held.length > 0;
  }

  /** Holds a payload back while this leader pauses, because the application could not propose. */
  passOrHold(effect: PeerPayload, { state, serving }: Status): void {
    const isPaused = state === 'LEADING' && !serving;
    if (isPaused || this.isHolding) this.#held.push(effect);
    else this.#pass(effect);
  }

  /** Passes on the oldest payload that is held. There must be one. */
  passOldest(): void {
    this.#pass(this.#held.shift() as PeerPayload);
  }

  dropHeld(): void {
    this.#held.clear();
  }

  /** Notes the error with which `propose` refuses the contents of a payload. */
  noteRefusal(error: unknown): void {
    this.#lastRefusal = error;
  }

  /** Hands a payload to the application, or reports why nothing comes of it. */
  #pass({ type, from, payload }: PeerPayload): void {
    const { application } = this.#options;
    const callback = type === 'request' ? 'onRequest' : 'onRevalidate';
    try {
      if (application[callback] !== undefined) application[callback](from, this.#bytes.exact(payload));
      else this.#options.onRejection?.({ peer: from, reason: `a payload was dropped: the application has no method ${callback}` });
    } catch (error) {
      // A refusal has changed nothing here, and the sender's retries would stop every leader.
      if (!(error instanceof Error) || error !== this.#lastRefusal) throw error;
      this.#options.onRejection?.({ peer: from, reason: `a payload was dropped: ${String(error)}` });
    }
  }
}
