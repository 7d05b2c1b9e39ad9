/** The single server of `file:`. */
import { hostFile, type Logger } from '@quorate/node/internal';
import type { Hosted } from './hosted.js';

export async function hostServer(directory: string, log: Logger, signal: AbortSignal, minFencingToken?: number): Promise<Hosted> {
  let hasPlainUsers = false;
  const server = await hostFile(directory, log, signal, { minFencingToken, hasPlainUsers: () => hasPlainUsers });
  return {
    ended: server.ended,
    accept: (link) => server.accept(link),
    admitPlainUser() {
      // This server is the leader, and sees the change before the client's first request.
      hasPlainUsers = true;
      return true;
    },
    async retire() {},
    close: () => server.close(),
  };
}
