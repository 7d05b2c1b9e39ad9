/** Separate servers, ours or Apache's. */
import { type Client, CONNECT_TIMEOUT_MS, type Connector } from '@quorate/client/internal';
import { connectBy, tcpConnector } from '@quorate/connect/internal';
import { findLeader } from './find-leader.js';
import type { Place, SessionOptions } from './place.js';
import type { SecuredServers } from './where.js';

export class ServersPlace implements Place {
  readonly hasSeparateServers = true;
  readonly #connector: Connector;
  readonly #auth: string | undefined;
  /** Undefined if any server will do. */
  readonly #findLeader: ((epoch: number) => Promise<number | undefined>) | undefined;

  /** @throws TypeError if the connect string, or the settings of TLS or SASL, are invalid. */
  constructor({ connect, tls, sasl, auth, preferLeader = true }: SecuredServers) {
    const connector = tcpConnector(connect, { tls, sasl });
    // The count grows if a name turns out to have several addresses.
    const { servers } = connector;
    const find = preferLeader && servers > 1 ? (epoch: number) => findLeader(connector, servers, epoch) : undefined;
    this.#connector = { ...connector, findLeader: find && ((epoch, done) => void find(epoch).then(done)) };
    this.#findLeader = find;
    this.#auth = auth;
  }

  /** Opens a session, and creates the chroot if it is missing. */
  connect(options: SessionOptions): Promise<Client> {
    const { chroot } = this.#connector;
    const { signal } = options;
    return this.#open(this.#connector, options, async (client) => {
      if (chroot === undefined || (await client.exists('/', { signal })) !== undefined) return;
      const outside = await this.#open({ ...this.#connector, chroot: undefined }, { signal }, (it) => it.ensurePath(chroot, { signal }));
      await outside.close({ signal });
      await client.sync('/', { signal });
    });
  }

  async close(): Promise<void> {}

  async #open(connector: Connector, options: SessionOptions, prepare: (client: Client) => Promise<void>): Promise<Client> {
    const firstServer = await this.#findLeader?.(0);
    const client = await connectBy(connector, { ...options, firstServer, connectTimeoutMs: CONNECT_TIMEOUT_MS });
    try {
      if (this.#auth !== undefined) await client.addAuth('digest', this.#auth, { signal: options.signal });
      await prepare(client);
      return client;
    } catch (error) {
      await client.close({ signal: AbortSignal.abort() }).catch(() => {});
      throw error;
    }
  }
}
