/** The member of `{ join }`. */

import type { EnsembleMember } from '../join/ensemble-member.js';
import { joinWatched } from '../join/join-ensemble.js';
import type { JoinOptions } from '../join/join-options.js';
import type { HostedServer } from './hosted-server.js';

/** @param follow is given the member long before it is ready. */
export async function hostMember(options: JoinOptions, follow: (member: EnsembleMember) => void): Promise<HostedServer> {
  // Any program may come through a client port.
  const servesCoordinators = !(options.server?.client || options.server?.secureClient || options.server?.webSocket);
  const { client, member } = await joinWatched({ ...options, servesCoordinators, handleSigterm: false }, follow);
  void client.close().catch(() => {});
  return {
    ended: member.ended,
    accept: (link) => member.accept(link),
    retire: () => member.retire(),
    close: () => member.close(),
  };
}
