/**
 * Limits the rate of new connections, so that clients do not overload the server when they all
 * reconnect at once (`BlueThrottle`).
 *
 * Each handshake draws on a token bucket. A new session costs the most because it needs a txn, a
 * renewed session less, and a local session the least. While the bucket keeps running empty, a
 * growing share of clients is rejected at random, which spreads out their retries. A rejected
 * client loses its connection and retries after a pause.
 */
import type { Clock, Random } from '@quorate/ports';

/** The rate limit for new connections. */
export interface ConnectionThrottle {
  /** The capacity of the bucket, in tokens (`connection_throttle_tokens`). */
  readonly tokensMax: number;
  /** The refill rate (`connection_throttle_fill_count` per `connection_throttle_fill_time`). */
  readonly tokensPerSecond: number;
  /** The cost of a new session; 3 when absent (`connection_throttle_global_session_weight`). */
  readonly newSessionTokens?: number | undefined;
  /**
   * The cost of a new local session; 1 when absent (`connection_throttle_local_session_weight`).
   */
  readonly localSessionTokens?: number | undefined;
  /** The cost of renewing a session; 2 when absent (`connection_throttle_renew_session_weight`). */
  readonly renewTokens?: number | undefined;
  /** The source of randomness for rejecting clients. */
  readonly random: Random;
}

/** The minimum time between changes of the rejected share (`connection_throttle_freeze_time`). */
const FREEZE_MS = 100;
/** The steps by which the share rises if the bucket is empty, and falls if it is full. */
const SHARE_GAIN = 0.02;
const SHARE_LOSS = 0.002;

const NEW_SESSION_TOKENS = 3;
const LOCAL_SESSION_TOKENS = 1;
const RENEW_TOKENS = 2;

/** The session that a handshake asks for: a new global one, a new local one or an existing one. */
export type Arrival = 'new' | 'local' | 'renewed';

/** The state of a throttle. */
export interface ConnectionThrottling {
  /** The number of tokens missing from a full bucket. */
  readonly deficit: number;
  /** The share of handshakes that are rejected at random, from 0 to 1. */
  readonly share: number;
}

export class ConnectionGate implements ConnectionThrottling {
  readonly #throttle: ConnectionThrottle;
  readonly #clock: Clock;
  #tokens: number;
  #filledAtMs: number;
  #sharedAtMs: number;
  #share = 0;

  constructor(throttle: ConnectionThrottle, clock: Clock) {
    this.#throttle = throttle;
    this.#clock = clock;
    this.#tokens = throttle.tokensMax;
    this.#filledAtMs = clock.now();
    this.#sharedAtMs = this.#filledAtMs;
  }

  get deficit(): number {
    this.#fill();
    return this.#throttle.tokensMax - this.#tokens;
  }

  get share(): number {
    return this.#share;
  }

  /** Returns true if a handshake may proceed, and deducts its tokens. */
  admits(arrival: Arrival): boolean {
    const { random } = this.#throttle;
    const needed = this.#tokensFor(arrival);
    this.#fill();
    this.#setShare(needed);
    if (this.#share > 0 && random.uint32() < this.#share * 0x1_0000_0000) return false;
    if (this.#tokens < needed) return false;
    this.#tokens -= needed;
    return true;
  }

  #tokensFor(arrival: Arrival): number {
    const { newSessionTokens = NEW_SESSION_TOKENS, localSessionTokens = LOCAL_SESSION_TOKENS, renewTokens = RENEW_TOKENS } = this.#throttle;
    if (arrival === 'renewed') return renewTokens;
    return arrival === 'local' ? localSessionTokens : newSessionTokens;
  }

  #fill(): void {
    const { tokensMax, tokensPerSecond } = this.#throttle;
    const now = this.#clock.now();
    this.#tokens = Math.min(tokensMax, this.#tokens + ((now - this.#filledAtMs) / 1000) * tokensPerSecond);
    this.#filledAtMs = now;
  }

  #setShare(needed: number): void {
    if (this.#filledAtMs - this.#sharedAtMs < FREEZE_MS) return;
    if (this.#tokens < needed) this.#share = Math.min(1, this.#share + SHARE_GAIN);
    else if (this.#tokens >= this.#throttle.tokensMax) this.#share = Math.max(0, this.#share - SHARE_LOSS);
    else return;
    this.#sharedAtMs = this.#filledAtMs;
  }
}
