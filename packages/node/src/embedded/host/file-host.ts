/** The server of `file:` as its host runs it: with the reaper between it and its clients. */
import type { Server } from '@quorate/server';
import type { Logger } from '../../logging/logger.js';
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
  let hasPlainUsers = false;
  const server = await startFileServer(directory, log, signal, {
    ...options,
    hasPlainUsers: () => hasPlainUsers,
    watch: (it) => (core = it),
  });
  try {
    const reaper = new SessionReaper(core, directory, log);
    await reaper.answered();
    return {
      ...screening(core, ({ sessionId }) => reaper.admit(sessionId)),
      ended: server.ended,
      admitPlainUser() {
        // This server is the leader, and sees the change before the client's first request.
        hasPlainUsers = true;
        return true;
      },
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
