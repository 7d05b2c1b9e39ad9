/** Ends the wait for a lock after `timeoutMs`, with an error that says why it took so long. */
import { onAbort } from '@quorate/client/internal';
import { RecipeError } from '@quorate/recipes/internal';
import { quoted } from '../names.js';
import type { Sessions } from '../sessions.js';
import { type ObservedEntry, readHolders } from './query.js';

/** The time before a deadline at which the servers are asked; at most half of the timeout. */
const ANSWER_MS = 500;

export class LockDeadlines {
  readonly #sessions: Sessions;
  readonly #parent: string;
  /** The unanswered questions by the name of the lock. Requests for one lock share them. */
  readonly #holderReads = new Map<string, Promise<ObservedEntry[] | undefined>>();

  constructor(sessions: Sessions, parent: string) {
    this.#sessions = sessions;
    this.#parent = parent;
  }

  /** Runs a wait with a signal that aborts at the deadline, or with the caller's signal. */
  async within<T>(name: string, timeoutMs: number, signal: AbortSignal | undefined, wait: (signal: AbortSignal) => Promise<T>): Promise<T> {
    const { clock } = this.#sessions;
    const controller = new AbortController();
    let holders: ObservedEntry[] | undefined;
    const askAtMs = timeoutMs - Math.min(ANSWER_MS, timeoutMs / 2);
    const asking = clock.setTimer(askAtMs, () => void this.#readHolders(name).then((answer) => (holders = answer)));
    const ending = clock.setTimer(timeoutMs, () => controller.abort(this.#error(name, timeoutMs, holders)));
    const stopFollowing = onAbort(signal, (reason) => controller.abort(reason));
    try {
      return await wait(controller.signal);
    } finally {
      asking.cancel();
      ending.cancel();
      stopFollowing();
    }
  }

  /** Returns the holders, or undefined if the servers do not tell. */
  async #readHolders(name: string): Promise<ObservedEntry[] | undefined> {
    if (!this.#sessions.isConnected) return undefined;
    const reading =
      this.#holderReads.get(name) ??
      readHolders(this.#sessions.client, this.#parent, name)
        .catch(() => undefined)
        .finally(() => this.#holderReads.delete(name));
    this.#holderReads.set(name, reading);
    return reading;
  }

  #error(name: string, timeoutMs: number, observed: readonly ObservedEntry[] | undefined): RecipeError {
    const { isConnected, problem, client } = this.#sessions;
    const passed = `waiting for the lock ${quoted(name)}: ${timeoutMs} ms have passed`;
    if (!isConnected)
      return new RecipeError('TIMEOUT', `${passed}, and ${problem}`, { reason: 'NO_CONNECTION', cause: client.disconnectReason });
    if (observed === undefined)
      return new RecipeError('TIMEOUT', `${passed}, and ${problem ?? 'the ensemble has not answered'}`, { reason: 'NO_ANSWER' });
    if (observed.length === 0) return new RecipeError('TIMEOUT', `${passed}, although the ensemble answers`, { reason: 'WAITING' });
    const holders = observed.map(({ info, path, stat }) => ({
      path,
      data: `pid ${info.pid} on ${info.host}`,
      session: info.clientId,
      joinedAtMs: stat.ctime,
    }));
    return new RecipeError('TIMEOUT', `${passed}, and it is held by ${holders.map(({ data }) => data).join(', ')}`, {
      reason: 'HELD',
      holders,
    });
  }
}
