/** Chooses the transport of a server. */
import { realClock, realRandom } from '@quorate/ports';
import { MemoryNetwork, type Transport, zookeeperPayloads } from '@quorate/server/internal';
import type { Logger } from '../logging/logger.js';
import { withoutRepeats } from '../logging/without-repeats.js';
import { peerTransport } from '../net/peers/peer-transport.js';
import { ensembleConfigOf } from './config/ensemble-config.js';
import { isStandalone, type ServerConfig } from './config/server-config.js';

/** Creates the transport to the peers. A standalone server gets one that opens no ports. */
export async function transportOf(config: ServerConfig, logger: Logger): Promise<Transport> {
  const { sid = 1, servers = [], transport, peerHost, peerTls, insecurePeers } = config;
  if (transport !== undefined) return transport();
  if (isStandalone(config)) return new MemoryNetwork({ clock: realClock }).transport(sid);
  const log = withoutRepeats(logger);
  return peerTransport({
    sid,
    config: ensembleConfigOf(config),
    servers: new Map(servers.map((server) => [server.sid, server])),
    bindHost: peerHost,
    tls: peerTls,
    sasl: config.peerSasl,
    insecurePeers,
    logger: log,
    reconfigEnabled: config.reconfigEnabled,
    clock: realClock,
    random: realRandom,
    payloads: zookeeperPayloads,
    onListenError: (err) => log.warn({ sid, err }, 'this server cannot listen at its configured address, and keeps its old ports'),
    onDialFailure: (peer, address, error) => log.warn({ sid }, `server ${peer} cannot be reached at ${address}: ${causeOf(error)}`),
    onStaleName: (name, error) => log.warn({ sid }, `${name} cannot be resolved, so its last known address is used: ${causeOf(error)}`),
    onViolation: (violation) => log.warn({ sid, violation }, 'a peer was cut off'),
  });
}

/** Describes a failed dial or lookup. If a name has several addresses, the error has no message. */
function causeOf({ code, syscall, message }: NodeJS.ErrnoException): string {
  return code !== undefined && (syscall === 'connect' || message === '') ? code : message.trim();
}
