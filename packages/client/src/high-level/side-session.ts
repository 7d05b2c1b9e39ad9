/**
 * A session that reads pages of changes at one server, with the logins of its owner. It ends with
 * its only connection, with its owner, or when it is not used.
 */
import type { Timer } from '@quorate/ports';
import { type ChangesPage, decodePage, NO_ZXID, type PageRefusal, type Stat } from '@quorate/protocol/internal';
import type { CallOptions } from '../calls/arguments.js';
import type { Client } from '../client.js';
import type { ClientOptions } from '../client-options.js';
import type { Connector } from '../connection/connection.js';
import { onEnd } from '../next-client.js';
import { onAbort } from '../waiting/aborts.js';

export type Connect = (options: ClientOptions & CallOptions) => Promise<Client>;

/** The time after which an unused session is closed. */
const IDLE_MS = 5_000;

/** Returns the page in an answer; undefined for a real znode, which an older server may have. */
export function pageOf({ data, stat }: { data: Uint8Array | null; stat: Stat }): ChangesPage | PageRefusal | undefined {
  return data !== null && stat.czxid === NO_ZXID ? decodePage(data) : undefined;
}

export class SideSession {
  /** True if the server has not answered within half of the session timeout. */
  wasSilent = false;
  readonly #owner: Client;
  readonly #end = new AbortController();
  readonly #opening: Promise<Client>;
  #client: Client | undefined;
  #timer: Timer | undefined;

  constructor(owner: Client, server: number, connect: Connect) {
    this.#owner = owner;
    const ignoreOwner = onEnd(owner, () => this.#end.abort());
    this.#opening = this.#open(server, connect);
    onAbort(this.#end.signal, () => {
      ignoreOwner();
      this.#timer?.cancel();
      this.#client?.close({ signal: this.#end.signal }).catch(() => {});
    });
  }

  /** Returns undefined after any failure: in an upgrade, a server may lack the grant or feature. */
  async read(path: string): Promise<ChangesPage | undefined> {
    const { signal } = this.#end;
    try {
      const client = await this.#opening;
      const [, answer] = await this.#answered(Promise.all([client.sync('/', { signal }), client.getDataOrNull(path, { signal })]));
      const page = pageOf(answer);
      return page?.refusal === undefined ? page : undefined;
    } catch {
      return undefined;
    } finally {
      this.#setTimer(IDLE_MS, () => void this.close());
    }
  }

  async close(): Promise<void> {
    if (this.#client !== undefined) await this.#answered(this.#client.close());
    this.#end.abort();
  }

  async #open(server: number, connect: Connect): Promise<Client> {
    const { connector, credentials, clock, random } = this.#owner.blueprint;
    const { sessionTimeoutMs } = this.#owner;
    const { signal } = this.#end;
    const single = singleUse(connector, server, () => clock.defer(() => this.#end.abort()));
    const client = await this.#answered(connect({ connector: single, clock, random, sessionTimeoutMs, retry: false, signal }));
    this.#client = client;
    // An abort may have come between the connection and this turn.
    if (signal.aborted) await client.close({ signal });
    for (const { scheme, auth } of credentials) await this.#answered(client.addAuth(scheme, auth, { signal }));
    return client;
  }

  /** Ends the session unless a call settles in time. */
  #answered<T>(call: Promise<T>): Promise<T> {
    this.#setTimer(this.#owner.sessionTimeoutMs / 2, () => {
      this.wasSilent = true;
      this.#end.abort();
    });
    return call;
  }

  #setTimer(ms: number, task: () => void): void {
    this.#timer?.cancel();
    if (!this.#end.signal.aborted) this.#timer = this.#owner.clock.setTimer(ms, task);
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
