/**
 * A reliable byte stream over datagrams that may be lost, duplicated or reordered. Segments are
 * numbered, acknowledged cumulatively and retransmitted. The window is fixed and there is no
 * congestion control, so it suits a few servers in one network, not the internet.
 *
 * It has no authentication.
 */
import { Duplex } from 'node:stream';
import type { Clock, Timer } from '@quorate/ports';

/**
 * The content of a datagram. DATA carries bytes, and FIN ends the stream. ACK confirms all segments
 * below `number`. RESET means that the stream no longer exists.
 */
export interface Segment {
  readonly type: 'DATA' | 'FIN' | 'ACK' | 'RESET';
  readonly number: number;
  readonly payload: Uint8Array;
}

/**
 * The largest payload in bytes, small enough to avoid fragmentation on any network. Larger segments
 * are dropped.
 */
export const PAYLOAD_BYTES_MAX = 1_200;

/**
 * The limit on segments in flight or buffered out of order. The windows of two streams fit in a
 * socket's default receive buffer.
 */
const WINDOW_SEGMENTS = 40;

/** The number of segments queued behind the window before writers have to wait. */
const QUEUE_SEGMENTS_MAX = 64;

/** The retransmission timeout in milliseconds. It doubles on each retry, up to the maximum. */
const RETRY_MS_MIN = 20;
const RETRY_MS_MAX = 500;

/** The unanswered attempts after which the peer counts as gone. They take about four seconds. */
const TRIES_MAX = 12;

/** The number of duplicate ACKs that triggers a fast retransmit. */
const REPEATS_OF_LOSS = 3;

const NOTHING = new Uint8Array(0);

export class UdpStream extends Duplex {
  readonly #clock: Clock;
  readonly #transmit: (segment: Segment) => void;
  readonly #onEnd: () => void;
  /** The unacknowledged segments in order. The first `#underway` have been sent. */
  readonly #unacknowledged: Segment[] = [];
  #underway = 0;
  #nextNumber = 0;
  #repeats = 0;
  #tries = 0;
  #timer: Timer | undefined;
  /** The callback of the write that waits for room in the queue. */
  #onRoom: (() => void) | undefined;
  #onFinished: (() => void) | undefined;
  /** The number of the next segment to deliver. Later segments wait in `#early`. */
  #expected = 0;
  readonly #early = new Map<number, Segment>();

  /**
   * @param transmit sends a datagram, best effort.
   * @param onEnd called once, when the stream is fully closed.
   */
  constructor(clock: Clock, transmit: (segment: Segment) => void, onEnd: () => void) {
    super({ allowHalfOpen: false });
    this.#clock = clock;
    this.#transmit = transmit;
    this.#onEnd = onEnd;
  }

  /** Handles a datagram from the peer. */
  receive(segment: Segment): void {
    if (this.destroyed) return;
    if (segment.type === 'ACK') this.#onAck(segment.number);
    else if (segment.type === 'RESET') this.destroy();
    else this.#onSegment(segment);
  }

  override _read(): void {}

  override _write(chunk: Uint8Array, _encoding: BufferEncoding, done: () => void): void {
    for (let at = 0; at < chunk.length; at += PAYLOAD_BYTES_MAX) this.#queue('DATA', chunk.slice(at, at + PAYLOAD_BYTES_MAX));
    this.#onRoom = done;
    this.#pump();
  }

  override _final(done: () => void): void {
    this.#onFinished = done;
    this.#queue('FIN', NOTHING);
    this.#pump();
  }

  override _destroy(error: Error | null, done: (error: Error | null) => void): void {
    this.#timer?.cancel();
    // If the RESET is lost, the peer times out instead.
    this.#transmit({ type: 'RESET', number: 0, payload: NOTHING });
    this.#onEnd();
    done(error);
  }

  #queue(type: 'DATA' | 'FIN', payload: Uint8Array): void {
    this.#unacknowledged.push({ type, number: this.#nextNumber++, payload });
  }

  /** Sends as many segments as the window allows. */
  #pump(): void {
    while (this.#underway < this.#unacknowledged.length && this.#underway < WINDOW_SEGMENTS)
      this.#transmit(this.#unacknowledged[this.#underway++] as Segment);
    if (this.#underway > 0) this.#timer ??= this.#clock.setTimer(Math.min(RETRY_MS_MAX, RETRY_MS_MIN * 2 ** this.#tries), this.#onTimeout);
    if (this.#unacknowledged.length - this.#underway > QUEUE_SEGMENTS_MAX) return;
    const room = this.#onRoom;
    this.#onRoom = undefined;
    room?.();
  }

  readonly #onTimeout = (): void => {
    this.#timer = undefined;
    this.#tries++;
    if (this.#tries >= TRIES_MAX) {
      this.destroy();
      return;
    }
    this.#underway = 0;
    this.#pump();
  };

  #onAck(number: number): void {
    const first = this.#unacknowledged[0];
    if (first === undefined || number < first.number || number > this.#nextNumber) return;
    if (number === first.number) {
      this.#repeats++;
      if (this.#repeats === REPEATS_OF_LOSS) this.#transmit(first);
      return;
    }
    const count = number - first.number;
    this.#unacknowledged.splice(0, count);
    this.#underway = Math.max(0, this.#underway - count);
    this.#repeats = 0;
    this.#tries = 0;
    this.#timer?.cancel();
    this.#timer = undefined;
    if (this.#unacknowledged.length === 0) this.#onFinished?.();
    this.#pump();
  }

  #onSegment(segment: Segment): void {
    const { number } = segment;
    if (number >= this.#expected && number < this.#expected + WINDOW_SEGMENTS) this.#early.set(number, segment);
    for (let next = this.#early.get(this.#expected); next !== undefined; next = this.#early.get(this.#expected)) {
      this.#early.delete(this.#expected++);
      this.push(next.type === 'FIN' ? null : next.payload);
    }
    this.#transmit({ type: 'ACK', number: this.#expected, payload: NOTHING });
  }
}
