/**
 * The lease of a session as an AbortSignal. A program can bind everything to it that depends on the
 * session.
 */
import { isZooKeeperError, ZooKeeperError } from '@quorate/protocol';
import { checkedController } from './checked-signal.js';
import { watchListeners } from './listened-signal.js';

/** The mark of a stall. It is registered, because a client may come from the other build. */
const STALL = Symbol.for('quorate.stall');

interface LeaseKeeper {
  /** Returns true if the lease is good, and keeps it renewed from the first call on. */
  readonly keep: () => boolean;
  /** Called when the lease begins or ceases to guard something, which listens to its signal. */
  readonly setGuarding: (isGuarding: boolean) => void;
}

export class LeaseSignal {
  readonly #keeper: LeaseKeeper;
  #controller: AbortController;

  constructor(keeper: LeaseKeeper) {
    this.#keeper = keeper;
    this.#controller = this.#newController();
  }

  /** The signal of the current lease. It has aborted if the lease is over. */
  get current(): AbortSignal {
    if (this.#keeper.keep() && this.#controller.signal.aborted) this.#controller = this.#newController();
    return this.#controller.signal;
  }

  abort(code: 'CONNECTION_LOSS' | 'SESSION_EXPIRED', stallMs?: number): void {
    const reason = new ZooKeeperError(code, stallMs === undefined ? reasons[code] : stallReason(stallMs));
    if (stallMs !== undefined) Object.defineProperty(reason, STALL, { value: true });
    this.#controller.abort(reason);
  }

  /** Returns a controller whose signal may have any number of the application's listeners. */
  #newController(): AbortController {
    const controller = checkedController(this.#keeper.keep);
    watchListeners(controller.signal, (hasListeners) => {
      if (controller === this.#controller) this.#keeper.setGuarding(hasListeners);
    });
    return controller;
  }
}

/** Returns true for the reason of a lease that is over because this process has stood still. */
export function isStall(reason: unknown): boolean {
  return isZooKeeperError(reason) && STALL in reason;
}

/** Names a timeout that is enough: a lease has a third of it left when its renewal is due. */
function stallReason(stallMs: number): string {
  const seconds = Math.ceil(stallMs / 1_000);
  const cure = `Raise sessionTimeoutMs to ${3 * seconds * 1_000}, or compute in a worker thread`;
  return `the lease of the session is over: this process was blocked or frozen for up to ${seconds} s. ${cure}`;
}

const reasons = {
  CONNECTION_LOSS: 'the lease of the session is over: no leader has answered for two thirds of its timeout, so its ephemerals may go',
  SESSION_EXPIRED: 'the session has ended, and its ephemerals with it',
} as const;
