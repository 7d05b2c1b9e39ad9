/** The options of `startServer`, and their validation. */

import type { ConnectorTls, SaslLogin } from '@quorate/connect';
import { checkLogger } from '@quorate/ports/internal';
import {
  checkBoolean,
  checkByRules,
  checkFunction,
  checkObject,
  checkOption,
  checkWhole,
  formatServerLine,
  type MemberAddress,
  type OptionRule,
  parseServerLine,
  SID_MAX,
} from '@quorate/protocol/internal';
import {
  CHOSEN_OPTION_RULES,
  type ChosenOptions,
  type Config,
  type Group,
  type Sid,
  type Storage,
  type Transport,
} from '@quorate/server/internal';
import { checkLoggerOption, type Logger } from '../../logging/logger.js';
import type { HttpPort } from '../../net/http/http-port.js';
import { isWildcard, type PeerAddress } from '../../net/peers/peer-address.js';
import { checkPeerSasl, type PeerSasl } from '../../net/peers/peer-sasl.js';
import type { QuorumTls } from '../../net/peers/peer-tls.js';
import type { ClientTls } from '../../net/tls/client-tls.js';
import type { ListenOptions } from '../clients/listen.js';
import type { WebsocketListenOptions } from '../clients/listen-websocket.js';
import { isWordName, WORD_NAMES } from '../reports/word-names.js';

/** One server of an ensemble and its address (`server.N=host:quorumPort:electionPort`). */
export interface ServerAddress extends PeerAddress {
  readonly sid: Sid;
  /** True if the server follows without voting; false by default. */
  readonly observer?: boolean | undefined;
  /** The address that `/zookeeper/config` gives to clients; none by default. */
  readonly client?: MemberAddress['client'];
  /** The address that `/zookeeper/config` gives to TLS clients; none by default. */
  readonly secureClient?: MemberAddress['client'];
}

/** The port for Prometheus. */
export interface MetricsConfig extends HttpPort {
  /** A second port on the same host, which serves plain HTTP beside `tls`; none by default. */
  readonly plainPort?: number | undefined;
}

/** The admin port (ZooKeeper: `AdminServer`). */
export interface AdminConfig extends HttpPort {
  /**
   * True to allow every command without authentication; false by default. Only operators must then
   * be able to reach the port.
   */
  readonly unrestricted?: boolean | undefined;
  /**
   * True if an id with all permissions on `/` is an administrator (`admin.snapshot.enabled`). It
   * may then take snapshots, see all sessions and ask for a hand-over, also on the client port. By
   * default only the superuser may. False closes `snapshot` to everybody.
   */
  readonly snapshot?: boolean | undefined;
  /**
   * Further names under which those commands are served. A request must name the port by one of
   * these, an IP address, `localhost`, `host`, the computer's name or this server's in `servers`.
   */
  readonly hosts?: readonly string[] | undefined;
  /**
   * True to let the dashboard make changes; false by default. Its caller must be the superuser or
   * an owner of `/`, unless the port is unrestricted.
   */
  readonly allowChanges?: boolean | undefined;
}

/** The running ensemble that a server joins. */
export interface JoinConfig {
  /** The client addresses of one or more members: `zk1:2181,zk2:2181`. */
  readonly hosts: string;
  /** The `user:password` of a digest id that may write `/zookeeper/config`; none by default. */
  readonly auth?: string | undefined;
  /** The login by SASL at `hosts`; none by default. */
  readonly sasl?: SaslLogin | undefined;
  /** The TLS settings, if `hosts` are secure client ports. */
  readonly tls?: ConnectorTls | undefined;
  /** A signal that ends a new server's wait for a first answer. It waits at most a minute. */
  readonly signal?: AbortSignal | undefined;
}

export interface ServerConfig extends ChosenOptions {
  /** The id of this server (`myid`), 1 to 254; 1 by default. */
  readonly sid?: Sid | undefined;
  /**
   * Every server of the ensemble, including this one. By default the server is standalone. A
   * configuration that the store has recorded overrides this list.
   */
  readonly servers?: readonly ServerAddress[] | undefined;
  /**
   * The ensemble to which this server adds itself, unless it is a member already. Only this
   * server's entry in `servers` is used. Implies `reconfigEnabled`. A string is short for `hosts`.
   *
   * It joins as an observer if its entry says so. A store that has run alone is refused, unless it
   * had `reconfigEnabled` and no member answers: it then serves alone again. `quorate serve --join`
   * also logs in with the section `Client` of its `jaas.conf`.
   */
  readonly join?: JoinConfig | string | undefined;
  /** Weighted groups of voters. By default a simple majority is a quorum. */
  readonly groups?: readonly Group[] | undefined;
  /**
   * The directory for durable data. Either this or `memory` is required.
   *
   * It holds both the log and the snapshots, because one manifest records which belong together. Of
   * two disks, one could be missing or restored without the other. Snapshots are flushed in parts
   * of 4 MiB, so the log waits only for short flushes.
   */
  readonly dataDir?: string | undefined;
  /**
   * False to refuse a `dataDir` that does not exist (`datadir.autocreate`); true by default.
   *
   * `quorate serve` warns if it creates one. It also obeys `ZOO_DATADIR_AUTOCREATE_DISABLE`, and
   * the key as a flag in `SERVER_JVMFLAGS`. With `--data` or `--import`, the directory must exist.
   * It must also exist if zoo.cfg lists an ensemble, because it holds `myid`.
   */
  readonly createDataDir?: boolean | undefined;
  /** True to keep all data in memory. It is lost when the process exits. */
  readonly memory?: boolean | undefined;
  /**
   * True if an empty data directory may start a new ensemble (`db.autocreate`). All voters must
   * then be reachable and empty. Defaults to true with several voters. Defaults to false for a
   * standalone server, because an unmounted directory also looks empty.
   */
  readonly autocreate?: boolean | undefined;
  /**
   * @internal True if an empty only voter listens for an ensemble that lists it. Without
   * `autocreate`, it then waits instead of failing.
   */
  readonly listensFirst?: boolean | undefined;
  /** @internal The `dataLogDir` that belongs to Apache's files in `dataDir`. */
  readonly apacheLogDir?: string | undefined;
  /**
   * True to start although `servers` omits voters that the store knows and that could have formed a
   * quorum without this server. Use it only if they are lost forever: writes that only they have
   * are lost, and they cannot rejoin with their data. By default such a server refuses to start. A
   * recorded configuration is dropped if `servers` omits any of its voters. With `dataDir`, the
   * option is ignored with a warning while every start repeats it with the same voters.
   */
  readonly abandonVoters?: boolean | undefined;
  /**
   * The client port, or false for none. The default is 127.0.0.1:2181, but none beside a port with
   * TLS. With `tls.alsoPlain` it accepts both TLS and plain clients (`client.portUnification`).
   */
  readonly client?: Omit<ListenOptions, 'server' | 'words'> | false | undefined;
  /** A TLS client port (`secureClientPort`); none by default. */
  readonly secureClient?: (Omit<ListenOptions, 'server' | 'words'> & { readonly tls: ClientTls }) | undefined;
  /** A WebSocket client port for browsers; none by default. */
  readonly webSocket?: Omit<WebsocketListenOptions, 'server'> | undefined;
  /**
   * The four-letter words to answer (`4lw.commands.whitelist`), or `['*']` for all. `srvr` is
   * always answered, and so is `isro` with `readOnlyMode`.
   */
  readonly words?: readonly string[] | undefined;
  /** The admin port; none by default. */
  readonly admin?: AdminConfig | undefined;
  /** A port for Prometheus; none by default. */
  readonly metrics?: MetricsConfig | undefined;
  /** True to log every change and the client that made it (`audit.enable`); false by default. */
  readonly audit?: boolean | undefined;
  /** The logger. By default nothing is logged. */
  readonly logger?: Logger | undefined;
  /**
   * The address that the peer ports bind, or `'*'` for all (`quorumListenOnAllIPs`). Defaults to
   * this server's host in `servers`.
   */
  readonly peerHost?: string | undefined;
  /** TLS between the servers (`sslQuorum`); none by default. */
  readonly peerTls?: QuorumTls | undefined;
  /** Logins between the servers (`quorum.auth.*`); none by default. */
  readonly peerSasl?: PeerSasl | undefined;
  /** True to allow peer ports without TLS or a required login beyond loopback; false by default. */
  readonly insecurePeers?: boolean | undefined;
  /** Called when a configuration is applied. A server that catches up may report old ones first. */
  readonly onConfig?: ((config: Config) => void) | undefined;
  /** Creates a custom transport to the peers, instead of TCP. See `OwnTransportConfig`. */
  readonly transport?: (() => Transport) | undefined;
  /** Creates a custom store, instead of `dataDir` or `memory`. */
  readonly storage?: (() => Storage) | undefined;
}

/** The options of a server whose own transport needs no hosts and ports. */
export interface OwnTransportConfig extends Omit<ServerConfig, 'servers' | 'join'> {
  readonly transport: () => Transport;
  /** Every server of the ensemble, including this one. */
  readonly servers: readonly Pick<ServerAddress, 'sid' | 'observer'>[];
}

/** The address of a server that its transport reaches by the sid alone. */
export const NO_ADDRESS: PeerAddress = { host: '', quorumPort: 0, electionPort: 0 };

/**
 * Returns the options with an address in each entry of `servers`, which may be `NO_ADDRESS`.
 *
 * @throws the errors of `checkServerConfig`.
 */
export function checkedServerConfig(given: ServerConfig | OwnTransportConfig): ServerConfig {
  checkServerConfig(given as ServerConfig);
  const config = (asksOnlyForTls(given as ServerConfig) ? { ...given, client: false } : given) as ServerConfig;
  return needsAddresses(config) ? config : { ...config, servers: config.servers?.map((server) => ({ ...server, ...NO_ADDRESS })) };
}

/** Returns true if the options name a client port with TLS, and no plain one. */
function asksOnlyForTls({ sid = 1, servers, client, secureClient, webSocket }: ServerConfig): boolean {
  const plain = client ?? servers?.find((server) => server.sid === sid)?.client;
  return plain === undefined && (secureClient ?? webSocket?.tls) !== undefined;
}

/** Returns false for an own transport whose servers name no address. Either all do, or none. */
function needsAddresses({ transport, servers, join }: ServerConfig): boolean {
  if (transport === undefined || join !== undefined || !Array.isArray(servers)) return true;
  return servers.some(
    (server) => (server.host ?? server.quorumPort ?? server.electionPort ?? server.client ?? server.secureClient) !== undefined,
  );
}

/** Returns the rules of the options that the core does not check. */
function rulesOf(config: ServerConfig): Record<Exclude<keyof ServerConfig, keyof ChosenOptions>, OptionRule> {
  return {
    sid: (name, value) => checkWhole(name, value, 1, SID_MAX),
    servers: (_, value) => checkServers(value as readonly ServerAddress[], config.sid ?? 1, needsAddresses(config)),
    join: () => checkJoin(config),
    groups: checkObject,
    dataDir: (name, value) => checkOption(typeof value === 'string' && value !== '', name, 'the path of a directory', value),
    createDataDir: checkBoolean,
    memory: checkBoolean,
    autocreate: checkBoolean,
    listensFirst: checkBoolean,
    apacheLogDir: (name, value) => checkOption(typeof value === 'string', name, 'the path of a directory', value),
    abandonVoters: checkBoolean,
    client: (name, value) =>
      checkOption(value === false || (typeof value === 'object' && value !== null), name, 'an object or false', value),
    secureClient: checkObject,
    webSocket: checkObject,
    words: (_, value) => checkWords(value),
    admin: checkObject,
    metrics: checkObject,
    audit: checkBoolean,
    logger: checkLogger,
    peerHost: (name, value) => checkOption(typeof value === 'string' && value !== '', name, 'an address or *', value),
    peerTls: checkObject,
    peerSasl: () => checkPeerLogins(config),
    insecurePeers: checkBoolean,
    onConfig: checkFunction,
    transport: checkFunction,
    storage: checkFunction,
  };
}

/** @throws TypeError that names an unknown option, or an invalid option and its rule. */
export function checkServerConfig(config: ServerConfig): void {
  checkByRules('a server', config, { ...CHOSEN_OPTION_RULES, ...rulesOf(config) });
  for (const port of ['client', 'secureClient', 'webSocket'] as const) checkLoggerOption(config[port]);
  checkStore(config);
  if (config.join === undefined && config.servers?.every(({ observer }) => observer === true))
    throw new TypeError('servers: at least one must vote');
  if ((config.reconfigEnabled === true || config.join !== undefined) && !isStandalone(config) && needsAddresses(config))
    checkRecordable(config);
  checkHttpPorts(config);
}

function checkHttpPorts({ admin, metrics }: ServerConfig): void {
  for (const [name, port] of [['admin', admin] as const, ['metrics', metrics] as const]) {
    if (port !== undefined) checkWhole(`${name}.port`, port.port, 0, 65_535);
    // The message must not repeat a key that was given in the wrong place.
    if (port?.tls !== undefined && !(typeof port.tls === 'object' && port.tls !== null))
      throw new TypeError(`${name}.tls must be an object with key and cert`);
  }
  if (metrics?.plainPort !== undefined) checkWhole('metrics.plainPort', metrics.plainPort, 1, 65_535);
  if (admin?.snapshot !== undefined) checkBoolean('admin.snapshot', admin.snapshot);
  if (admin?.allowChanges !== undefined) checkBoolean('admin.allowChanges', admin.allowChanges);
  const { hosts = [] } = admin ?? {};
  checkOption(Array.isArray(hosts) && hosts.every((host) => /^[\w.-]+$/.test(host)), 'admin.hosts', 'host names without ports', hosts);
}

/** Returns true for a server that has no peers and cannot get any while it runs. */
export function isStandalone({ servers = [], join, reconfigEnabled = false, standaloneEnabled = false }: ServerConfig): boolean {
  return join === undefined && servers.length <= 1 && (standaloneEnabled || !reconfigEnabled);
}

/** Checks that the addresses can be recorded. Every server will then dial them as they are. */
function checkRecordable({ servers }: ServerConfig): void {
  if (servers === undefined) throw new TypeError('reconfigEnabled needs servers, with the address at which others reach this server');
  for (const server of servers) {
    const line = parseServerLine(formatServerLine({ ...server, observer: false }));
    if (typeof line === 'string') throw new TypeError(`servers: server ${server.sid} ${line}`);
    if (isWildcard(server.host))
      throw new TypeError(
        `servers: with reconfigEnabled, server ${server.sid} needs a host that others can reach, not ${server.host}; peerHost (quorumListenOnAllIPs) binds all addresses`,
      );
  }
}

/** Returns the `join` option in its long form. */
export function joinOf({ join }: ServerConfig): JoinConfig | undefined {
  return typeof join === 'string' ? { hosts: join } : join;
}

function checkJoin(config: ServerConfig): void {
  const { hosts, auth } = joinOf(config) ?? {};
  checkOption(typeof hosts === 'string' && hosts !== '', 'join.hosts', 'the client address of a member', hosts);
  // The message must not repeat the secret.
  if (auth !== undefined && !(typeof auth === 'string' && auth.includes(':'))) throw new TypeError('join.auth must be user:password');
  if (config.servers === undefined) throw new TypeError("join needs this server's own address: in servers, or as server.N in zoo.cfg");
  if (config.abandonVoters === true || config.reconfigEnabled === false)
    throw new TypeError('join excludes abandonVoters and reconfigEnabled: false');
  if ((config.client === false || asksOnlyForTls(config)) && config.secureClient === undefined)
    throw new TypeError('join needs a client port, which the configuration names');
}

function checkPeerLogins({ peerSasl, transport }: ServerConfig): void {
  if (typeof peerSasl !== 'object' || peerSasl === null) throw new TypeError('peerSasl must be an object with accept and login');
  if (transport !== undefined) throw new TypeError('peerSasl and transport exclude each other: an own transport checks its peers itself');
  checkPeerSasl(peerSasl);
}

function checkStore({ dataDir, memory = false, storage }: ServerConfig): void {
  const given = [dataDir !== undefined, memory, storage !== undefined].filter(Boolean).length;
  if (given === 0)
    throw new TypeError('dataDir must be given, a directory for durable data; or memory: true, to lose everything with the process');
  if (given > 1) throw new TypeError('dataDir, memory and storage exclude each other: a server has one store');
}

function checkWords(value: unknown): void {
  if (!Array.isArray(value)) throw new TypeError("words must be an array, like ['srvr', 'mntr'] or ['*']");
  for (const word of value) checkOption(word === '*' || isWordName(word), 'words', `made of ${WORD_NAMES.join(', ')} or *`, word);
}

function checkServers(servers: readonly ServerAddress[], sid: Sid, hasAddresses: boolean): void {
  checkOption(Array.isArray(servers) && servers.length > 0, 'servers', 'an array with every server of the ensemble', servers);
  const seen = new Set<Sid>();
  for (const server of servers) {
    checkWhole('servers: sid', server.sid, 1, SID_MAX);
    if (seen.has(server.sid)) throw new TypeError(`servers: server ${server.sid} is named twice`);
    seen.add(server.sid);
    if (!hasAddresses) continue;
    checkOption(
      typeof server.host === 'string' && server.host !== '',
      `servers: host of server ${server.sid}`,
      'an address or a name',
      server.host,
    );
    checkWhole(`servers: quorumPort of server ${server.sid}`, server.quorumPort, 1, 65_535);
    checkWhole(`servers: electionPort of server ${server.sid}`, server.electionPort, 1, 65_535);
    for (const name of ['client', 'secureClient'] as const)
      if (server[name] !== undefined) checkWhole(`servers: ${name}.port of server ${server.sid}`, server[name].port, 1, 65_535);
  }
  if (!seen.has(sid)) throw new TypeError(`servers: server ${sid}, which is this one, is missing`);
}
