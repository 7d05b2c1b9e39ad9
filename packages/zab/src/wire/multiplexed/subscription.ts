/**
 * The listening at one address of a medium, from its first attempt until its end has finished.
 *
 * Many adapters end a listening by its address, as `unsubscribe(topic)` does. A late end would then
 * make a restarted server deaf. So a subscription waits for those that are ending at its address,
 * and listens anew if one of them ends later all the same.
 *
 * Invariant: at most one call of `listen`, or of its result, is pending for a subscription.
 */
import type { Clock, Timer } from '@quorate/ports';
import { describeValue } from '@quorate/protocol/internal';
import { attempt, describeThrown, type Medium, MediumError } from './medium.js';

/** The pauses between attempts double up to the longest pause of a client that reconnects. */
const RETRY_MS_MIN = 50;
const RETRY_MS_MAX = 1_000;

/** The subscriptions that have not ended, by address. Transports share nothing but their medium. */
const subscriptions = new WeakMap<Medium, Map<string, readonly Subscription[]>>();

export interface SubscriptionOptions {
  readonly clock: Clock;
  /** The longest wait for a predecessor, and the time after which a pending call is reported. */
  readonly timeoutMs: number;
  readonly onPacket: (packet: Uint8Array) => void;
  /** Called when an attempt has succeeded or failed. */
  readonly onChange: () => void;
  readonly onError: (error: Error) => void;
  readonly onEnded: () => void;
}

export class Subscription {
  /** The reason why the last attempt has failed; undefined if it has not. */
  failure: string | undefined;
  readonly #medium: Medium;
  readonly #address: string;
  readonly #options: SubscriptionOptions;
  #stage: 'WAITING' | 'BEGINNING' | 'LISTENING' | 'ENDING' | 'ENDED' = 'WAITING';
  #isWanted = true;
  /** True if a successor has waited in vain for its end. No later one waits again. */
  #isOverdue = false;
  /** True if another listening at this address has ended since this one began. */
  #isDoubtful = false;
  #unlisten: () => unknown = () => {};
  /** The number of the attempt whose packets count. A failed one may have left its callback. */
  #attempts = 0;
  #retryMs = RETRY_MS_MIN;
  #timer: Timer | undefined;

  constructor(medium: Medium, address: string, options: SubscriptionOptions) {
    this.#medium = medium;
    this.#address = address;
    this.#options = options;
  }

  /** Returns true if a transport of this medium listens at the address, or tries to. */
  static isTaken(medium: Medium, address: string): boolean {
    return subscriptionsAt(medium, address).some((each) => each.#isWanted);
  }

  get isListening(): boolean {
    return this.#stage === 'LISTENING';
  }

  get hasEnded(): boolean {
    return this.#stage === 'ENDED';
  }

  begin(): void {
    this.#register([...this.#others, this]);
    if (this.#hasPredecessor) this.#setTimer(this.#options.timeoutMs, () => this.#giveUpWaiting());
    else this.#listen();
  }

  end(): void {
    this.#isWanted = false;
    this.#timer?.cancel();
    if (this.#stage === 'WAITING') this.#finish({ hasListened: false });
    else if (this.#stage === 'LISTENING') this.#stopListening();
  }

  /** The other subscriptions at this address. */
  get #others(): Subscription[] {
    return subscriptionsAt(this.#medium, this.#address).filter((each) => each !== this);
  }

  #register(all: readonly Subscription[]): void {
    const byAddress = subscriptions.get(this.#medium) ?? new Map<string, readonly Subscription[]>();
    subscriptions.set(this.#medium, byAddress.set(this.#address, all));
    if (all.length === 0) byAddress.delete(this.#address);
  }

  get #hasPredecessor(): boolean {
    return this.#others.some((each) => !each.#isWanted && !each.#isOverdue);
  }

  #giveUpWaiting(): void {
    for (const other of this.#others) other.#isOverdue ||= !other.#isWanted;
    this.#listen();
    this.#report(`has waited ${this.#options.timeoutMs} ms for the end of an earlier one. Check that the promise of that end settles`);
  }

  #listen(): void {
    const { timeoutMs, onPacket } = this.#options;
    const number = ++this.#attempts;
    this.#stage = 'BEGINNING';
    this.#isDoubtful = false;
    this.#setTimer(timeoutMs, () => this.#report(`has not finished within ${timeoutMs} ms. Check that the network is up`));
    const receive = (packet: Uint8Array): void => {
      if (this.#isWanted && number === this.#attempts) onPacket(packet);
    };
    attempt(
      () => this.#medium.listen(this.#address, receive),
      (result) => this.#onListening(result),
      (cause) => this.#onRefused(cause),
    );
  }

  #onListening(unlisten: unknown): void {
    this.#timer?.cancel();
    this.#stage = 'LISTENING';
    this.failure = undefined;
    if (typeof unlisten === 'function') this.#unlisten = () => unlisten();
    if (!this.#isWanted || this.#isDoubtful) return this.#stopListening();
    this.#options.onChange();
    if (typeof unlisten === 'function') return;
    const rule = `must return a function that ends the listening, not ${describeValue(unlisten)}`;
    this.#report(rule, { cause: new TypeError(`the medium's listen ${rule}`) });
  }

  #onRefused(cause: unknown): void {
    if (!this.#isWanted) return this.#finish({ hasListened: false });
    this.#stage = 'WAITING';
    this.failure = `the medium's listen failed: ${describeThrown(cause)}`;
    this.#setTimer(this.#retryMs, () => this.#listen());
    this.#retryMs = Math.min(RETRY_MS_MAX, 2 * this.#retryMs);
    this.#options.onChange();
    this.#report(`failed, and is tried again: ${describeThrown(cause)}`, { cause });
  }

  #stopListening(): void {
    this.#stage = 'ENDING';
    // A failure counts as an end, because the user may have closed the medium already.
    const next = (): void => (this.#isWanted ? this.#listen() : this.#finish({ hasListened: true }));
    attempt(this.#unlisten, next, next);
  }

  #finish({ hasListened }: { readonly hasListened: boolean }): void {
    this.#stage = 'ENDED';
    this.#register(this.#others);
    for (const other of this.#others) {
      other.#isDoubtful ||= hasListened;
      if (other.#stage === 'WAITING' && !other.#hasPredecessor) other.#listen();
      else if (other.#stage === 'LISTENING' && hasListened) other.#stopListening();
    }
    this.#options.onEnded();
  }

  /** Replaces the timer. It keeps no process alive: a server or a client has timers of its own. */
  #setTimer(delayMs: number, task: () => void): void {
    this.#timer?.cancel();
    this.#timer = this.#options.clock.setTimer(delayMs, task);
    this.#timer.unref?.();
  }

  #report(problem: string, options?: ErrorOptions): void {
    this.#options.onError(new MediumError(`the medium's listen at ${this.#address} ${problem}`, options));
  }
}

function subscriptionsAt(medium: Medium, address: string): readonly Subscription[] {
  return subscriptions.get(medium)?.get(address) ?? [];
}
