/**
 * A second session, by which a loop reads pages of changes that its own server lacks.
 *
 * Moving the client's own session would hold up its other calls, and could cost its locks if the
 * other server is frozen. This session has one connection, and ends with it.
 */
import { type ChangesPage, decodePage, NO_ZXID, type PageRefusal, type Stat } from '@quorate/protocol/internal';
import type { CallOptions } from '../calls/arguments.js';
import type { Client } from '../client.js';
import type { ClientOptions } from '../client-options.js';
import type { Connector } from '../connection/connection.js';
import { onEnd } from '../next-client.js';
import { forwardAbort, onAbort, throwIfAborted } from '../waiting/aborts.js';

export type Connect = (options: ClientOptions & CallOptions) => Promise<Client>;

/** Returns the page in an answer; undefined for a real znode, which an older server may have. */
export function pageOf({ data, stat }: { data: Uint8Array | null; stat: Stat }): ChangesPage | PageRefusal | undefined {
  return data !== null && stat.czxid === NO_ZXID ? decodePage(data) : undefined;
}

export class Detour {
  readonly #owner: Client;
  readonly #connect: Connect;
  readonly #signal: AbortSignal;
  /** Ends the present session. */
  #end = new AbortController();
  #client: Client | undefined;

  /** @param signal the signal of the loop. */
  constructor(owner: Client, connect: Connect, signal: AbortSignal) {
    this.#owner = owner;
    this.#connect = connect;
    this.#signal = signal;
  }

  /** Returns a page from the first of these servers that has it. */
  async search(servers: readonly number[], path: string): Promise<ChangesPage | undefined> {
    for (const server of servers) {
      this.#client = await this.#open(server).catch(() => undefined);
      const page = await this.read(path);
      if (page !== undefined) return page;
    }
    return undefined;
  }

  /**
   * Returns a page from the same server. Returns undefined after its last page, or after any
   * failure: during an upgrade, that server may also lack the grant or the feature.
   *
   * @throws the reason of the loop's signal.
   */
  async read(path: string): Promise<ChangesPage | undefined> {
    const { signal } = this.#end;
    const page = await this.#client?.getDataOrNull(path, { signal }).then(pageOf, () => undefined);
    throwIfAborted(this.#signal);
    const found = page?.refusal === undefined ? page : undefined;
    if (found?.hasMore !== true) this.stop();
    return found;
  }

  stop(): void {
    this.#end.abort();
    this.#client = undefined;
  }

  async #open(server: number): Promise<Client> {
    const { connector, credentials, clock, random } = this.#owner.blueprint;
    const { sessionTimeoutMs } = this.#owner;
    const end = new AbortController();
    const { signal } = end;
    this.#end = end;
    // The caller of the loop may never ask for another item.
    const ignores = [forwardAbort(end, this.#signal), onEnd(this.#owner, () => end.abort())];
    onAbort(signal, () => {
      for (const ignore of ignores) ignore();
    });
    const single = singleUse(connector, server, () => clock.defer(() => end.abort()));
    const times = { sessionTimeoutMs, connectTimeoutMs: Math.ceil(sessionTimeoutMs / 3) };
    const client = await this.#connect({ connector: single, clock, random, ...times, retry: false, signal });
    onAbort(signal, () => void client.close());
    for (const { scheme, auth } of credentials) await client.addAuth(scheme, auth, { signal });
    await client.sync('/', { signal });
    return client;
  }
}

/** Returns a connector to one server, which reports every attempt after the first. */
function singleUse(connector: Connector, server: number, onFurtherAttempt: () => void): Connector {
  let attempts = 0;
  return {
    servers: 1,
    sasl: connector.sasl,
    heartbeatClock: connector.heartbeatClock,
    connect(_, handler) {
      if (attempts++ > 0) onFurtherAttempt();
      return connector.connect(server, handler);
    },
  };
}
