/** Starts one server in this process (ZooKeeper: `ZooKeeperServerMain`, `QuorumPeerMain`). */
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { defaultRealm, type VerifiableMechanism } from '@quorate/connect/internal';
import { isDiskError, realClock } from '@quorate/ports/internal';
import type { Transport } from '@quorate/server/internal';
import { checkImported } from '../apache/unimported-data.js';
import { loggerOf } from '../logging/logger.js';
import { refuseUnknownWithin } from './config/inner-options.js';
import { checkedServerConfig, isStandalone, type OwnTransportConfig, type ServerConfig } from './config/server-config.js';
import { RunningServer } from './running-server.js';
import { ServerJoin } from './server-join.js';
import { ownLibraries, type ServerLibraries } from './server-libraries.js';
import type { EarlyParts } from './server-life.js';
import { type MediumConfig, ServerMedium } from './server-medium.js';
import { transportOf } from './server-transport.js';
import { ServerStore, type StoreParts } from './store/server-store.js';

/**
 * Starts a server and resolves when its ports are open. It may still be waiting for its peers then;
 * use `ready` to wait until it serves. It logs nothing by default. A `close` does not end the wait
 * of `ready`, so pass that a `signal` if you may close the server first. If `logger` throws, the
 * line is dropped with a warning, and the server goes on.
 *
 * @throws TypeError if an option is invalid, or the directory has Apache ZooKeeper data that was
 * not imported.
 * @throws Error if `dataDir` is missing, and `createDataDir` is false.
 * @throws Error if the mechanism in `sasl` lacks its library or its key.
 * @throws DiskError LOCKED if the directory is in use, and the server has `medium`, `transport` or
 * no port for clients or peers. Such a server first reads its directory.
 * @throws ListenError if a port cannot be opened.
 * @throws Error if the ensemble in `join` does not answer, or another member has this sid.
 *
 * @example
 * const server = await startServer({ memory: true, client: { port: 0 } });
 * await server.ready();
 * console.log(`zkCli.sh -server ${server.clientAddress}`);
 */
export async function startServer(given: ServerConfig | OwnTransportConfig | MediumConfig): Promise<RunningServer> {
  const medium = (given as Partial<MediumConfig>).medium !== undefined ? new ServerMedium(given as MediumConfig) : undefined;
  const config = medium?.config ?? (given as ServerConfig);
  const server = await startWatchedServer(config, {});
  // A TCP port refuses a second process. On another network, it would take the first one's address.
  if (medium === undefined && (config.dataDir === undefined || !needsOwnNetwork(config as ServerConfig))) return server;
  const failure = await server.storeOpened;
  if (failure === undefined) medium?.serve(server);
  else if (medium !== undefined || (isDiskError(failure) && failure.code === 'LOCKED')) {
    await server.close();
    throw failure;
  }
  return server;
}

function needsOwnNetwork(config: ServerConfig): boolean {
  const { transport, client, secureClient, webSocket } = config;
  return transport !== undefined || (client === false && (secureClient ?? webSocket) === undefined && isStandalone(config));
}

/** Starts a server like `startServer`, and shows its core to `watcher`. */
export async function startWatchedServer(
  given: ServerConfig | OwnTransportConfig,
  watcher: Pick<EarlyParts, 'watch' | 'surroundings' | 'adviceIfLost' | 'tokens' | 'memoryBytes'> & Pick<StoreParts, 'lostWritesDir'>,
  libraries: ServerLibraries = ownLibraries,
): Promise<RunningServer> {
  const checked = checkedServerConfig(given);
  // The program may change its working directory later.
  const config = await withLogins(checked.dataDir === undefined ? checked : { ...checked, dataDir: resolve(checked.dataDir) });
  refuseUnknownWithin('startServer', config);
  if (config.createDataDir === false && config.dataDir !== undefined && !existsSync(config.dataDir))
    throw new Error(`there is no directory ${config.dataDir}, and createDataDir (datadir.autocreate) is false: mount it, or make it`);
  if (config.dataDir !== undefined) await checkImported(config.dataDir);
  // Optional parts are loaded on demand, because loading takes most of a server's start.
  const timings =
    config.metrics && new (await import('./monitoring/server-timings.js')).ServerTimings(realClock, await libraries.exporter());
  const join = config.join === undefined ? undefined : new ServerJoin(config);
  const log = loggerOf(config);
  const store = new ServerStore(config, { log, clock: realClock, meter: timings, lostWritesDir: watcher.lostWritesDir });
  let transport: Transport | undefined;
  let running: RunningServer | undefined;
  try {
    const resolved = join === undefined ? config : await join.resolve(await store.read());
    transport = await transportOf(resolved, log);
    running = new RunningServer(resolved, transport, { timings, store, ...watcher });
    await running.open(join, libraries);
    return running;
  } catch (error) {
    await running?.close();
    // The transport has already bound its ports, and a server that never started does not stop it.
    transport?.stop();
    await store.abandon();
    throw error;
  }
}

/**
 * Returns the options with Kerberos's default realm.
 *
 * @throws Error if the mechanism lacks its library, keytab or key. Every login would fail.
 * @throws TypeError if no client could meet `enforceAuth`.
 */
async function withLogins(config: ServerConfig): Promise<ServerConfig> {
  const { sasl, enforceAuth } = config;
  if (sasl?.mechanism === undefined) {
    if (enforceAuth?.every((scheme) => scheme === 'sasl')) throw new TypeError('enforceAuth demands sasl, which needs sasl.mechanism');
    return config;
  }
  await (sasl.mechanism as Partial<VerifiableMechanism>).verify?.();
  if (sasl.mechanism.name !== 'GSSAPI' || sasl.defaultRealm !== undefined) return config;
  return { ...config, sasl: { ...sasl, defaultRealm: await defaultRealm() } };
}
