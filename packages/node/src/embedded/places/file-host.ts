/** The server of `file:` as its host runs it: with the reaper between it and its clients. */
import type { Server } from '@quorate/server';
import type { Logger } from '../../logging/logger.js';
import type { Acceptor } from '../../server/clients/listen.js';
import { type FileTokens, startFileServer } from './file-server.js';
import { SessionReaper } from './session-reaper.js';

export interface FileHost extends Acceptor, AsyncDisposable {
  /** Resolves when the server has stopped, with the error if it has failed. */
  readonly ended: Promise<Error | undefined>;
  close(): Promise<void>;
}

/**
 * Starts the server, and ends the sessions of dead processes before anybody can connect. The caller
 * must hold the host's lock.
 *
 * @throws any error of `startFileServer`, or of the file system.
 */
export async function hostFile(directory: string, log: Logger, signal: AbortSignal, tokens: FileTokens = {}): Promise<FileHost> {
  let core!: Server;
  const server = await startFileServer(directory, log, signal, { ...tokens, watch: (it) => (core = it) });
  try {
    const reaper = new SessionReaper(core, directory, log);
    await reaper.answered();
    const close = (): Promise<void> => {
      reaper[Symbol.dispose]();
      return server.close();
    };
    return { ended: server.ended, accept: (link) => reaper.accept(link), close, [Symbol.asyncDispose]: close };
  } catch (error) {
    await server.close();
    throw error;
  }
}
