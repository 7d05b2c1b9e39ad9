/** The member of `{ join }`. */
import { type JoinOptions, joinEnsemble, type Logger } from '@quorate/node';
import type { Hosted } from './hosted.js';

export async function hostMember(options: JoinOptions, log: Logger, signal: AbortSignal): Promise<Hosted> {
  const { client, member } = await joinEnsemble({ ...options, log, signal, handleSigterm: false });
  void client.close().catch(() => {});
  return {
    get problem() {
      return member.isReady ? undefined : `the member at ${options.listen} is not ready: it has no leader, or is joining or stopping`;
    },
    ended: member.ended,
    accept(link) {
      if (member.server !== undefined) return member.server.accept(link);
      queueMicrotask(() => link.close());
      return { receive() {}, heard() {}, closed() {} };
    },
    retire: () => member.retire(),
    close: () => member.close(),
  };
}
