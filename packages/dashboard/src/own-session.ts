/**
 * A session of the dashboard's own. It has the servers and the rights of the host's client, but
 * neither a long list nor a lost connection can delay that client or cost it a lock.
 */
import { type Blueprint, Client, type ClientOptions, type Connector, closeWithin, isFinal, withDeadline } from '@quorate/client/internal';
import { formatSessionId } from '@quorate/protocol';
import { ApiError } from './api-error.js';

/** The time that a call waits for a connection. It is longer than an election. */
const CONNECT_MS_MAX = 2_000;

/** The pause before credentials that a server has refused are tried again. */
const REFUSED_PAUSE_MS = 5_000;

const CLOSE_MS_MAX = 1_000;

export class OwnSession {
  readonly #blueprint: () => Blueprint;
  readonly #options: Partial<ClientOptions>;
  #client: Client | undefined;
  #openedAtMs = 0;

  /** @param options replace those that follow from the blueprint. */
  constructor(blueprint: () => Blueprint, options: Partial<ClientOptions> = {}) {
    this.#blueprint = blueprint;
    this.#options = options;
  }

  /** The id of the session; undefined if none is open. */
  get id(): string | undefined {
    return this.#client && formatSessionId(this.#client.sessionId);
  }

  /** Returns the client, which may still be connecting. One that has ended is replaced. */
  open(): Client {
    const old = this.#client;
    if (old?.state === 'AUTH_FAILED' && old.clock.now() - this.#openedAtMs < REFUSED_PAUSE_MS) return old;
    if (old !== undefined && !isFinal(old.state)) return old;
    const { connector, credentials, chroot, clock, random } = this.#blueprint();
    const options = { clock, random, chroot, connectTimeoutMs: Infinity };
    const client = new Client({ ...options, connector: withoutChroot(connector), ...this.#options });
    // A refusal ends the client, so the next call reports it.
    for (const { scheme, auth } of credentials) client.addAuth(scheme, auth).catch(() => {});
    this.#client = client;
    this.#openedAtMs = clock.now();
    return client;
  }

  /** @throws ApiError UNAVAILABLE if no server accepts the client in time. */
  async connected(): Promise<Client> {
    const client = this.open();
    if (client.state === 'CONNECTED') return client;
    await within(client, CONNECT_MS_MAX, (signal) => client.connected({ signal })).catch(() => {
      throw new ApiError('UNAVAILABLE', `no server serves: ${client.disconnectReason?.message ?? 'none has answered yet'}`);
    });
    return client;
  }

  /** Ends the session. The next use opens another. Never rejects. */
  async close(): Promise<void> {
    const client = this.#client;
    this.#client = undefined;
    if (client !== undefined) await closeWithin(client, CLOSE_MS_MAX);
  }
}

function withoutChroot(connector: Connector): Connector {
  return {
    get servers() {
      return connector.servers;
    },
    sasl: connector.sasl,
    outlook: connector.outlook,
    connect: connector.connect.bind(connector),
    indexOfMember: connector.indexOfMember?.bind(connector),
    subscribeToConfig: connector.subscribeToConfig?.bind(connector),
  };
}

/** Runs work with a signal that aborts after a time, with ApiError UNAVAILABLE. */
export function within<T>({ clock }: Pick<Blueprint, 'clock'>, ms: number, work: (signal: AbortSignal) => Promise<T>): Promise<T> {
  return withDeadline({ clock, ms, reason: () => new ApiError('UNAVAILABLE', `the servers have not answered within ${ms} ms`) }, work);
}
