/** The byte streams between servers, each with a delay and a rate. Nothing is ever lost. */
import type { Clock } from '@quorate/ports';
import type { AcceptedStream, ByteChannel, ByteChannelHandler, PeerStreams, Sid } from '@quorate/zab';
import { type Line, Wire } from '../../harness/slow-link.ts';
import { NEAR } from './clients.ts';

/** The unsent bytes below which `awaitRoom` reports room. */
const ROOM_BYTES = 192 * 1024;
/** The time after which TCP repeats the opening of a connection. */
const REDIAL_MS = 1_000;
/** The time between the parts in which a long message arrives. */
const SEGMENT_MS = 100;

export class Network {
  /** Returns the line for a new connection. */
  lineOf: (from: Sid, to: Sid) => Line = () => NEAR;
  /** Returns true while a firewall drops the new connections to a quorum port. */
  isBlocked: (to: Sid) => boolean = () => false;
  readonly #clock: Clock;
  readonly #listeners = new Map<Sid, (stream: End & AcceptedStream) => void>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  streamsOf(sid: Sid): PeerStreams {
    const ends: End[] = [];
    return {
      start: (accept) =>
        this.#listeners.set(sid, (end) => {
          ends.push(end);
          end.handler = accept(end);
        }),
      open: (to, purpose, handler) => {
        const near = Object.assign(new End(this.#clock, this.lineOf(sid, to)), { handler });
        const far = Object.assign(new End(this.#clock, this.lineOf(to, sid)), { purpose, mayBe: () => true });
        ends.push(near);
        this.#clock.defer(() => this.#dial(to, near, far));
        return near;
      },
      stop: () => {
        this.#listeners.delete(sid);
        for (const end of ends) end.close();
      },
    };
  }

  #dial(to: Sid, near: End, far: End & AcceptedStream): void {
    if (far.purpose === 'LEARNER' && this.isBlocked(to))
      return void this.#clock.setTimer(REDIAL_MS, () => near.handler && this.#dial(to, near, far));
    near.connect(far);
    far.connect(near);
    const listener = this.#listeners.get(to);
    if (listener === undefined) far.close();
    else listener(far);
  }
}

class End implements ByteChannel {
  /** Undefined once this end is closed. */
  handler: ByteChannelHandler | undefined;
  readonly #clock: Clock;
  readonly #wire: Wire;
  readonly #segmentBytes: number;
  /** The calls that wait for the connection. */
  readonly #early: (() => void)[] = [];
  #far: End | undefined;

  constructor(clock: Clock, line: Line) {
    this.#clock = clock;
    this.#wire = new Wire(clock, line);
    this.#segmentBytes = SEGMENT_MS * line.bytesPerMs;
  }

  connect(far: End): void {
    this.#far = far;
    for (const call of this.#early.splice(0)) call();
  }

  send(bytes: Uint8Array): void {
    for (let at = 0; at < bytes.length; at += this.#segmentBytes) {
      const segment = bytes.subarray(at, at + this.#segmentBytes);
      this.#carry(segment, (far) => far.handler?.onBytes(segment));
    }
  }

  awaitRoom(ready: () => void): void {
    this.#clock.setTimer(Math.ceil(this.#wire.msUntilBelow(ROOM_BYTES)), () => {
      if (this.#wire.msUntilBelow(ROOM_BYTES) > 0) this.awaitRoom(ready);
      else if (this.handler !== undefined) ready();
    });
  }

  close(): void {
    this.handler = undefined;
    this.#carry(undefined, (far) => {
      const { handler } = far;
      far.handler = undefined;
      handler?.onClose();
    });
  }

  #carry(bytes: Uint8Array | undefined, arrive: (far: End) => void): void {
    const far = this.#far;
    if (far === undefined) this.#early.push(() => this.#carry(bytes, arrive));
    else this.#wire.carry(bytes, () => arrive(far));
  }
}
