/** The server of `file:` as its host runs it: with the reaper between it and its clients. */
import type { Server } from '@quorate/server';
import type { Logger } from '@quorate/system/internal';
import { readHistory } from '../directory/history-file.js';
import { type FileServerOptions, startFileServer } from './file-server.js';
import { type HostedServer, screening } from './hosted-server.js';
import { SessionReaper } from './session-reaper.js';

/**
 * Starts the server, and ends the sessions of dead processes before anybody can connect. The caller
 * must hold the host's lock.
 *
 * @throws any error of `startFileServer`, or of the file system.
 */
export async function hostFile(
  directory: string,
  log: Logger,
  signal: AbortSignal,
  options: Pick<FileServerOptions, 'minFencingToken' | 'memoryBytes'> = {},
): Promise<HostedServer> {
  let core!: Server;
  const server = await startFileServer(directory, log, signal, {
    ...options,
    watch: (it) => (core = it),
  });
  try {
    const reaper = new SessionReaper(core, directory, log);
    await reaper.answered();
    return {
      ...screening(core, ({ sessionId }) => {
        followHistory(core, directory, log);
        return reaper.admit(sessionId);
      }),
      ended: server.ended,
      close() {
        reaper[Symbol.dispose]();
        return server.close();
      },
    };
  } catch (error) {
    await server.close();
    throw error;
  }
}

/** Applies the options that a process may have saved before it has connected. */
function followHistory(core: Server, directory: string, log: Logger): void {
  try {
    core.setHistory(readHistory(directory));
  } catch (err) {
    log.error({ directory, err }, `the server keeps its options for readers of changes: ${(err as Error).message}`);
  }
}
