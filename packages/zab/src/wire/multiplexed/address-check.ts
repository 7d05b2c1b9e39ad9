/**
 * Finds a second listener at a server's address, such as a server of another ensemble.
 *
 * The server sends a *question* to its own address: a PROBE on a channel that does not exist. It
 * ignores that packet itself. Any other end, of any release, answers a PROBE on an unknown channel
 * with a CLOSE. The channel's id is new at each start, so no lost, repeated or late packet can look
 * like that answer.
 */
import type { Clock } from '@quorate/ports';
import type { Packet } from './packet.js';

/** The values of a question's `sequence`. A listener asks back, so that both get an answer. */
const FIRST_QUESTION = 0;
const QUESTION_IN_RETURN = 1;

/** The number of pauses for which an answer counts. The other listener may have stopped since. */
const ANSWER_PAUSES = 2;

export interface AddressCheckOptions {
  readonly clock: Clock;
  readonly sid: number;
  /** The random id of the channel that does not exist. */
  readonly channel: number;
  /** The shortest time between two first questions. */
  readonly pauseMs: number;
  /** Sends a packet to the server's own address. */
  readonly send: (packet: Packet) => void;
  readonly onShared: () => void;
}

export class AddressCheck {
  readonly #options: AddressCheckOptions;
  #askedAt = -Infinity;
  #answeredAt = -Infinity;

  constructor(options: AddressCheckOptions) {
    this.#options = options;
  }

  /** True if another listener has answered recently. */
  get isShared(): boolean {
    const { clock, pauseMs } = this.#options;
    return clock.now() - this.#answeredAt < ANSWER_PAUSES * pauseMs;
  }

  askIfDue(): void {
    const { clock, pauseMs } = this.#options;
    if (clock.now() - this.#askedAt < pauseMs) return;
    this.#askedAt = clock.now();
    this.#ask(FIRST_QUESTION);
  }

  /** Reads a packet of an unknown channel. Returns true for the own question and for its answer. */
  consumes({ type, from, channel, sequence }: Packet): boolean {
    const { clock, sid, channel: own, onShared } = this.#options;
    // A second listener causes many unknown channels, and the last question may have been lost.
    if (from !== sid) this.askIfDue();
    else if (channel !== own && type === 'PROBE' && sequence === FIRST_QUESTION) this.#ask(QUESTION_IN_RETURN);
    else if (channel === own && type === 'CLOSE') {
      this.#answeredAt = clock.now();
      onShared();
    }
    return channel === own;
  }

  #ask(sequence: number): void {
    const { sid, channel, send } = this.#options;
    send({ type: 'PROBE', from: sid, channel, sequence, confirmedBytes: 0, payload: new Uint8Array(0) });
  }
}
