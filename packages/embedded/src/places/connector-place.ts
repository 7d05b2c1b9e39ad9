/** Servers behind a connector: separate ones, ours or Apache's, or those of `memory`. */

import { type Client, type Connector, connectTimeoutOf } from '@quorate/client/internal';
import { connectBy, TLS_NAMES, tcpConnector } from '@quorate/connect/internal';
import { isZooKeeperError } from '@quorate/protocol';
import { refuseUnknown } from '@quorate/protocol/internal';
import { digestLogin } from '@quorate/system/internal';
import type { Ensemble } from 'quorate';
import { findLeader } from './find-leader.js';
import type { Place, PlaceOptions, SessionOptions } from './place.js';
import type { SecuredServers } from './where.js';

/** @throws TypeError if the connect string, or the settings of TLS or SASL, are invalid. */
export function openServers(where: SecuredServers, options: PlaceOptions): Place {
  const { connect, tls = options.tls, sasl = options.sasl, auth, preferLeader = true } = where;
  refuseUnknown('{ connect }', { tls }, { tls: TLS_NAMES });
  const connector = tcpConnector(connect, { tls, sasl, responseBytesMax: options.responseBytesMax });
  // The count grows if a name turns out to have several addresses.
  const { servers } = connector;
  const find: Connector['findLeader'] = (epoch, done) => void findLeader(connector, servers, epoch).then(done);
  return new ConnectorPlace(preferLeader && servers > 1 ? Object.assign(connector, { findLeader: find }) : connector, { auth });
}

export class ConnectorPlace implements Place {
  readonly connector: Connector;
  readonly ensemble: Ensemble | undefined;
  readonly hasSeparateServers: boolean;
  readonly #auth: string | undefined;

  constructor(connector: Connector, { ensemble, auth }: Pick<Place, 'ensemble'> & Pick<SecuredServers, 'auth'>) {
    this.connector = connector;
    this.ensemble = ensemble;
    this.hasSeparateServers = ensemble === undefined;
    this.#auth = auth;
  }

  /** Opens a session, and creates the chroot if it is missing. */
  connect(options: SessionOptions): Promise<Client> {
    const { chroot, ...root } = this.connector;
    const { signal, connectTimeoutMs } = options;
    return this.#open(this.connector, options, async (client) => {
      if (chroot === undefined || !(await isMissing(client, '/', signal))) return;
      const outside = await this.#open(root, { signal, connectTimeoutMs }, async (it) => {
        // What is missing may be only the client's own chroot, below that of the connector.
        if (await isMissing(it, chroot, signal)) await it.ensurePath(chroot, { signal });
      });
      await outside.close({ signal });
      await client.sync('/', { signal });
    });
  }

  async close(): Promise<void> {
    await this.ensemble?.close();
  }

  async #open(connector: Connector, options: SessionOptions, prepare: (client: Client) => Promise<void>): Promise<Client> {
    const firstServer = options.firstServer ?? (await leaderOf(connector));
    const connectTimeoutMs = options.connectTimeoutMs ?? (this.hasSeparateServers ? connectTimeoutOf(connector) : Number.POSITIVE_INFINITY);
    const client = await connectBy(connector, { ...options, firstServer, connectTimeoutMs });
    try {
      if (this.#auth !== undefined) await digestLogin(client, this.#auth, { signal: options.signal });
      await prepare(client);
      return client;
    } catch (error) {
      await client.close({ signal: AbortSignal.abort() }).catch(() => {});
      throw error;
    }
  }
}

/** Returns undefined if any server will do. */
async function leaderOf(connector: Connector): Promise<number | undefined> {
  return connector.findLeader && new Promise((resolve) => connector.findLeader?.(0, resolve));
}

async function isMissing(client: Client, path: string, signal: AbortSignal | undefined): Promise<boolean> {
  try {
    return (await client.exists(path, { signal })) === undefined;
  } catch (error) {
    // The znode has an ACL, and the caller may log in later.
    if (isZooKeeperError(error, 'NO_AUTH')) return false;
    throw error;
  }
}
