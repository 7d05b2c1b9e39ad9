/** The member of `{ join }`. */
import { type EnsembleMember, type JoinOptions, joinWatched, type Logger } from '@quorate/node/internal';
import type { Hosted } from './hosted.js';

/** @param watch receives the member as soon as it has started. */
export async function hostMember(
  options: JoinOptions,
  log: Logger,
  signal: AbortSignal,
  watch: (member: EnsembleMember) => void,
): Promise<Hosted> {
  // Any program may come through a client port.
  const servesCoordinators = !(options.server?.client || options.server?.secureClient || options.server?.webSocket);
  const { client, member } = await joinWatched({ ...options, servesCoordinators, log, signal, handleSigterm: false }, watch);
  void client.close().catch(() => {});
  return {
    ended: member.ended,
    accept(link) {
      if (member.server !== undefined) return member.server.accept(link);
      queueMicrotask(() => link.close());
      return { receive() {}, heard() {}, closed() {} };
    },
    admitPlainUser: () => member.admitPlainUser(),
    retire: () => member.retire(),
    close: () => member.close(),
  };
}
