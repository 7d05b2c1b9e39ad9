/** The sessions of a coordinator, one after the other. */
import {
  type Client,
  closeWithin,
  explainAbort,
  forEachSession,
  INSTANCE,
  isCurableLogin,
  isFinal,
  messagesOf,
  onAbort,
  onEnd,
  pause,
  throwIfAborted,
  waitFor,
  withSignals,
} from '@quorate/client/internal';
import type { Place, SessionOptions } from '@quorate/embedded/internal';
import { Backlog, type Clock, inRootContext, paced } from '@quorate/ports/internal';
import { assert, isZooKeeperError, ZooKeeperError } from '@quorate/protocol';
import { admitted, persevere, RecipeError } from '@quorate/recipes/internal';
import { BYTES_OF } from './memory/heap-budget.js';
import { type Outage, Outages } from './outages.js';

/** The time that the servers get to confirm the end of a session. Otherwise it expires. */
export const CLOSE_MS = 1_000;

interface Repetition {
  readonly signal: AbortSignal;
  /** The pause after a failure. */
  readonly pauseMs: number;
  /** Reports a failure that the end of the repetition has not caused. */
  onError(error: unknown): void;
  /** Returns true if the work is no longer needed. */
  isDone?(): boolean;
}

export class Sessions {
  readonly #ending = new AbortController();
  /** Ends the client. It aborts after `ended`, whose listeners may still send something. */
  readonly #closing = new AbortController();
  readonly #listeners = new Set<(client: Client) => void>();
  /** The living clients of `openAnother`. */
  readonly #others = new Set<Client>();
  readonly #place: Place;
  readonly #options: SessionOptions;
  readonly #outages: Outages;
  readonly #backlog: Backlog;
  #client: Client;
  /** The reason why the last attempt to open the next session has failed. */
  #refusal: string | undefined;

  private constructor(first: Client, place: Place, { sessionTimeoutMs, logger }: SessionOptions) {
    this.#client = first;
    this.#place = place;
    this.#backlog = new Backlog(first.clock);
    this.#options = { sessionTimeoutMs, logger };
    this.#outages = new Outages({
      clock: first.clock,
      cause: () => this.#withSuspicion(this.#whyDisconnected),
      onLasting: (cause) => {
        // A refusal has a line of its own.
        if (this.#refusal === undefined) logger?.warn({}, `the coordinator is not ready: ${cause}`);
      },
    });
    const signal = this.ended;
    onAbort(signal, () => this.#outages.end());
    const next = async (): Promise<Client> =>
      this.#client.state === 'EXPIRED' ? this.#connectAgain(place, { ...this.#options, signal }) : first;
    inRootContext(() => {
      forEachSession(next, (client) => this.#live(client), { signal: this.#closing.signal }).catch((cause) => {
        if (signal.aborted) return;
        const error = new RecipeError('DISPOSED', `the coordinator has stopped for good: ${(cause as Error)?.message}`, { cause });
        logger?.error({ err: cause }, error.message);
        this.#ending.abort(error);
      });
    });
  }

  /** @throws the error of the first attempt to connect. */
  static async open(place: Place, options: SessionOptions): Promise<Sessions> {
    return new Sessions(await connect(place, options), place, options);
  }

  /** The client of the newest session, which may have ended. */
  get client(): Client {
    return this.#client;
  }

  /**
   * Returns the client for a replica. If it has ended, the replica asks again.
   *
   * @throws the reason of `ended`.
   */
  readonly current = (): Client => {
    this.ended.throwIfAborted();
    return this.#client;
  };

  /** The ids of the newest session, and of those beside it. */
  get ids(): bigint[] {
    return [this.#client, ...this.#others].map(({ sessionId }) => sessionId);
  }

  get clock(): Clock {
    return this.#client.clock;
  }

  /** A signal that aborts with RecipeError DISPOSED when there will be no further session. */
  get ended(): AbortSignal {
    return this.#ending.signal;
  }

  get isConnected(): boolean {
    return this.#client.state === 'CONNECTED';
  }

  /** The deepest known reason why this instance is not ready; undefined if it is. */
  get problem(): string | undefined {
    if (this.ended.aborted) return this.ended.reason.message;
    if (!this.isConnected) return this.#withSuspicion(this.#whyDisconnected);
    const problem = this.#place.problem ?? (this.#client.leaseSignal.aborted ? 'the leader of the ensemble does not answer' : undefined);
    return problem && this.#withSuspicion(problem);
  }

  get lastOutage(): Outage | undefined {
    return this.#outages.last;
  }

  /** Throws an error again. The bare reason of a signal gets the problem as its `cause`. */
  readonly explain = (error: unknown): never => {
    const problem = this.problem ?? this.#place.suspicion;
    throw explainAbort(error, problem === undefined ? undefined : new Error(problem));
  };

  /** Returns the promise of a call for the application. Many such do not settle in one turn. */
  paced<T>(call: Promise<T>): Promise<T> {
    return paced(this.clock, call);
  }

  /**
   * Makes a call of the application, and counts it against the memory of the process.
   *
   * @throws RecipeError FULL
   */
  admitted<T>(call: () => Promise<T>): Promise<T> {
    return admitted(this.#backlog, BYTES_OF.call, call);
  }

  /** Calls `listener` after each new connection, until the returned function is called. */
  onConnected(listener: (client: Client) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /**
   * Waits for a connected client.
   *
   * @throws the reason of the signal, or that of `ended`.
   */
  async connected(signal?: AbortSignal): Promise<Client> {
    throwIfAborted(signal);
    this.ended.throwIfAborted();
    if (this.isConnected) return this.#client;
    const next = (either: AbortSignal): Promise<Client> => waitFor(either, (resolve) => this.onConnected(resolve));
    return withSignals([signal, this.ended], next).catch(this.explain);
  }

  /**
   * Runs work that is safe to repeat. It is repeated after a lost connection or session.
   *
   * @throws any other error of the work; the reason of the signal, or that of `ended`.
   */
  run<T>(work: (client: Client, signal: AbortSignal) => Promise<T>, callersSignal?: AbortSignal): Promise<T> {
    return withSignals([callersSignal, this.ended], async (signal) => {
      for (;;) {
        const client = await this.connected(signal);
        try {
          return await persevere(client, () => work(client, signal), { signal });
        } catch (error) {
          if (!isZooKeeperError(error, 'SESSION_EXPIRED')) this.explain(error);
          await waitFor<void>(undefined, (resolve) => onEnd(client, resolve));
        }
      }
    });
  }

  /** Runs work again and again, until the signal or `ended` aborts. Never rejects. */
  async repeat({ signal, pauseMs, onError, isDone }: Repetition, work: () => Promise<unknown>): Promise<void> {
    const isOver = (): boolean => signal.aborted || this.ended.aborted;
    while (!isOver() && isDone?.() !== true) {
      try {
        await work();
      } catch (error) {
        if (isOver()) return;
        onError(error);
        await pause(this.clock, pauseMs, { signal }).catch(() => {});
      }
    }
  }

  /**
   * Opens a session beside that of the coordinator, when that is connected. The caller closes it.
   *
   * @throws as `Place.connect`.
   */
  async openAnother(signal: AbortSignal): Promise<Client> {
    await this.connected(signal);
    const client = await connect(this.#place, { ...this.#options, signal });
    if (client === this.#client) throw new TypeError('where.connect() must return a new Client at each call');
    this.#others.add(client);
    onEnd(client, () => this.#others.delete(client));
    return client;
  }

  /** Ends the session, and with it everything that it holds. Never rejects. */
  close(reason: RecipeError): Promise<void> {
    this.#ending.abort(reason);
    this.#closing.abort(reason);
    return closeWithin(this.#client, CLOSE_MS);
  }

  #withSuspicion(problem: string): string {
    const { suspicion } = this.#place;
    return suspicion === undefined ? problem : `${suspicion}; ${problem}`;
  }

  get #whyDisconnected(): string {
    if (this.#place.problem !== undefined) return this.#place.problem;
    const { state, attemptFailures, disconnectReason } = this.#client;
    const cause = this.#refusal ?? ((state === 'CONNECTING' && messagesOf(attemptFailures)) || disconnectReason?.message);
    return `no server can be reached${cause === undefined ? '' : `: ${cause}`}`;
  }

  async #live(client: Client): Promise<void> {
    assert(client === this.#client || isFinal(this.#client.state), 'a coordinator has one session at a time');
    this.#client = client;
    // The calls of the application are counted before they reach this client.
    client.keepAsOwn();
    this.#refusal = undefined;
    // The first read makes the client keep its lease, so that no lock has to wait for one.
    void client.leaseSignal;
    const announce = (): void => {
      if (client.state === 'CONNECTED') {
        this.#outages.end();
        for (const listener of [...this.#listeners]) listener(client);
      } else if (!this.ended.aborted) this.#outages.begin();
    };
    client.onState(announce);
    announce();
    await waitFor<void>(this.ended, (resolve) => onEnd(client, resolve));
    if (client.state === 'AUTH_FAILED') throw client.disconnectReason ?? new ZooKeeperError('AUTH_FAILED', 'its credentials were refused');
    if (client.state === 'CLOSED') throw new Error('its client was closed, for example with its ensemble');
  }

  async #connectAgain(place: Place, options: SessionOptions): Promise<Client> {
    try {
      return await connect(place, options);
    } catch (cause) {
      const { code, message = String(cause) } = Object(cause) as { code?: string; message?: string };
      const isCurable = isCurableLogin(cause);
      if ((code === 'AUTH_FAILED' && !isCurable) || code === 'CLOSED' || this.ended.aborted) throw cause;
      if (message !== this.#refusal)
        options.logger?.warn({ err: cause }, 'no new session could be opened, and the coordinator keeps trying');
      this.#refusal = message;
      // `forEachSession` retries only these two.
      throw isCurable ? cause : new ZooKeeperError('CONNECTION_LOSS', message, { cause });
    }
  }
}

/** Opens a session. Each coordinator has a `Place` of its own, which therefore identifies it. */
function connect(place: Place, options: SessionOptions): Promise<Client> {
  const identified = { ...options, [INSTANCE]: place };
  return place.connect(identified);
}
