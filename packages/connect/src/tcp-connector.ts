/**
 * Connects a client to any ZooKeeper server over TCP (ZooKeeper: `ClientCnxnSocketNIO`,
 * `DnsSrvHostProvider`).
 *
 * Host names and SRV records are resolved again for every connection, and their servers are tried
 * in turn.
 */
import { connect as connectSocket, isIP, type Socket } from 'node:net';
import { type ConnectionOptions, connect as connectTls, createSecureContext, type TLSSocket } from 'node:tls';
import { type Connector, parseConnectString, RESPONSE_BYTES_MAX, type ServerAddress } from '@quorate/client/internal';
import { realRandom, type SaslMechanism } from '@quorate/ports/internal';
import { checkWhole, hostPort, type OptionNames, refuseUnknown } from '@quorate/protocol/internal';
import { type CertificateError, certificateError, closedAfterHandshake } from './certificate-error.js';
import { HostAddresses } from './host-addresses.js';
import { HostResolver, isLocalhost } from './host-resolver.js';
import { MemberAddresses } from './member-addresses.js';
import { clientMechanism, type SaslLogin } from './sasl/client-login.js';
import { SocketConnection } from './socket-connection.js';
import { type ConnectorTls, TLS_NAMES, tlsOptionsOf } from './tls-options.js';

export interface TcpConnectorOptions {
  /**
   * The largest reply accepted, in bytes; 128 MiB by default. A larger reply fails its call with
   * BAD_ARGUMENTS.
   */
  readonly responseBytesMax?: number | undefined;
  /** The TLS settings. Without them the client uses plain TCP. */
  readonly tls?: ConnectorTls | undefined;
  /** The login by Kerberos or DIGEST-MD5 on each connection. By default there is none. */
  readonly sasl?: SaslLogin | undefined;
}

export const TCP_OPTION_NAMES: OptionNames<TcpConnectorOptions> = { responseBytesMax: true, tls: TLS_NAMES, sasl: true };

/** The prefix of a connect string whose servers come from DNS SRV records. */
const DNS_SRV = 'dns-srv://';

/** The length of a frame is written in 31 bits. */
const FRAME_BYTES_LIMIT = 0x7fff_ffff;

/**
 * Creates a connector to the servers of a connect string.
 *
 * @param hosts as in ZooKeeper: `'10.0.0.1:2181,10.0.0.2:2181'`. The port defaults to 2181, IPv6
 * addresses go in brackets, and a trailing `/app` sets a chroot. For SRV records, use
 * `'dns-srv://_zookeeper._tcp.example.com/app'`.
 * @throws TypeError if the connect string or an option is invalid.
 * @throws Error if the `jaas.conf` of the option `sasl` cannot be read, or has a mistake.
 */
export function tcpConnector(hosts: string, options: TcpConnectorOptions = {}): Connector {
  refuseUnknown('tcpConnector', options, TCP_OPTION_NAMES);
  return connectorTo(targetOf(hosts, options));
}

/** A parsed connect string with its options. */
interface Target {
  readonly hosts: readonly ServerAddress[];
  /** The name to query for SRV records; undefined if `hosts` lists the servers. */
  readonly service: string | undefined;
  readonly chroot: string | undefined;
  readonly responseBytesMax: number;
  /** Undefined without TLS. */
  readonly currentTls: (() => ConnectionOptions) | undefined;
  readonly sasl: SaslMechanism | undefined;
}

function targetOf(text: string, { responseBytesMax = RESPONSE_BYTES_MAX, tls, sasl: login }: TcpConnectorOptions): Target {
  checkWhole('responseBytesMax', responseBytesMax, 1, FRAME_BYTES_LIMIT);
  const isService = typeof text === 'string' && text.startsWith(DNS_SRV);
  const { servers: hosts, chroot } = parseConnectString(isService ? text.slice(DNS_SRV.length) : text);
  if (isService && hosts.length > 1) throw new TypeError(`${JSON.stringify(text)}: a service stands for all servers, so name only one`);
  const currentTls = tls === undefined ? undefined : secureContexts(tls);
  const sasl = login === undefined ? undefined : clientMechanism(login);
  return { hosts, service: isService ? hosts[0]?.host : undefined, chroot, responseBytesMax, currentTls, sasl };
}

/** A server, or one of the IP addresses of its name. */
export interface Destination extends ServerAddress {
  readonly ip?: string | undefined;
}

export interface TcpConnector extends Connector {
  readonly target: Target;
  /** The destination that the last connection of a client has reached. */
  readonly reached: Destination | undefined;
  /** Returns the address of the server at an index; undefined if SRV records must supply it. */
  addressAt(index: number): ServerAddress | undefined;
  /** Opens a socket to a server, with TLS if the clients use it. */
  dial(address: Destination, carrier: Carrier): void;
}

/** The connection that receives a new socket, or the error if none can be opened. */
export interface Carrier extends Pick<SocketConnection, 'host' | 'isClosed' | 'fail'> {
  carry(socket: Socket, opened: 'connect' | 'secureConnect'): void;
}

export function isTcpConnector(connector: Connector): connector is TcpConnector {
  return 'target' in connector;
}

/**
 * @param onAllRejected called when every server has failed a certificate check. Pass it only if a
 * single client uses the connector.
 */
export function connectorTo(target: Target, onAllRejected?: (error: CertificateError) => void): TcpConnector {
  const { hosts, service, chroot, responseBytesMax } = target;
  const connections = new TcpConnections(target, onAllRejected);
  const isTls = target.currentTls !== undefined;
  const members = new MemberAddresses(service === undefined ? hosts : [], isTls);
  // With TLS and SRV records, only the records know the ports: a configuration seldom lists
  // secure ports. So the client does not take addresses from the configuration then.
  const knowsPorts = !isTls || service === undefined;
  const addressAt = (index: number): ServerAddress | undefined =>
    members.at(index) ?? (service === undefined ? hosts[index % hosts.length] : undefined);
  return {
    target,
    chroot,
    sasl: target.sasl,
    /** The number of servers known so far. One name may resolve to several. */
    get servers() {
      return connections.servers;
    },
    get reached() {
      return connections.reached;
    },
    ...(knowsPorts && { indexOfMember: members.indexOf.bind(members) }),
    addressAt,
    dial: (address, carrier) => connections.open(address, carrier, true),
    connect(index, handler) {
      const connection = new SocketConnection(handler, responseBytesMax);
      const address = addressAt(index);
      if (address === undefined) connections.openService(service as string, connection);
      else connections.open(address, connection);
      return connection;
    },
  };
}

/** The time for each address but the last. Node's 250 ms are too short for a distant server. */
const ADDRESS_ATTEMPT_MS = 1_000;

/** Opens the sockets of a connector. */
class TcpConnections {
  readonly #target: Target;
  readonly #onAllRejected: ((error: CertificateError) => void) | undefined;
  // If a name is removed from DNS, its old address may soon belong to another ensemble.
  readonly #resolver = new HostResolver({ forgetsRemovedNames: true });
  readonly #addresses = new HostAddresses(realRandom, this.#resolver);
  /** The number of consecutive connections that failed a certificate check. */
  #certificateFailures = 0;
  reached: Destination | undefined;

  constructor(target: Target, onAllRejected: ((error: CertificateError) => void) | undefined) {
    this.#target = target;
    this.#onAllRejected = onAllRejected;
  }

  get servers(): number {
    return this.#target.hosts.reduce((sum, { host }) => sum + this.#addresses.count(host), 0);
  }

  /** Opens a connection to one of the servers that the SRV records of `service` list. */
  openService(service: string, connection: SocketConnection): void {
    this.#resolver
      .services(service)
      .then((records) => {
        if (connection.isClosed) return;
        const { name: host, port } = this.#addresses.next(service, records, (record) => hostPort(record.name, record.port));
        this.open({ host, port }, connection);
      })
      .catch((error: Error) => connection.fail(error));
  }

  /** @param isWord true for a question to a server, whose one attempt tries each address. */
  open({ host, port, ip }: Destination, connection: Carrier, isWord = false): void {
    if (connection.isClosed) return;
    connection.host = host;
    const { currentTls } = this.#target;
    const { lookup } = isWord ? this.#resolver : this.#addresses;
    const address = {
      host: ip ?? host,
      port,
      lookup,
      autoSelectFamily: isWord || isLocalhost(host),
      autoSelectFamilyAttemptTimeout: ADDRESS_ATTEMPT_MS,
    };
    // SNI does not allow IP addresses. The certificate is compared with the host as given,
    // without a DNS lookup (CVE-2026-24281).
    const servername = isIP(host) === 0 ? { servername: host } : {};
    const socket = (currentTls ? connectTls({ ...address, ...servername, ...currentTls() }) : connectSocket(address)).setNoDelay();
    if (!isWord) socket.once('connect', () => (this.reached = { host, port, ip: socket.remoteAddress }));
    if (currentTls === undefined) return connection.carry(socket, 'connect');
    let failure: Error | undefined;
    let isAnswered = false;
    socket.once('error', (error) => {
      failure = error;
    });
    socket.once('data', () => {
      isAnswered = true;
    });
    socket.once('close', () => {
      const server = hostPort(host, port);
      const rejection = failure && certificateError(server, failure);
      if (rejection === undefined && (socket as TLSSocket).authorized && !isAnswered)
        connection.fail(closedAfterHandshake(server, failure));
      this.#certificateFailures = rejection === undefined ? 0 : this.#certificateFailures + 1;
      // Servers are tried in turn, so this many failures means that all have failed.
      if (rejection !== undefined && this.#certificateFailures >= this.servers) this.#onAllRejected?.(rejection);
    });
    connection.carry(socket, 'secureConnect');
  }
}

/**
 * Returns a function that provides the TLS context, and rebuilds it when the certificates change.
 *
 * @throws TypeError if a value is not PEM, or the key does not match the certificate.
 */
function secureContexts(tls: ConnectorTls): () => ConnectionOptions {
  if (typeof tls !== 'object' || tls === null) throw new TypeError(`tls must be an object like { ca }, not ${String(tls)}`);
  const current = tlsOptionsOf(tls);
  let used = current();
  let secureContext = createSecureContext(used);
  return () => {
    const options = current();
    if (options !== used) secureContext = createSecureContext(options);
    used = options;
    return { secureContext, checkServerIdentity: options.checkServerIdentity };
  };
}
