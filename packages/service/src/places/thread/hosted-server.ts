/** The single server of `file:`. */
import { type Logger, startFileServer } from '@quorate/node/internal';
import type { Hosted } from './hosted.js';

export async function hostServer(directory: string, log: Logger, signal: AbortSignal): Promise<Hosted> {
  const server = await startFileServer(directory, log, signal);
  return { ended: server.ended, accept: (link) => server.accept(link), async retire() {}, close: () => server.close() };
}
