/** `file:` and `join`: a server that the processes of one computer share. */

import { resolve } from 'node:path';
import { isMainThread } from 'node:worker_threads';
import {
  Client,
  type ClientLogger,
  CONNECT_TIMEOUT_MS,
  type Connector,
  closeWithin,
  onEnd,
  unlessAborted,
  withSignals,
} from '@quorate/client/internal';
import { logTo, memoryLimits } from '@quorate/ports/internal';
import { isZooKeeperError, ZooKeeperError } from '@quorate/protocol';
import type { HistoryOptions } from '@quorate/server/internal';
import { safeLogger, system, Volume } from '@quorate/system/internal';
import { saveHistory } from '../directory/history-file.js';
import { openLivenessSocket } from '../host/liveness-socket.js';
import { localConnector } from '../host/local-connector.js';
import type { JoinOptions } from '../join/join-options.js';
import { onSignals } from '../join/signals.js';
import { EXIT_TIMEOUT_MS, leaveOnExit } from '../threads/exit-listener.js';
import { newStage } from '../threads/exit-stage.js';
import type { SplitJoin } from '../threads/portable-join.js';
import { ServerThread, STOPPING } from '../threads/server-thread.js';
import { diskWatch } from './disk-watch.js';
import type { Place, PlaceOptions, SessionOptions } from './place.js';

/**
 * The host notices a death by its socket, so this time matters mostly for a process that stands
 * still. It is long, so that a task which computes for seconds keeps its lease.
 */
const FILE_SESSION_TIMEOUT_MS = 30_000;

/**
 * A client that closes has no lease to keep, so by default it gives a silent host up sooner. That
 * is after two thirds of this time, or 3.3 s.
 */
const FILE_CLOSING_TIMEOUT_MS = 5_000;

/** The time between two looks for renewed certificates. */
const RENEWAL_CHECK_MS = 1_000;

/** The longest wait for the end of the sessions if a signal ends the process. */
const SESSION_CLOSE_MS_MAX = 2_000;

export async function openFile(directory: string, options: PlaceOptions, history?: HistoryOptions): Promise<Place> {
  const place = await new LocalPlace(directory, options, undefined).open([options.signal]);
  try {
    // Only now is it known that the directory may be used for `file:`.
    if (history !== undefined) await saveHistory(directory, history, safeLogger(options.logger));
    return place;
  } catch (error) {
    await place.close();
    throw error;
  }
}

export async function openJoin(join: JoinOptions, options: PlaceOptions): Promise<Place> {
  const split = await (await import('../threads/portable-join.js')).splitJoin(join);
  const logger = safeLogger(join.logger ?? options.logger);
  const place = new LocalPlace(resolve(join.dataDir), { ...options, logger }, { ...split, options: join });
  if (join.handleSigterm !== false) place.handleSignals(options.closeUser);
  return place.open([options.signal, join.signal]);
}

class LocalPlace implements Place {
  readonly hasTokenSpans = true;
  readonly connector: Connector;
  readonly #directory: string;
  readonly #join: JoinOptions | undefined;
  readonly #thread: ServerThread;
  readonly #suspect: () => string | undefined;
  readonly #clients = new Set<Client>();
  readonly #cleanUps: (() => void)[] = [];
  readonly #ignoreExit: (() => void) | undefined;
  readonly #awaitUser: PlaceOptions['awaitUser'];
  readonly #closed = new AbortController();
  #hasTriedToConnect = false;
  #isClosing = false;

  constructor(
    directory: string,
    { logger, exitTimeoutMs: timeoutMs = EXIT_TIMEOUT_MS, abortUser, awaitUser, minFencingToken, memoryBytes }: PlaceOptions,
    join: (SplitJoin & { readonly options: JoinOptions }) | undefined,
  ) {
    const [stage, log] = [newStage(), safeLogger(logger)];
    this.connector = localConnector(directory, () => this.#thread.outlook);
    this.#directory = directory;
    this.#awaitUser = awaitUser;
    this.#join = join?.options;
    this.#suspect = diskWatch(directory, new Volume(directory));
    this.#thread = new ServerThread({
      directory,
      join: join && { ...join.portable, options: { ...join.portable.options, dataDir: directory } },
      minFencingToken,
      memoryBytes: memoryBytes ?? memoryLimits().containerBytes,
      stage,
      log,
      resolve: async () => (await this.#join?.resolve?.(String(this.#join.members))) ?? [],
    });
    // On macOS, the host cannot tell the end of a worker thread whose process lives on.
    if (!isMainThread && system().refusesWhenBusy) this.#thread.keep();
    for (const [index, current] of join?.renewals.entries() ?? []) this.#forwardRenewals(index, current);
    const sessions = () => [...this.#clients].map(({ session }) => session);
    this.#ignoreExit = timeoutMs === 0 ? undefined : leaveOnExit({ timeoutMs, abortUser, stage, log, sessions, thread: this.#thread });
  }

  handleSignals(closeUser: PlaceOptions['closeUser']): void {
    const retire = async (): Promise<void> => this.#thread.tell({ type: 'retire' });
    const close = async (): Promise<void> => {
      await closeUser?.();
      await this.close();
    };
    this.#cleanUps.push(onSignals({ retire, close, abandon: this.#ignoreExit }));
  }

  async open(signals: readonly (AbortSignal | undefined)[]): Promise<Place> {
    try {
      await withSignals(signals, (signal) => unlessAborted(this.#thread.serving(), { signal }));
      return this;
    } catch (error) {
      await this.close();
      throw error;
    }
  }

  get problem(): string | undefined {
    return this.#thread.problem;
  }

  get suspicion(): string | undefined {
    return this.#suspect();
  }

  async connect(options: SessionOptions): Promise<Client> {
    const hasFileDefault = this.#join === undefined && options.sessionTimeoutMs === undefined;
    const defaults = hasFileDefault ? { sessionTimeoutMs: FILE_SESSION_TIMEOUT_MS } : this.#join?.client;
    const logger = this.#join?.client?.logger ?? options.logger;
    // The time that a caller has chosen is a limit. Otherwise a server may be as slow as its disk.
    const hasLimit = 'connectTimeoutMs' in { ...defaults, ...options };
    const onSlowServer = hasLimit ? undefined : () => this.#reportSlowServer(safeLogger(logger));
    const chosen = {
      ...defaults,
      ...options,
      sessionTimeoutMs: options.sessionTimeoutMs ?? defaults?.sessionTimeoutMs,
      logger,
      connector: { ...this.connector, closingTimeoutMs: hasFileDefault ? FILE_CLOSING_TIMEOUT_MS : undefined, onSlowServer },
    };
    const attempt = (): Promise<Client> => Client.connect({ connectTimeoutMs: CONNECT_TIMEOUT_MS, ...chosen });
    const endsOpening = !this.#hasTriedToConnect && !hasLimit;
    this.#hasTriedToConnect = true;
    const client = await (endsOpening ? this.#acrossTakeovers(attempt, options.signal) : attempt());
    if (this.#join === undefined) await this.#showLiveness(client, client.logger);
    // After a signal, the process would exit with this session open, and with all that it holds.
    if (this.#isClosing) {
      await closeWithin(client, SESSION_CLOSE_MS_MAX);
      throw new ZooKeeperError('CONNECTION_LOSS', STOPPING);
    }
    this.#clients.add(client);
    onEnd(client, () => this.#clients.delete(client));
    return client;
  }

  async close(): Promise<void> {
    this.#isClosing = true;
    if (this.#clients.size > 0) await Promise.all([...this.#clients].map((client) => closeWithin(client, SESSION_CLOSE_MS_MAX)));
    this.#closed.abort();
    await this.#thread.close();
    this.#ignoreExit?.();
    for (const cleanUp of this.#cleanUps.splice(0)) cleanUp();
  }

  /** The host that `open` has found may end at once, as in a rolling restart. */
  async #acrossTakeovers(attempt: () => Promise<Client>, signal: AbortSignal | undefined): Promise<Client> {
    for (;;) {
      await unlessAborted(this.#thread.serving(), { signal });
      const { outages } = this.#thread;
      try {
        return await attempt();
      } catch (error) {
        if (!isZooKeeperError(error, 'CONNECTION_LOSS') || this.#thread.outages === outages) throw error;
      }
    }
  }

  #reportSlowServer(log: ClientLogger): void {
    const cause = this.problem ?? this.suspicion ?? 'it must write to its disk first. Check that disk, and the load of this computer';
    log.warn({ directory: this.#directory }, `this process waits for a session of the server: ${cause}`);
  }

  /** Lets the host end a session as soon as this thread is gone. */
  async #showLiveness(client: Client, logger: ClientLogger | undefined): Promise<void> {
    try {
      const socket = await openLivenessSocket(this.#directory, client.sessionId);
      onEnd(client, () => {
        // While no host answers, a client can neither close its session nor tell that it gives up.
        // A dead socket tells that, so it must wait for what runs under the session's locks.
        const ended = client.state === 'EXPIRED' ? this.#awaitUser?.() : undefined;
        if (ended === undefined) return socket.close({ keepsFile: client.isCloseUnanswered });
        void unlessAborted(ended, { signal: this.#closed.signal }).then(
          () => socket.close({ keepsFile: true }),
          () => socket.close(),
        );
      });
    } catch (err) {
      const message = `if this process dies, its holds stay until its session expires: ${(err as Error).message}`;
      logTo(logger, 'warn', { err, directory: this.#directory }, message);
      this.#thread.keep();
    }
  }

  #forwardRenewals(index: number, current: SplitJoin['renewals'][number]): void {
    let sent: unknown;
    const forward = (): void => {
      try {
        const identity = current();
        if (identity !== sent) this.#thread.tell({ type: 'renewed', index, identity });
        sent = identity;
      } catch (error) {
        process.emitWarning(`Quorate: a renewed certificate cannot be used: ${(error as Error).message}`);
      }
    };
    const timer = setInterval(forward, RENEWAL_CHECK_MS).unref();
    this.#cleanUps.push(() => clearInterval(timer));
    forward();
  }
}
