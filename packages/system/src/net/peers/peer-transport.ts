import { borrowing, hostPort, type OptionNames, refuseUnknown } from '@quorate/protocol/internal';
import type { Config, Transport } from '@quorate/server';
import {
  AuthenticatedStreams,
  CONFIG_NAMES,
  paced,
  type WireViolation,
  type ZookeeperPayloads,
  zookeeperWire,
} from '@quorate/zab/internal';
import { checkLoggerOption, loggerOf } from '../../logging/logger.js';
import { configText } from './peer-address.js';
import { peerLoginsOf } from './peer-sasl.js';
import { bindPeerStreams, type PeerStreamsOptions } from './peer-streams.js';
import { QUORUM_TLS_NAMES } from './peer-tls.js';

export interface PeerTransportOptions extends PeerStreamsOptions {
  readonly config: Config;
  /** The server's option of the same name. Servers that are not members may then connect. */
  readonly reconfigEnabled?: boolean | undefined;
  /**
   * The payload format for an Apache leader: `zookeeperPayloads` for a `Server`. Without it this
   * server does not follow Apache leaders.
   */
  readonly payloads?: ZookeeperPayloads | undefined;
  /** Called after a peer was disconnected for violating the protocol. */
  readonly onViolation?: ((violation: WireViolation) => void) | undefined;
}

const OPTION_NAMES: OptionNames<PeerTransportOptions> = {
  sid: true,
  config: CONFIG_NAMES,
  servers: true,
  clock: true,
  random: true,
  payloads: true,
  reconfigEnabled: true,
  bindHost: true,
  tls: QUORUM_TLS_NAMES,
  sasl: { accept: true, login: true, required: true, servicePrincipal: true },
  insecurePeers: true,
  logger: true,
  onViolation: true,
  onDialFailure: true,
  onStaleName: true,
  onListenError: true,
};

/**
 * Creates a server's transport over TCP or TLS, in ZooKeeper's wire format. The ports are bound
 * when this resolves. `stop` releases them even if the transport was never started.
 *
 * @throws ListenError if a port cannot be bound, TypeError if an option is invalid.
 * @throws Error if `sasl` lacks its library, keytab or key.
 *
 * @example
 * const at = (sid) => ({ host: '127.0.0.1', quorumPort: 2887 + sid, electionPort: 3887 + sid });
 * const transport = await peerTransport({
 *   sid: 1,
 *   config: { version: 0, voters: [1, 2, 3] },
 *   servers: new Map([1, 2, 3].map((sid) => [sid, at(sid)])),
 *   clock: realClock,
 *   random: realRandom,
 * });
 */
export async function peerTransport(options: PeerTransportOptions): Promise<Transport> {
  checkLoggerOption(options);
  refuseUnknown('peerTransport', options, OPTION_NAMES);
  const { sid, config, servers, clock, random, payloads, onViolation } = options;
  const text = configText(config, servers);
  const logins = options.sasl && (await peerLoginsOf(options.sasl, sid, loggerOf(options)));
  const hosts = new Map([...servers].map(([peer, { host }]) => [peer, host]));
  const bound = await bindPeerStreams(options);
  const streams = logins === undefined ? bound : new AuthenticatedStreams(bound, { ...logins, hosts, clock });
  const own = servers.get(sid) as { readonly host: string; readonly electionPort: number };
  const wire = zookeeperWire(borrowing(streams), {
    sid,
    peers: [...config.voters, ...(config.observers ?? [])],
    electionAddress: hostPort(own.host, own.electionPort),
    configText: text,
    reconfigEnabled: options.reconfigEnabled,
    clock,
    random,
    ...(payloads === undefined ? {} : { payloads }),
    ...(onViolation === undefined ? {} : { onViolation }),
  });
  return paced(wire, clock);
}
