/** Tells the application when the status of a replica has changed, apart from its counters. */
import { bindContext, type Clock } from '@quorate/ports/internal';
import { badCall } from '../core/machine-error.js';

/** The parts of a status whose changes are events. Only a member has the last three. */
const WATCHED = ['connected', 'version', 'format', 'lagging', 'leader', 'voters', 'votes'];

interface Parts<Status> {
  readonly clock: Clock;
  status(): Status;
  /** Receives what a listener has thrown, or has rejected with. */
  onError(error: unknown): void;
}

export class StatusListeners<Status extends object> {
  readonly #parts: Parts<Status>;
  readonly #registrations = new Set<{ readonly listener: (status: Status) => unknown }>();
  /** The watched parts, as the listeners know them. */
  #known = '';

  constructor(parts: Parts<Status>) {
    this.#parts = parts;
  }

  add(listener: (status: Status) => unknown): () => void {
    if (typeof listener !== 'function') throw badCall('a listener must be a function, as in (status) => console.log(status.connected)');
    if (this.#registrations.size === 0) this.#known = JSON.stringify(this.#parts.status(), WATCHED);
    const registration = { listener: bindContext(listener) };
    this.#registrations.add(registration);
    return () => void this.#registrations.delete(registration);
  }

  /** Looks for a change. Listeners run later, because the caller may be in the middle of a step. */
  look(): void {
    if (this.#registrations.size === 0) return;
    const status = this.#parts.status();
    const watched = JSON.stringify(status, WATCHED);
    if (watched === this.#known) return;
    this.#known = watched;
    for (const registration of this.#registrations) {
      const tell = async (): Promise<unknown> => this.#registrations.has(registration) && (await registration.listener(status));
      this.#parts.clock.defer(() => void tell().catch(this.#parts.onError));
    }
  }
}
