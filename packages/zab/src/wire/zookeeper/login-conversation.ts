/**
 * What both ends of a login between servers share: the bytes that have come, the mechanism's
 * exchange, and the limits on memory, rounds and time. A conversation ends once.
 */
import {
  asError,
  type Clock,
  isError,
  type SaslExchange,
  type SaslMechanism,
  type SaslStep,
  type Timer,
  takeSaslStep,
} from '@quorate/ports/internal';
import { assert, isProtocolError } from '@quorate/protocol';
import { ByteQueue } from '../byte-queue.js';

export const LOGIN_MS_MAX = 10_000;

/** The steps of a mechanism in one login. ZooKeeper's acceptor allows as many. */
export const LOGIN_STEPS_MAX = 6;

/** The bytes that may wait for a step. The longest notification may follow the last token. */
const WAITING_BYTES_MAX = 1024 * 1024;

export const NO_BYTES = new Uint8Array(0);

/** One end of a login. It gets no calls once the conversation has ended. */
export interface LoginRole {
  /**
   * Consumes what it can of the queue. It is not called while the mechanism works.
   *
   * @throws ProtocolError to fail the login.
   */
  onQueued(queue: ByteQueue): void;
  onStep(step: SaslStep): void;
  /** Learns that the other end has closed, after all its bytes were offered. */
  onHangUp(): void;
  /** Learns why the login has failed. It must end the conversation. */
  onFailure(reason: string): void;
}

export class LoginConversation {
  readonly #role: LoginRole;
  readonly #clock: Clock;
  readonly #queue = new ByteQueue();
  #exchange: SaslExchange | undefined;
  #timer: Timer | undefined;
  #steps = 0;
  #isStepping = false;
  #hasHungUp = false;
  #hasEnded = false;

  constructor(role: LoginRole, clock: Clock) {
    this.#role = role;
    this.#clock = clock;
  }

  get hasHungUp(): boolean {
    return this.#hasHungUp;
  }

  get hasEnded(): boolean {
    return this.#hasEnded;
  }

  /** Starts the time limit. */
  begin(): void {
    this.#timer = this.#clock.setTimer(LOGIN_MS_MAX, () => {
      const silent = this.#isStepping ? "this server's mechanism, which may wait for a KDC," : 'it';
      this.#role.onFailure(`${silent} has not answered within ${LOGIN_MS_MAX / 1_000} s`);
    });
  }

  onBytes(bytes: Uint8Array): void {
    if (this.#hasEnded) return;
    if (this.#queue.length + bytes.length > WAITING_BYTES_MAX) return this.#role.onFailure('it sends on without waiting for an answer');
    this.#queue.push(bytes);
    this.#proceed();
  }

  onClose(): void {
    this.#hasHungUp = true;
    this.#proceed();
  }

  noteRefusal(): void {
    this.#exchange?.onRefused?.();
  }

  /** Passes a token to the mechanism. The first call begins the exchange. */
  step(mechanism: SaslMechanism, peerHost: string, token: Uint8Array | null): void {
    assert(!this.#isStepping && !this.#hasEnded, 'a mechanism takes one step at a time');
    if (++this.#steps > LOGIN_STEPS_MAX) return this.#role.onFailure(`the login is not complete after ${LOGIN_STEPS_MAX} rounds`);
    try {
      this.#exchange ??= mechanism.begin(peerHost);
    } catch (error) {
      return this.#role.onFailure(asError(error).message);
    }
    this.#isStepping = true;
    takeSaslStep(this.#exchange, token ?? NO_BYTES, (result) => {
      if (this.#hasEnded) return;
      this.#isStepping = false;
      if (isError(result)) this.#role.onFailure(result.message);
      else this.#role.onStep(result);
      this.#proceed();
    });
  }

  /** Ends the conversation, and returns the bytes that were not consumed. */
  end(): Uint8Array {
    this.#hasEnded = true;
    this.#timer?.cancel();
    this.#exchange?.close();
    this.#exchange = undefined;
    return this.#queue.take(this.#queue.length);
  }

  #proceed(): void {
    if (this.#hasEnded || this.#isStepping) return;
    try {
      this.#role.onQueued(this.#queue);
    } catch (error) {
      if (!isProtocolError(error)) throw error;
      return this.#role.onFailure(error.message);
    }
    if (this.#hasHungUp && !this.#hasEnded && !this.#isStepping) this.#role.onHangUp();
  }
}
