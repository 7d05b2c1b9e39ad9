/** `memory`: servers in this thread, without files. */
import { parseConnectString } from '@quorate/client/internal';
import { clientMechanism } from '@quorate/connect/internal';
import { Ensemble, SERVERS_MAX } from 'quorate';
import { ConnectorPlace } from './connector-place.js';
import type { Place, PlaceOptions } from './place.js';

export async function openMemory(address: string, { ensemble: options, sasl: login, signal }: PlaceOptions): Promise<Place> {
  const parts = /^memory:(?<servers>\d+)(?<chroot>\/.*)?$/.exec(address)?.groups;
  const servers = Number(parts?.servers);
  if (!(servers >= 1 && servers <= SERVERS_MAX))
    throw new TypeError(`${JSON.stringify(address)} must be memory:N, or memory:N/app, with N from 1 to ${SERVERS_MAX}`);
  // Reuse the chroot validation of connect strings.
  const { chroot } = parseConnectString(`memory${parts?.chroot ?? ''}`);
  // Like `tls`, a login is left out if the ensemble in this process has no use for it.
  const sasl = login && options?.sasl?.mechanism && clientMechanism(login);
  const ensemble = await Ensemble.start({ ...options, ...(signal && { signal }), servers });
  return new ConnectorPlace({ ...ensemble.connector(), chroot, sasl }, { ensemble });
}
