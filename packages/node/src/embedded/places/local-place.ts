/** `file:` and `join`: a server that the processes of one machine share. */
import { resolve } from 'node:path';
import { isMainThread } from 'node:worker_threads';
import { Client, type ClientLogger, CONNECT_TIMEOUT_MS, isFinal } from '@quorate/client/internal';
import { ZooKeeperError } from '@quorate/protocol';
import { safeLogger } from '../../logging/safe-logger.js';
import { Volume } from '../../store/volume.js';
import { showLifeSign } from '../host/liveness-socket.js';
import { localConnector } from '../host/local-connector.js';
import type { JoinOptions } from '../join/join-options.js';
import { onSignals } from '../join/signals.js';
import { type ExitOptions, leaveOnExit } from '../threads/exit-listener.js';
import { newStage } from '../threads/exit-stage.js';
import type { SplitJoin } from '../threads/portable-join.js';
import { ServerThread } from '../threads/server-thread.js';
import { diskWatch } from './disk-watch.js';
import type { Place, SessionOptions } from './place.js';

/** No network can delay a ping, so the timeout only has to outlast pauses of the service. */
const FILE_SESSION_TIMEOUT_MS = 5_000;

/** The time between two looks for renewed certificates. */
const RENEWAL_CHECK_MS = 1_000;

/** The longest wait for the end of the sessions if a signal ends the process. */
const GOODBYE_MS = 2_000;

interface OpenOptions {
  readonly logger?: ClientLogger | undefined;
  readonly signal?: AbortSignal | undefined;
  readonly closeUser?: (() => Promise<void>) | undefined;
  readonly exit?: ExitOptions | undefined;
  readonly minFencingToken?: number | undefined;
}

export function openFile(directory: string, { signal, ...rest }: OpenOptions): Promise<Place> {
  return new MachinePlace(directory, rest, undefined).open([signal]);
}

export async function openJoin(options: JoinOptions, { logger, signal, closeUser, ...rest }: OpenOptions): Promise<Place> {
  const split = await (await import('../threads/portable-join.js')).splitJoin(options);
  const place = new MachinePlace(resolve(options.dataDir), { ...rest, logger: options.log ?? logger }, { ...split, options });
  if (options.handleSigterm !== false) place.handleSignals(closeUser);
  return place.open([signal, options.signal]);
}

class MachinePlace implements Place {
  readonly hasTokenSpans = true;
  readonly #directory: string;
  readonly #join: JoinOptions | undefined;
  readonly #thread: ServerThread;
  readonly #suspect: () => string | undefined;
  readonly #clients = new Set<Client>();
  readonly #cleanUps: (() => void)[] = [];
  readonly #ignoreExit: (() => void) | undefined;
  #isClosing = false;

  constructor(
    directory: string,
    { logger, exit, minFencingToken }: OpenOptions,
    join: (SplitJoin & { readonly options: JoinOptions }) | undefined,
  ) {
    const [stage, log] = [newStage(), safeLogger(logger)];
    this.#directory = directory;
    this.#join = join?.options;
    this.#suspect = diskWatch(directory, new Volume(directory));
    this.#thread = new ServerThread({
      directory,
      join: join && { ...join.portable, options: { ...join.portable.options, dataDir: directory } },
      minFencingToken,
      stage,
      log,
      resolve: async () => (await this.#join?.resolve?.(String(this.#join.members))) ?? [],
    });
    // Only on Linux does the host notice the end of a worker thread whose process lives on.
    if (!isMainThread && process.platform !== 'linux') this.#thread.keep();
    for (const [index, current] of join?.renewals.entries() ?? []) this.#forwardRenewals(index, current);
    const sessions = () => [...this.#clients].map(({ session }) => session);
    this.#ignoreExit = exit && leaveOnExit({ ...exit, stage, log, sessions, tell: (message) => this.#thread.tell(message.type, message) });
  }

  handleSignals(closeUser: OpenOptions['closeUser']): void {
    const retire = async (): Promise<void> => this.#thread.tell('retire', { type: 'retire' });
    const close = async (): Promise<void> => {
      await closeUser?.();
      await this.close();
    };
    this.#cleanUps.push(onSignals({ retire, close, abandon: this.#ignoreExit }));
  }

  async open(signals: readonly (AbortSignal | undefined)[]): Promise<Place> {
    const abort = (): void => void this.close();
    for (const signal of signals) signal?.addEventListener('abort', abort);
    if (signals.some((signal) => signal?.aborted)) abort();
    try {
      await this.#thread.opened;
      return this;
    } catch (error) {
      await this.close();
      throw signals.find((signal) => signal?.aborted)?.reason ?? error;
    } finally {
      for (const signal of signals) signal?.removeEventListener('abort', abort);
    }
  }

  get problem(): string | undefined {
    return this.#thread.problem;
  }

  get suspicion(): string | undefined {
    return this.#suspect();
  }

  async connect({ sessionTimeoutMs, logger, signal }: SessionOptions): Promise<Client> {
    const defaults = this.#join === undefined ? { sessionTimeoutMs: FILE_SESSION_TIMEOUT_MS } : this.#join.client;
    const client = await Client.connect({
      connectTimeoutMs: CONNECT_TIMEOUT_MS,
      ...defaults,
      sessionTimeoutMs: sessionTimeoutMs ?? defaults?.sessionTimeoutMs,
      logger: this.#join?.client?.logger ?? logger,
      connector: localConnector(this.#directory, () => this.#thread.outlook),
      signal,
    });
    if (this.#join === undefined) await this.#showLife(client, logger);
    // After a signal, the process would exit with this session open, and with all that it holds.
    if (this.#isClosing) {
      await client.close({ signal: AbortSignal.timeout(GOODBYE_MS) }).catch(() => {});
      throw new ZooKeeperError('CONNECTION_LOSS', 'this instance is stopping');
    }
    this.#clients.add(client);
    client.onState((state) => {
      if (isFinal(state)) this.#clients.delete(client);
    });
    return client;
  }

  async close(): Promise<void> {
    this.#isClosing = true;
    if (this.#clients.size > 0) {
      const signal = AbortSignal.timeout(GOODBYE_MS);
      await Promise.allSettled([...this.#clients].map((client) => client.close({ signal })));
    }
    await this.#thread.close();
    this.#ignoreExit?.();
    for (const cleanUp of this.#cleanUps.splice(0)) cleanUp();
  }

  /** Lets the host end a session as soon as this thread is gone. */
  async #showLife(client: Client, logger: ClientLogger | undefined): Promise<void> {
    try {
      const withdraw = await showLifeSign(this.#directory, client.sessionId);
      if (isFinal(client.state)) withdraw();
      else client.onState((state) => isFinal(state) && withdraw());
    } catch (err) {
      const message = `if this process dies, its holds stay until its session expires: ${(err as Error).message}`;
      logger?.warn({ err, directory: this.#directory }, message);
      this.#thread.keep();
    }
  }

  #forwardRenewals(index: number, current: SplitJoin['renewals'][number]): void {
    let sent: unknown;
    const forward = (): void => {
      try {
        const identity = current();
        if (identity !== sent) this.#thread.tell(`tls ${index}`, { type: 'renewed', index, identity });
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
