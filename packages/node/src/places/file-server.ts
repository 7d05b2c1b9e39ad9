/** Starts the single server of `file:`, for a service or for a command. */
import { existsSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import type { Logger } from '../monitoring/server-log.js';
import type { RunningServer } from '../running-server.js';
import { startServer } from '../start-server.js';

/** Sessions expire at a tick, so a short one frees the locks of a dead process on time. */
const TICK_TIME_MS = 50;
const SESSION_TIMEOUT_MAX_MS = 3_600_000;

/** @throws TypeError if the directory is a member's, whose history a write would fork. */
export async function startFileServer(directory: string, log: Logger, signal: AbortSignal): Promise<RunningServer> {
  if (existsSync(join(directory, 'instance.json')))
    throw new TypeError(`${directory} belongs to a member of an ensemble: open it with { join }, or choose another directory for file:`);
  const dataDir = join(directory, 'store');
  // The data is as private as the socket, even in a directory that other users can enter.
  mkdirSync(dataDir, { recursive: true, mode: 0o700 });
  const server = await startServer({
    dataDir,
    autocreate: true,
    client: false,
    tickTimeMs: TICK_TIME_MS,
    maxSessionTimeoutMs: SESSION_TIMEOUT_MAX_MS,
    // This thread has nothing else to do, whereas the service may keep the thread pool busy.
    blockingFlush: true,
    log,
  });
  try {
    await server.ready({ signal });
  } catch (error) {
    await server.close();
    throw error;
  }
  return server;
}
