/** The clients of a replica or a caller, one after the other. */
import { type Client, endsWithin, forwardAbort, isFinal, nextClient, onEnd } from '@quorate/client/internal';
import { ZooKeeperError } from '@quorate/protocol';
import { messageOf } from '../core/machine-error.js';

/**
 * Returns the client that the application uses now. It is called again after that client has ended.
 * The application closes its clients.
 *
 * @param options its signal aborts when the client is no longer needed.
 */
export type CurrentClient = (options: { readonly signal: AbortSignal }) => Client | Promise<Client>;

/** The pause before the application is asked again for a client, in milliseconds. */
const ASK_AGAIN_MS = 100;

/** The longest time that each step of closing waits for the servers, in milliseconds. */
const CLOSE_MS_MAX = 1_000;

export class Clients {
  current: Client;
  readonly #next: CurrentClient | undefined;
  /** The reason why the application has given no client. */
  #refusal: unknown;

  /** @param next the source of later clients; undefined if all ends with the first. */
  constructor(first: Client, next: CurrentClient | undefined) {
    this.current = first;
    this.#next = next;
  }

  /** The reason why no server takes writes; undefined if one does. */
  get obstacle(): string | undefined {
    const { state, disconnectReason } = this.current;
    if (isFinal(state))
      return `its session has ended, and there is no new one${this.#refusal === undefined ? '' : `: ${messageOf(this.#refusal)}`}`;
    if (state === 'CONNECTED_READ_ONLY') return 'the connected server has lost its ensemble';
    return state === 'CONNECTED' ? undefined : `no server can be reached${disconnectReason ? `: ${disconnectReason.message}` : ''}`;
  }

  /**
   * Runs work with each client, until the signal of that work aborts.
   *
   * @throws the reason of `closing`, or the reason why there is no further client.
   */
  async serveEach(closing: AbortSignal, work: (client: Client, signal: AbortSignal) => Promise<void>): Promise<never> {
    for (;;) {
      const ending = new AbortController();
      const stops = [onEnd(this.current, () => ending.abort()), forwardAbort(ending, closing)];
      await work(this.current, ending.signal);
      for (const stop of stops) stop();
      closing.throwIfAborted();
      if (this.#next === undefined) throw endOf(this.current);
      this.current = await this.#nextClient(this.#next, closing);
      this.#refusal = undefined;
    }
  }

  /** Waits for a task while a server is connected, and for `msMax` at most. */
  async briefly(task: Promise<void> | undefined, msMax = CLOSE_MS_MAX): Promise<void> {
    if (task !== undefined && this.current.state === 'CONNECTED') await endsWithin(this.current.clock, msMax, task);
  }

  #nextClient(next: CurrentClient, signal: AbortSignal): Promise<Client> {
    const ask = async (): Promise<Client | undefined> => {
      const client = await next({ signal });
      return isFinal(client.state) ? undefined : client;
    };
    return nextClient(ask, { clock: this.current.clock, pauseMs: ASK_AGAIN_MS, signal, onUnreachable: (error) => (this.#refusal = error) });
  }
}

function endOf({ state, disconnectReason: cause }: Client): ZooKeeperError {
  const advice = 'open the machine again over a new client, or give openMachine a function that returns the current client';
  return new ZooKeeperError(state === 'AUTH_FAILED' ? state : 'SESSION_EXPIRED', `its client is ${state}: ${advice}`, { cause });
}
