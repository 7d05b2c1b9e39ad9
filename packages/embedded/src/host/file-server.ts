/** Starts the single server of `file:`, for a service or for a command. */
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { realClock } from '@quorate/ports';
import { type ChosenOptions, MemoryNetwork } from '@quorate/server/internal';
import {
  checkedServerConfig,
  checkImported,
  DiskCalls,
  type EarlyParts,
  ignoreInGit,
  type Logger,
  loggerOf,
  makeDirectory,
  readStore,
  type ServerConfig,
  ServerLife,
  ServerStore,
  sync,
} from '@quorate/system/internal';
import { interruptedCommand } from '../directory/directory-place.js';
import { damageAdvice, interruptionAdvice } from '../directory/file-advice.js';
import { readHistory } from '../directory/history-file.js';
import { readablePart } from '../directory/readable-part.js';
import { STORE } from '../join/instance-files.js';
import { IDENTITY_FILE } from '../join/stored-identity.js';

/** Sessions expire at a tick, so a short one frees the locks of a frozen process on time. */
const TICK_TIME_MS = 50;
const SESSION_TIMEOUT_MAX_MS = 3_600_000;

export type FileServerOptions = Pick<ChosenOptions, 'minFencingToken'> & Pick<EarlyParts, 'watch' | 'memoryBytes'>;

/**
 * @throws TypeError if the directory is a member's, whose history a write would fork.
 * @throws Error that names the way on if the store is damaged, or a command has left it unfinished.
 */
export async function startFileServer(
  directory: string,
  log: Logger,
  signal: AbortSignal,
  { minFencingToken, watch, memoryBytes }: FileServerOptions = {},
): Promise<ServerLife> {
  if (existsSync(join(directory, IDENTITY_FILE)))
    throw new TypeError(`${directory} belongs to a member of an ensemble: open it with { join }, or choose another directory for file:`);
  const interrupted = interruptedCommand(directory);
  if (interrupted !== undefined) throw new Error(interruptionAdvice(directory, interrupted));
  const dataDir = join(directory, STORE);
  // The data is as private as the socket, even in a directory that other users can enter.
  makeDirectory(dataDir, 0o700);
  ignoreInGit(directory);
  // A command that was killed may have renamed the store without a flush.
  await sync(directory, new DiskCalls({ ownsLoop: true }));
  let hasServed = false;
  const config = checkedServerConfig({
    dataDir: resolve(dataDir),
    minFencingToken,
    ...readHistory(directory),
    autocreate: true,
    client: false,
    tickTimeMs: TICK_TIME_MS,
    maxSessionTimeoutMs: SESSION_TIMEOUT_MAX_MS,
    // The error of a start advises options of a separate server. The caller gets a better one.
    logger: {
      info: log.info.bind(log),
      warn: log.warn.bind(log),
      error: (fields: object, message: string) => hasServed && log.error(fields, message),
    },
  });
  await checkImported(dataDir);
  // Any start may be that of an old copy of the directory.
  const server = await begun(config, {
    tokens: { beginsAtClock: true, hasPlainUsers: () => false },
    hasVolatileTxns: true,
    memoryBytes,
    watch,
  });
  try {
    await server.ready({ signal });
  } catch (error) {
    await server.close();
    throw (signal.aborted ? undefined : await damageOf(directory, dataDir)) ?? error;
  }
  hasServed = true;
  return server;
}

async function begun(config: ServerConfig, parts: EarlyParts): Promise<ServerLife> {
  const store = new ServerStore(config, { log: loggerOf(config), clock: realClock, ownsLoop: true });
  let server: ServerLife | undefined;
  try {
    server = new ServerLife(config, new MemoryNetwork({ clock: realClock }).transport(1), { ...parts, store });
    await server.begin();
    return server;
  } catch (error) {
    await server?.close();
    await store.abandon();
    throw error;
  }
}

/** Returns the error for a damaged store; undefined if a start has failed for another reason. */
async function damageOf(directory: string, dataDir: string): Promise<Error | undefined> {
  const fault = await readStore(dataDir).then(
    (reading) => readablePart(reading).fault,
    () => undefined,
  );
  return fault === undefined ? undefined : new Error(`${dataDir} is damaged, ${fault}. ${damageAdvice(directory)}`);
}
