/** The options within those of a server. `checkServerConfig` refuses unknown ones at the top. */

import { TLS_NAMES } from '@quorate/connect/internal';
import { knownOf, type OptionNames, refuseUnknown } from '@quorate/protocol/internal';
import { QUORUM_TLS_NAMES } from '../../net/peers/peer-tls.js';
import { CLIENT_TLS_NAMES } from '../../net/tls/client-tls.js';
import { PORT_NAMES } from '../clients/listen.js';
import { WEBSOCKET_NAMES } from '../clients/listen-websocket.js';
import type { ServerConfig } from './server-config.js';

const ENDPOINT = { host: true, port: true } as const;

const INNER_NAMES = {
  servers: { sid: true, host: true, quorumPort: true, electionPort: true, observer: true, client: ENDPOINT, secureClient: ENDPOINT },
  join: { hosts: true, auth: true, sasl: true, tls: TLS_NAMES, signal: true },
  groups: { weights: true },
  client: PORT_NAMES,
  secureClient: PORT_NAMES,
  webSocket: WEBSOCKET_NAMES,
  admin: { ...ENDPOINT, tls: CLIENT_TLS_NAMES, unrestricted: true, snapshot: true, hosts: true, allowChanges: true },
  metrics: { ...ENDPOINT, tls: CLIENT_TLS_NAMES, plainPort: true },
  peerTls: QUORUM_TLS_NAMES,
} satisfies Partial<OptionNames<ServerConfig>>;

export function refuseUnknownWithin(what: string, config: ServerConfig): void {
  refuseUnknown(what, knownOf(config, INNER_NAMES), INNER_NAMES);
}
