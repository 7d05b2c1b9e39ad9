/** An ensemble inside the instances of a service (docs/operating/in-your-service.md). */

import { type Client, throwIfAborted } from '@quorate/client/internal';
import { TLS_NAMES } from '@quorate/connect/internal';
import { refuseUnknown } from '@quorate/protocol/internal';
import { closeToOthers, loggerOf, refuseUnknownWithin } from '@quorate/system/internal';
import { EnsembleMember } from './ensemble-member.js';
import { InstanceFiles } from './instance-files.js';
import { type JoinOptions, type JoinSettings, settingsOf } from './join-options.js';

export interface JoinedEnsemble extends AsyncDisposable {
  /** A client of the local server. `member.close` closes it. */
  readonly client: Client;
  readonly member: EnsembleMember;
}

/**
 * Makes this process a member of its service's ensemble, and founds the ensemble if all instances
 * are new. Resolves once the member is ready, as `member.ready` does. Until then it waits without a
 * time limit, and logs the reason.
 *
 * @throws TypeError if an option is invalid, or `dataDir` holds other data.
 * @throws ListenError if the port cannot be opened, or DiskError if the directory cannot be used.
 * @throws the reason of `signal`.
 *
 * @example
 * const { client, member } = await joinEnsemble({
 *   name: 'shop',
 *   dataDir: '/var/lib/shop',
 *   members: 'shop-peers',
 *   autocreate: process.env.FIRST_DEPLOYMENT === 'true',
 *   listen: `${process.env.POD_IP}:2888`,
 *   secret: process.env.ENSEMBLE_SECRET,
 * });
 */
export function joinEnsemble(options: JoinOptions): Promise<JoinedEnsemble> {
  return joinWatched(options, () => {});
}

/** Joins like `joinEnsemble`, and shows the member to `watch` before it is ready. */
export async function joinWatched(options: JoinOptions, watch: (member: EnsembleMember) => void): Promise<JoinedEnsemble> {
  const settings = settingsOf(options);
  refuseUnknown('joinEnsemble', { tls: options.tls }, { tls: TLS_NAMES });
  refuseUnknownWithin('server of joinEnsemble', options.server ?? {});
  const { signal } = settings;
  throwIfAborted(signal);
  const member = await startMember(settings);
  try {
    watch(member);
    await member.ready({ signal });
    const client = await member.connect({ signal, connectTimeoutMs: Number.POSITIVE_INFINITY });
    return { client, member, [Symbol.asyncDispose]: () => member.close() };
  } catch (error) {
    await member.close();
    throw error;
  }
}

async function startMember(settings: JoinSettings): Promise<EnsembleMember> {
  const files = await InstanceFiles.open(settings);
  try {
    // The server may start much later, and knows only its own store.
    for (const directory of [settings.dataDir, files.storeDir]) closeToOthers(directory, loggerOf(settings));
    return await EnsembleMember.start(settings, files);
  } catch (error) {
    await files.close();
    throw error;
  }
}
