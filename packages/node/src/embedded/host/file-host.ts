/** The server of `file:` as its host runs it: with the reaper between it and its clients. */
import { floorEpoch, type Server } from '@quorate/server/internal';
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
  let foundEpoch = 0;
  let hasPlainUsers = false;
  const server = await startFileServer(directory, log, signal, {
    ...options,
    hasPlainUsers: () => hasPlainUsers,
    watch(it) {
      core = it;
      // The status has the epoch 0 until the store is read, and then that of the store.
      foundEpoch ||= it.status.epoch;
    },
  });
  try {
    const afterEpoch = Math.max(foundEpoch, floorEpoch(options.minFencingToken ?? 0, Date.now()));
    const reaper = new SessionReaper(core, afterEpoch, directory, log);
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
