/** Separate servers on the user's own network. */
import { CLIENT_PORT_NAMES, clientMechanism, type KerberosTarget, type SaslLogin } from '@quorate/connect/internal';
import { platformWarning, type SaslMechanism } from '@quorate/ports/internal';
import { mediumConnector } from 'quorate';
import { ConnectorPlace } from './connector-place.js';
import type { Place, PlaceOptions } from './place.js';
import type { MediumServers } from './where.js';

/** @throws TypeError if the medium, the list of servers or the login is invalid. */
export function openMedium({ medium, servers, auth, sasl }: MediumServers, options: PlaceOptions): Place {
  // One program may pass the same options for every place, also for servers that know no login.
  if (sasl === undefined && options.sasl !== undefined)
    platformWarning('Quorate: on a medium, openEnsemble ignores sasl in its second argument. To log in, write { medium, servers, sasl }');
  const connector = mediumConnector({ medium, servers, responseBytesMax: options.responseBytesMax });
  return new ConnectorPlace({ ...connector, sasl: sasl === undefined ? undefined : mechanismOf(sasl) }, { auth });
}

function mechanismOf(login: SaslLogin): SaslMechanism {
  const mechanism = clientMechanism(login);
  const { serverPrincipal = CLIENT_PORT_NAMES.serverPrincipal } = login as KerberosTarget;
  if (mechanism.name === 'GSSAPI' && serverPrincipal.includes('_HOST'))
    throw new TypeError("a medium has no host names, so Kerberos needs a sasl.serverPrincipal without _HOST, like 'zookeeper/shop'");
  return mechanism;
}
