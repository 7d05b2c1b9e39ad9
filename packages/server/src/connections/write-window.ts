/**
 * Limits the bytes of the writes that a server has under way (docs/decisions/write-window.md).
 * Nothing overtakes a write on a link between servers. So further writes wait in their ports, where
 * they delay no heartbeat, no ACK, and no sync that renews another client's lease.
 *
 * Each answer shows how many bytes have passed in what time. The window is what passes at that rate
 * during the trip of one write, and `QUEUE_MS` more.
 */
import type { Clock } from '@quorate/ports';
import { assert } from '@quorate/protocol';
import type { PendingRequest } from '../messages/pending-request.js';

/** The time for which writes may queue on a link. */
const QUEUE_MS = 500;

/** The least window. It is the limit of one connection, so a lone client never waits. */
const WINDOW_BYTES_MIN = 256 * 1024;

/** The size of a connection's outstanding requests up to which its writes never wait. */
export const FREE_BYTES = 4 * 1024;

export interface WriteWindowOptions<Port> {
  readonly clock: Clock;
  /** Returns true if no link sets the pace of the writes, so that holding them gains nothing. */
  readonly isLifted: () => boolean;
  /** Lets a port that was refused ask again. */
  readonly wake: (port: Port) => void;
}

export class WriteWindow<Port> {
  readonly #options: WriteWindowOptions<Port>;
  /** The ports that were refused, in the order of their turns. */
  readonly #waiting = new Set<Port>();
  /** The port that is being woken, until it has taken its turn. */
  #turn: Port | undefined;
  #isWaking = false;
  #bytes = 0;
  #bytesMax = WINDOW_BYTES_MIN;
  /** The time that a write takes if it meets no queue. */
  #tripMs = Number.POSITIVE_INFINITY;
  /** The time of the last answer, or of the first write after a pause. */
  #movedAtMs = 0;

  constructor(options: WriteWindowOptions<Port>) {
    this.#options = options;
  }

  /** True if any port may write. */
  get isOpen(): boolean {
    return this.#waiting.size === 0 && this.#hasRoom;
  }

  get #hasRoom(): boolean {
    return this.#bytes < this.#bytesMax || this.#options.isLifted();
  }

  /** Returns true if it is this port's turn to write. Otherwise the port is woken at its turn. */
  takeTurn(port: Port): boolean {
    if (port === this.#turn) {
      this.#turn = undefined;
      return true;
    }
    this.#waiting.add(port);
    return false;
  }

  /** Forgets a port that has closed, and its writes. */
  remove(port: Port, writes: Iterable<PendingRequest>): void {
    this.#waiting.delete(port);
    for (const { bytes } of writes) this.#bytes -= bytes;
    this.review();
  }

  onForwarded(write: PendingRequest): void {
    const atMs = this.#options.clock.now();
    if (this.#bytes === 0) this.#movedAtMs = atMs;
    write.departure = { atMs, movedAtMs: this.#movedAtMs, bytesAhead: this.#bytes };
    this.#bytes += write.bytes;
  }

  onAnswered({ bytes, departure }: PendingRequest): void {
    assert(departure !== undefined, 'a write is answered after it was forwarded');
    assert(bytes <= this.#bytes, 'a write leaves the window once');
    const { atMs, movedAtMs, bytesAhead } = departure;
    const nowMs = this.#options.clock.now();
    this.#bytes -= bytes;
    this.#movedAtMs = nowMs;
    // Later writes delay this one too, because its COMMIT follows their proposals.
    const hasQueued = Math.max(bytesAhead, this.#bytes) >= WINDOW_BYTES_MIN;
    this.#tripMs = hasQueued ? Math.min(this.#tripMs, nowMs - atMs) : nowMs - atMs;
    const bytesPerMs = (bytesAhead + bytes) / Math.max(1, nowMs - movedAtMs);
    this.#bytesMax = Math.max(WINDOW_BYTES_MIN, bytesPerMs * (this.#tripMs + QUEUE_MS));
    this.review();
  }

  /** Wakes the waiting ports after this turn, if there is room. */
  review(): void {
    if (this.#isWaking || this.#waiting.size === 0) return;
    this.#isWaking = true;
    this.#options.clock.defer(() => this.#wake());
  }

  /** Gives each port one write in turn. A port that has more rejoins the set while it is walked. */
  #wake(): void {
    this.#isWaking = false;
    for (const port of this.#waiting) {
      if (!this.#hasRoom) break;
      this.#waiting.delete(port);
      this.#turn = port;
      this.#options.wake(port);
    }
    this.#turn = undefined;
  }
}
