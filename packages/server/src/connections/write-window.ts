/**
 * Limits the bytes of the writes that a server has on its links (docs/decisions/write-window.md).
 * Nothing overtakes a write on a link between servers. So further writes wait in their ports, where
 * they delay no heartbeat, no ACK, and no sync that renews another client's lease.
 *
 * Each write that has crossed the links shows how many bytes have passed in what time. The window
 * is what passes at that rate during the trip of one write, and `QUEUE_MS` more.
 */
import type { Clock } from '@quorate/ports';
import { assert, Fifo } from '@quorate/protocol/internal';
import type { PendingRequest } from '../messages/pending-request.js';

/** The time for which writes may queue on a link. */
const QUEUE_MS = 500;

/** The least window. It is the limit of one connection, so a lone client never waits. */
const WINDOW_BYTES_MIN = 256 * 1024;

/**
 * The size of a connection's outstanding requests up to which its writes never wait. Such writes do
 * not count in the window either. Otherwise enough of them would keep it closed for ever.
 */
export const FREE_BYTES = 4 * 1024;

export interface WriteWindowOptions<Port> {
  readonly clock: Clock;
  /** Returns true if the server has no peers, or cannot tell network delay from disk delay. */
  readonly isDisabled: () => boolean;
  /** Lets a port that was refused ask again. */
  readonly wake: (port: Port) => void;
}

export class WriteWindow<Port> {
  readonly #options: WriteWindowOptions<Port>;
  /** The ports that were refused, in the order of their turns. */
  readonly #waiting = new Set<Port>();
  /** The port that is being woken, until it has taken its turn. */
  #turn: Port | undefined;
  /** The bytes that it has written in this turn. */
  #turnBytes = 0;
  #isWaking = false;
  /** The writes in the order of their departures. Those of closed ports no longer count. */
  readonly #writes = new Fifo<PendingRequest>();
  #bytes = 0;
  #bytesMax = WINDOW_BYTES_MIN;
  /** The size of the largest write that has passed since ports began to wait. */
  #largestBytes = 0;
  /** The round-trip time of a write, without queueing delay. */
  #roundTripMs = Number.POSITIVE_INFINITY;
  /** The time at which the last write passed, or that of the first write after a pause. */
  #movedAtMs = 0;

  constructor(options: WriteWindowOptions<Port>) {
    this.#options = options;
  }

  /** True if any port may write. */
  get isOpen(): boolean {
    return this.#waiting.size === 0 && this.#hasRoom;
  }

  /** False if so few bytes are under way that no port can have to wait. */
  get isInUse(): boolean {
    return this.#bytes >= WINDOW_BYTES_MIN;
  }

  get #hasRoom(): boolean {
    return this.#bytes < this.#bytesMax || this.#options.isDisabled();
  }

  /** Returns true if it is this port's turn to write. Otherwise the port is woken at its turn. */
  takeTurn(port: Port, bytes: number): boolean {
    if (port === this.#turn) {
      this.#turnBytes += bytes;
      if (this.#turnBytes >= WINDOW_BYTES_MIN) this.#turn = undefined;
      return true;
    }
    this.#waiting.add(port);
    return false;
  }

  /** Forgets a port that has closed, and its writes. */
  remove(port: Port, writes: Iterable<PendingRequest>): void {
    this.#waiting.delete(port);
    for (const write of writes) this.#release(write);
    this.review();
  }

  onForwarded(write: PendingRequest): void {
    const atMs = this.#options.clock.now();
    if (this.#bytes === 0) this.#movedAtMs = atMs;
    write.departure = { atMs, movedAtMs: this.#movedAtMs, bytesAhead: this.#bytes };
    this.#bytes += write.bytes;
    this.#writes.push(write);
  }

  /** Notes that a write has crossed the links, and so have all before it. It is idempotent. */
  onPassed(write: PendingRequest): void {
    if (write.departure === undefined) return;
    this.#movedAtMs = this.#options.clock.now();
    do this.#passOldest();
    while (isInWindow(write));
    this.review();
  }

  #passOldest(): void {
    const write = this.#writes.peek();
    assert(write?.departure !== undefined, 'the oldest write is in the window');
    const { atMs, movedAtMs, bytesAhead } = write.departure;
    const nowMs = this.#movedAtMs;
    this.#release(write);
    this.#roundTripMs = bytesAhead > 0 ? Math.min(this.#roundTripMs, nowMs - atMs) : nowMs - atMs;
    const bytesPerMs = (bytesAhead + write.bytes) / Math.max(1, nowMs - movedAtMs);
    this.#largestBytes = Math.max(write.bytes, this.#waiting.size > 0 ? this.#largestBytes : 0);
    // On a busy link, leave room for the next write. Always admit two, one for each direction.
    const nextBytes = this.#bytes > 0 ? write.bytes : 0;
    this.#bytesMax = Math.max(WINDOW_BYTES_MIN, 1.5 * this.#largestBytes, bytesPerMs * (this.#roundTripMs + QUEUE_MS) - nextBytes);
  }

  #release(write: PendingRequest): void {
    if (isInWindow(write)) this.#bytes -= write.bytes;
    write.departure = undefined;
    while (this.#writes.length > 0 && !isInWindow(this.#writes.peek())) this.#writes.shift();
  }

  /** Wakes the waiting ports after this turn, if there is room. */
  review(): void {
    if (this.#isWaking || this.#waiting.size === 0) return;
    this.#isWaking = true;
    this.#options.clock.defer(() => this.#wake());
  }

  /** Gives each port a turn. A port that has more rejoins the set while it is walked. */
  #wake(): void {
    this.#isWaking = false;
    for (const port of this.#waiting) {
      if (!this.#hasRoom) break;
      this.#waiting.delete(port);
      this.#turn = port;
      this.#turnBytes = 0;
      this.#options.wake(port);
    }
    this.#turn = undefined;
  }
}

export function isInWindow(write: PendingRequest | undefined): boolean {
  return write?.departure !== undefined;
}
