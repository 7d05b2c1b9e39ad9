/** Opens the session of a client over TCP. */
import {
  type CallOptions,
  Client,
  type ClientOptions,
  CONNECT_TIMEOUT_MS,
  type Connector,
  closeWithin,
  forwardAbort,
  unlessAborted,
} from '@quorate/client/internal';
import { checkSignal, refuseUnknown } from '@quorate/protocol/internal';
import { refuseSeparateServers } from './separate-servers.js';
import { connectorTo, isTcpConnector, type TcpConnectorOptions, tcpConnector } from './tcp-connector.js';
import { TLS_NAMES } from './tls-options.js';

/** The longest wait for the end of a session that the caller does not get. */
const CLOSE_MS_MAX = 1_000;

/**
 * Connects a client to one of the servers.
 *
 * Tries for four seconds, or until `signal` aborts if one is given. `connectTimeoutMs: Infinity`
 * tries forever.
 *
 * @throws CertificateError if every server fails a certificate check; any error of `tcpConnector`
 * or `Client.connect`.
 * @throws ZooKeeperError CONNECTION_LOSS if it reaches a standalone server, and another address
 * leads to another server.
 *
 * @example
 * const client = await connect('127.0.0.1:2181', { signal: AbortSignal.timeout(5_000) });
 */
export async function connect(
  hosts: string,
  options: Omit<ClientOptions, 'connector'> & CallOptions & TcpConnectorOptions = {},
): Promise<Client> {
  const { responseBytesMax, tls, sasl, ...clientOptions } = options;
  refuseUnknown('connect', { tls }, { tls: TLS_NAMES });
  return connectBy(tcpConnector(hosts, { responseBytesMax, tls, sasl }), clientOptions);
}

/**
 * Connects a client through a connector. Gives up early if every server fails a certificate check.
 *
 * @throws the same errors as `connect`.
 */
export async function connectBy(connector: Connector, options: Omit<ClientOptions, 'connector'> & CallOptions): Promise<Client> {
  if (!isTcpConnector(connector)) return Client.connect({ ...options, connector });
  const { signal } = options;
  const { target, chroot, sasl, findLeader } = connector;
  checkSignal(signal);
  const givingUp = new AbortController();
  const stopForwarding = forwardAbort(givingUp, signal);
  const own = connectorTo({ ...target, chroot, sasl }, (error) => givingUp.abort(error));
  const client = await Client.connect({
    ...options,
    // The signal below is our own, so it must not switch off the default timeout.
    connectTimeoutMs: options.connectTimeoutMs ?? (signal === undefined ? CONNECT_TIMEOUT_MS : Number.POSITIVE_INFINITY),
    connector: Object.assign(own, { findLeader }),
    signal: givingUp.signal,
  }).finally(stopForwarding);
  // The connect string was checked when that session began.
  if (options.session !== undefined) return client;
  try {
    await unlessAborted(refuseSeparateServers(own), { signal });
    return client;
  } catch (error) {
    await closeWithin(client, CLOSE_MS_MAX);
    throw error;
  }
}
