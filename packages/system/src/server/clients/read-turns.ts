/**
 * Shares the event loop among clients. Requests are normally handled as they arrive. Under load,
 * clients take turns, for a few milliseconds in total per turn of the event loop.
 *
 * A client that sends a thousand requests must not delay the others until all are done. Between
 * turns, the process also reads from its peers and accepts a connection. Node accepts only one per
 * turn, so turns are shorter while connections arrive; otherwise a flood would lock out legitimate
 * clients.
 *
 * A client's turn ends after 128 requests or 64 KiB of answers.
 */
import { macrotask } from '@quorate/ports/internal';

/** The time budget of a normal turn and of a turn with a new connection, in milliseconds. */
export const READ_MS_MAX = 4;
const READ_MS_AMONG_NEWCOMERS_MAX = 0.5;

export class ReadTurns {
  /** The queue of waiting clients. */
  readonly #waiting: (() => void)[] = [];
  #hasNewcomers = false;
  #isOpen = false;
  #endsAt = 0;

  /** True if a client with new requests has to `wait`. */
  get isOver(): boolean {
    return this.#waiting.length > 0 || this.isLate;
  }

  /** True if the time of this turn is used up. */
  get isLate(): boolean {
    this.#beginTurn();
    return performance.now() > this.#endsAt;
  }

  /** Shortens the turn because a connection was accepted or rejected. */
  onNewcomer(): void {
    this.#hasNewcomers = true;
    this.#endsAt = Math.min(this.#endsAt, performance.now() + READ_MS_AMONG_NEWCOMERS_MAX);
  }

  /** Calls `take` in a later turn. */
  wait(take: () => void): void {
    this.#beginTurn();
    this.#waiting.push(take);
  }

  #beginTurn(): void {
    if (this.#isOpen) return;
    this.#isOpen = true;
    this.#endsAt = performance.now() + (this.#hasNewcomers ? READ_MS_AMONG_NEWCOMERS_MAX : READ_MS_MAX);
    macrotask(this.#endTurn);
  }

  readonly #endTurn = (): void => {
    this.#isOpen = false;
    if (this.#waiting.length > 0) this.#serveWaiting();
    this.#hasNewcomers = false;
  };

  /**
   * Serves at least one waiting client. A client that waits again goes to the back of the queue.
   */
  #serveWaiting(): void {
    this.#beginTurn();
    let taken = 0;
    do (this.#waiting[taken++] as () => void)();
    while (taken < this.#waiting.length && performance.now() < this.#endsAt);
    this.#waiting.splice(0, taken);
  }
}
