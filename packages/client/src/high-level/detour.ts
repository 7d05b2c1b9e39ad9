/**
 * Reads a page of changes that the client's own server lacks, by a short second session.
 *
 * Moving the client's own session would hold up its other calls, and could cost its locks if the
 * other server is frozen. The loops of a client take turns, because a server limits the connections
 * from one address.
 */
import { type ChangesPage, decodePage, NO_ZXID, type PageRefusal, type Stat } from '@quorate/protocol/internal';
import type { CallOptions } from '../calls/arguments.js';
import type { Client } from '../client.js';
import type { ClientOptions } from '../client-options.js';
import type { Connector } from '../connection/connection.js';
import { onEnd } from '../next-client.js';
import { forwardAbort, throwIfAborted, unlessAborted } from '../waiting/aborts.js';

type Connect = (options: ClientOptions & CallOptions) => Promise<Client>;

/** Returns the page in an answer; undefined for a real znode, which an older server may have. */
export function pageOf({ data, stat }: { data: Uint8Array | null; stat: Stat }): ChangesPage | PageRefusal | undefined {
  return data !== null && stat.czxid === NO_ZXID ? decodePage(data) : undefined;
}

export class Detour {
  readonly #owner: Client;
  readonly #connect: Connect;
  /** Settles when every search so far has ended. */
  #searches: Promise<unknown> = Promise.resolve();
  /** The server that has had the last page. */
  #keeper: number | undefined;

  constructor(owner: Client, connect: Connect) {
    this.#owner = owner;
    this.#connect = connect;
  }

  /**
   * Returns the page from the first of these servers that has it.
   *
   * @throws the signal's reason.
   */
  search(servers: readonly number[], path: string, signal: AbortSignal): Promise<ChangesPage | undefined> {
    const search = this.#searches.then(async () => {
      for (const server of servers.toSorted((a, b) => Number(b === this.#keeper) - Number(a === this.#keeper))) {
        throwIfAborted(signal);
        // During an upgrade, a server may also lack the grant or the feature.
        const page = await this.#read(server, path, signal).catch(() => undefined);
        if (page === undefined || page.refusal !== undefined) continue;
        this.#keeper = server;
        return page;
      }
      return undefined;
    });
    this.#searches = search.then(nothing, nothing);
    return unlessAborted(search, { signal });
  }

  /** Gives a server half of the session timeout, and a single connection. */
  async #read(server: number, path: string, loopSignal: AbortSignal): Promise<ChangesPage | PageRefusal | undefined> {
    const { connector, credentials, clock, random } = this.#owner.blueprint;
    const { sessionTimeoutMs } = this.#owner;
    const end = new AbortController();
    const { signal } = end;
    const giveUp = (): void => end.abort();
    const timer = clock.setTimer(sessionTimeoutMs / 2, giveUp);
    const ignores = [forwardAbort(end, loopSignal), onEnd(this.#owner, giveUp)];
    let client: Client | undefined;
    try {
      const single = singleUse(connector, server, () => clock.defer(giveUp));
      client = await this.#connect({ connector: single, clock, random, sessionTimeoutMs, retry: false, signal });
      for (const { scheme, auth } of credentials) await client.addAuth(scheme, auth, { signal });
      await client.sync('/', { signal });
      return pageOf(await client.getDataOrNull(path, { signal }));
    } finally {
      await client?.close({ signal }).catch(nothing);
      timer.cancel();
      for (const ignore of ignores) ignore();
    }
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

function nothing(): void {}
