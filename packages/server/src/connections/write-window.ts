/**
 * Flow control for clients' writes: limits the bytes that a server has in flight on its links to
 * other servers (docs/decisions/servers.md#write-window). Nothing overtakes a write on such a link.
 * So further writes wait in their *ports*, the client connections. There they delay no heartbeat,
 * no ACK, and no sync that renews another client's lease.
 *
 * A write enters the window when it is forwarded, and has *passed* once it has crossed the links;
 * the time on disks does not count. Each write that passes gives a sample of the bandwidth. The
 * window's limit is the bandwidth-delay product: the bytes that pass during one round trip, and
 * `QUEUE_MS` more. A write is admitted while the window is below its limit, so a write of any size
 * can go. Ports that have been refused take turns, round-robin.
 *
 * The window protects other clients if the link carries the largest write within 0.8 s, which is 10
 * Mbit/s for 1 MB. It does not if small writes already fill the link. Nor does it protect an
 * uploader, whose lease is renewed behind its own writes, which still succeed. A burst needs about
 * a dozen round trips, so 25 MB at a follower that is 250 ms away can cost the uploaders their
 * locks. A session timeout of 30 s is enough there.
 *
 * Invariants, which packages/server/test/write-window.test.ts checks after each step of random
 * traffic, by `invariants()`:
 *
 * - `#bytes` is the total size of the writes in the window. A leak would close the window for ever.
 * - The oldest entry of `#writes` is still in the window.
 * - The limit is finite, and at least `WINDOW_BYTES_MIN`. So an empty window always has room.
 * - If ports wait although there is room, a wake-up is scheduled. For that, the owner must call
 *   `review` when `isDisabled` becomes true.
 * - No port keeps its turn after a wake-up.
 */
import type { Clock } from '@quorate/ports';
import { assert, Fifo } from '@quorate/protocol/internal';
import type { PendingRequest } from '../messages/pending-request.js';

/**
 * The queueing delay that writes may cause on a link. The value is a judgement: half of the time
 * between two heartbeats at the default tick.
 *
 * With a larger value, heartbeats and the renewals of leases wait longer behind uploads, until
 * other clients lose their locks. With a smaller one, the window opens more slowly, because this
 * margin is what lets it grow, and a short pause of a process leaves the link idle.
 */
const QUEUE_MS = 500;

/**
 * The smallest limit of the window, and the bytes that a port may write in one turn. It equals the
 * limit on one connection's outstanding requests (`PENDING_BYTES_MAX` in `reply-queue.ts`).
 *
 * With a smaller value, even a lone client could wait for the window. It must also stay above the
 * 128 KiB after which a leader asks its followers what has arrived (`MARK_EVERY_BYTES`), or a full
 * window would wait for disks. With a larger value, more links are too narrow to keep `QUEUE_MS`;
 * at present those below 512 KiB a second are.
 */
const WINDOW_BYTES_MIN = 256 * 1024;

/**
 * The size of a connection's outstanding requests up to which its writes never wait. Such writes do
 * not count in the window either. Otherwise enough of them would keep it closed for ever.
 *
 * The value is a judgement: well above the requests of a lock, and far below the window. With a
 * much smaller value, locks would wait behind uploads. With a larger one, fewer connections could
 * fill a link past all control; at present 64 of them amount to the smallest window.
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
  /**
   * The bytes that the woken port has written in its turn. A turn is measured in bytes, because one
   * write per turn would starve a batch of small writes beside large ones.
   */
  #turnBytes = 0;
  /** True while a call of `#wake` is scheduled. */
  #isWaking = false;
  /**
   * The writes in the order in which they were forwarded. A closed port's writes leave the window
   * at once, but stay in this queue until they reach its head.
   */
  readonly #writes = new Fifo<PendingRequest>();
  /** The total size of the writes in the window. */
  #bytes = 0;
  /** The window's limit. */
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

  /**
   * Notes that a write has crossed the links, and so have all before it. It is idempotent. At a
   * follower, a write has crossed once its proposal arrives, so that window guards only its own
   * link. At the leader, it has crossed once a quorum answers a heartbeat behind it.
   */
  onPassed(write: PendingRequest): void {
    if (write.departure === undefined) return;
    this.#movedAtMs = this.#options.clock.now();
    do this.#passOldest();
    while (isInWindow(write));
    this.review();
  }

  /** Takes the oldest write out of the window, and computes a new limit from its trip. */
  #passOldest(): void {
    const write = this.#writes.peek();
    assert(write?.departure !== undefined, 'the oldest write is in the window');
    const { atMs, movedAtMs, bytesAhead } = write.departure;
    const nowMs = this.#movedAtMs;
    this.#release(write);
    // A write with others ahead of it may have queued, so it can only lower the estimate.
    this.#roundTripMs = bytesAhead > 0 ? Math.min(this.#roundTripMs, nowMs - atMs) : nowMs - atMs;
    // A trip counts as at least 1 ms, because a clock that has not moved would give an infinite
    // rate.
    const bytesPerMs = (bytesAhead + write.bytes) / Math.max(1, nowMs - movedAtMs);
    this.#largestBytes = Math.max(write.bytes, this.#waiting.size > 0 ? this.#largestBytes : 0);
    // The last admitted write overshoots the limit, so on a busy link one write's size is deducted.
    // But two large writes must always fit, one for each direction of the link. Any factor above 1
    // and up to 2 admits exactly two of equal size, and 1.5 is the middle. With 1, each direction
    // would idle in turn; above 2, a third write would queue.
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

  /**
   * Gives the waiting ports their turns while there is room. A port that has more to write rejoins
   * the end of the set, so this loop may reach it again.
   */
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

  /**
   * Asserts the invariants. Only tests call this.
   *
   * @param forwarded every write that `onForwarded` has been given.
   */
  invariants(forwarded: readonly PendingRequest[]): void {
    const inWindow = forwarded.filter(isInWindow);
    assert(this.#bytes === inWindow.reduce((sum, { bytes }) => sum + bytes, 0), 'the window counts exactly its writes');
    assert(this.#writes.peek() === inWindow[0], 'the queue begins with the oldest write in the window');
    assert(Number.isFinite(this.#bytesMax) && this.#bytesMax >= WINDOW_BYTES_MIN, 'the limit is finite, and not below its minimum');
    assert(this.#waiting.size === 0 || !this.#hasRoom || this.#isWaking, 'no port waits while there is room');
    assert(this.#turn === undefined, 'a turn ends with its wake-up');
  }
}

export function isInWindow(write: PendingRequest | undefined): boolean {
  return write?.departure !== undefined;
}
