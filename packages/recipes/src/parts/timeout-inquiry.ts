/**
 * Finds out why a wait times out.
 *
 * The servers are asked shortly before the deadline. So the answer is fresh, the call still ends
 * on time, and a wait that ends earlier costs no request.
 */
import type { CallOptions, Client } from '@quorate/client';
import type { Timer } from '@quorate/ports';
import { type Holder, RecipeError } from './recipe-error.js';

/** Returns the clients that hold what a caller waits for. */
export type FindHolders = (options: CallOptions) => Promise<readonly Holder[]>;

/** The time that the servers get to answer, in milliseconds; half of a shorter timeout. */
const ANSWER_MS = 500;

/** The number of characters of a holder's data that a message shows. */
const SHOWN_LENGTH_MAX = 100;

const ENDED = new Error('the wait has ended');

export class TimeoutInquiry {
  readonly #client: Client;
  readonly #timeoutMs: number;
  readonly #timer: Timer;
  #asking: AbortController | undefined;
  #hasLeaderAnswered = false;
  #holders: readonly Holder[] = [];

  constructor(client: Client, timeoutMs: number, findHolders: FindHolders | undefined) {
    this.#client = client;
    this.#timeoutMs = timeoutMs;
    this.#timer = client.clock.setTimer(timeoutMs - this.#answerMs, () => this.#ask(findHolders));
  }

  /** Returns the error of the wait, from what is known by now. */
  error(what: string): RecipeError {
    const { state, disconnectReason: cause } = this.#client;
    const holders = this.#holders;
    const passed = `${what}: ${this.#timeoutMs} ms have passed`;
    if (state !== 'CONNECTED') {
      const why = state === 'CONNECTED_READ_ONLY' ? 'the connected server has lost its ensemble' : 'no server can be reached';
      return new RecipeError('TIMEOUT', `${passed}, and ${why}${cause?.message ? `: ${cause.message}` : ''}`, {
        reason: 'NO_CONNECTION',
        cause,
      });
    }
    if (holders.length > 0)
      return new RecipeError('TIMEOUT', `${passed}, and it is held by ${holders.map(describe).join(', ')}`, { reason: 'HELD', holders });
    if (this.#hasLeaderAnswered) return new RecipeError('TIMEOUT', `${passed}, although the ensemble answers`, { reason: 'WAITING' });
    return new RecipeError('TIMEOUT', `${passed}, and the ensemble has not answered within ${this.#answerMs} ms`, { reason: 'NO_ANSWER' });
  }

  /** Stops asking, because the wait has ended. */
  end(): void {
    this.#timer.cancel();
    this.#asking?.abort(ENDED);
  }

  get #answerMs(): number {
    return Math.min(ANSWER_MS, this.#timeoutMs / 2);
  }

  /** Asks the servers. A question that fails leaves its answer unknown. */
  #ask(findHolders: FindHolders | undefined): void {
    this.#asking = new AbortController();
    const options = { signal: this.#asking.signal };
    const askForHolders = async (): Promise<void> => {
      this.#holders = (await findHolders?.(options)) ?? [];
    };
    const askLeader = async (): Promise<void> => {
      await this.#client.sync('/', options);
      this.#hasLeaderAnswered = true;
    };
    void Promise.allSettled([askForHolders(), askLeader()]);
  }
}

function describe({ data, session }: Holder): string {
  return data === '' ? `the session ${session}` : `${JSON.stringify(data.slice(0, SHOWN_LENGTH_MAX))} (session ${session})`;
}
