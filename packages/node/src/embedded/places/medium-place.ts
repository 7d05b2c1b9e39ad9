/** Separate servers on the user's own network. */
import { mediumConnector } from 'quorate';
import { ConnectorPlace } from './connector-place.js';
import type { Place, PlaceOptions } from './place.js';
import type { MediumServers } from './where.js';

/** @throws TypeError if the medium or the list of servers is invalid. */
export function openMedium({ medium, servers, auth }: MediumServers, { responseBytesMax }: PlaceOptions): Place {
  return new ConnectorPlace(mediumConnector({ medium, servers, responseBytesMax }), { auth });
}
