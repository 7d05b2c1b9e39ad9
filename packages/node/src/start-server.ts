/**
 * Runs one server in this process, with its store and its ports (ZooKeeper: `ZooKeeperServerMain`,
 * `QuorumPeerMain`).
 */
import { type Clock, realClock, realRandom, type Timer } from '@quorate/ports';
import { ErrorCode, formatConfig, formatZxid, InvariantError, membersOf, type Zxid } from '@quorate/protocol/internal';
import {
  type ClientLink,
  type ClientPort,
  type Config,
  chosenOptions,
  type FoundingOptions,
  Server,
  type ServerOptions,
  type Sid,
  type Transport,
  VotersAbandonedError,
} from '@quorate/server/internal';
import { checkImported } from './apache/unimported-data.js';
import { GOODBYE_MS, HAND_OVER_TICKS_MAX } from './clients/limits.js';
import type { Listener } from './clients/listen.js';
import { listenWebSocket } from './clients/listen-websocket.js';
import { sumOf } from './clients/listener-counts.js';
import { MovingListener } from './clients/moving-listener.js';
import { checkedServerConfig, isStandalone, type OwnTransportConfig, type ServerConfig } from './config/server-config.js';
import { type AuditEntry, auditSessionEnd, auditWrite } from './monitoring/audit-log.js';
import { answerWord } from './monitoring/four-letter-words.js';
import { channels, type Logger, silent } from './monitoring/server-log.js';
import type { Mode } from './monitoring/server-report.js';
import type { ServerTimings } from './monitoring/server-timings.js';
import { FULL_VERSION } from './monitoring/server-version.js';
import { isReady, modeOf, type ServerView } from './monitoring/server-view.js';
import { WAITING_REPEAT_MS, waitingText } from './monitoring/waiting-text.js';
import { withoutRepeats } from './monitoring/without-repeats.js';
import { ServerJoin } from './server-join.js';
import { ensembleConfigOf, foundingOf, membersZnodeOf, transportOf } from './server-parts.js';
import { type OpenHttpPort, openHttpPort } from './sockets/http-port.js';
import { removeFormerVoters } from './store/former-voters.js';
import { ServerStore } from './store/server-store.js';
import { removeInitializeFile, sizesOf } from './store/store-files.js';

/** The status of a server. */
export interface RunningStatus {
  readonly sid: Sid;
  /** The mode; undefined if the server is not answering clients. */
  readonly mode: Mode | undefined;
  /** The leader that this server knows; undefined if it knows none. */
  readonly leader: Sid | undefined;
  readonly epoch: number;
  /** True if this server accepts requests. */
  readonly serving: boolean;
  /**
   * The reason why this server finds no leader: which servers are unreachable or cannot vote.
   * Absent if it has a leader or has only just started looking.
   */
  readonly waitingFor?: string;
  /** True if a reconfiguration has removed this server; otherwise absent. It still follows. */
  readonly removed?: boolean;
}

const TICK_TIME_MS = 2_000;

/**
 * Starts a server and resolves when its ports are open. It may still be waiting for its peers then;
 * use `ready` to wait until it serves.
 *
 * @throws TypeError if an option is invalid, or the directory has Apache ZooKeeper data that was
 * not imported.
 * @throws ListenError if a port cannot be opened.
 * @throws Error if the ensemble in `join` does not answer, or another member has this sid.
 *
 * @example
 * const server = await startServer({ memory: true, client: { port: 0 } });
 * await server.ready();
 * console.log(`zkCli.sh -server ${server.clientAddress}`);
 */
export function startServer(config: ServerConfig | OwnTransportConfig): Promise<RunningServer> {
  return startWatchedServer(config, undefined);
}

/** Starts a server like `startServer`, and shows its core to `watch`. */
export async function startWatchedServer(given: ServerConfig | OwnTransportConfig, watch: EarlyParts['watch']): Promise<RunningServer> {
  const config = checkedServerConfig(given);
  if (config.dataDir !== undefined) await checkImported(config.dataDir);
  // Optional parts are loaded on demand, because loading takes most of a server's start.
  const timings = config.metrics && new (await import('./monitoring/server-timings.js')).ServerTimings(realClock);
  const join = config.join === undefined ? undefined : new ServerJoin(config);
  const { log = silent } = config;
  const store = new ServerStore(config, { log, clock: realClock, meter: timings });
  let transport: Transport | undefined;
  let running: RunningServer | undefined;
  try {
    const resolved = join === undefined ? config : await join.resolve(await store.read());
    transport = await transportOf(resolved, log);
    running = new RunningServer(resolved, transport, { timings, store, watch });
    await running.open(join);
    return running;
  } catch (error) {
    await running?.close();
    // The transport has already bound its ports, and a server that never started does not stop it.
    transport?.stop();
    store.storage.close();
    await store.released;
    throw error;
  }
}

/** The parts that `startServer` needs before it can create the server. */
interface EarlyParts {
  readonly timings?: ServerTimings | undefined;
  readonly store?: ServerStore;
  /** Called before the server starts, and with each change of its status. */
  readonly watch?: ((server: Server) => void) | undefined;
}

/** A running server. */
export class RunningServer {
  readonly sid: Sid;
  readonly #config: ServerConfig;
  readonly #clock: Clock = realClock;
  readonly #log: Logger;
  /** Undefined if the server has no port for metrics. */
  readonly #timings: ServerTimings | undefined;
  readonly #store: ServerStore;
  readonly #founding: FoundingOptions;
  readonly #server: Server;
  readonly #view: ServerView;
  readonly #waiting = new Set<() => void>();
  #client: MovingListener | undefined;
  #secureClient: MovingListener | undefined;
  #webSocket: Listener | undefined;
  #admin: OpenHttpPort | undefined;
  #metrics: OpenHttpPort | undefined;
  #closed: Promise<void> | undefined;
  #failure: Error | undefined;
  #leadingSinceMs: number | undefined;
  /** The last reported reason for having no leader, and when it was reported. */
  #reported: { readonly text: string | undefined; readonly sinceMs: number } = { text: undefined, sinceMs: 0 };
  /** The version of the last configuration that was logged. */
  #configVersion = 0;
  /** True if a recorded configuration has listed this server since it started. */
  #wasMember = false;
  /** Defined until the `join` option has made this server a member. */
  #joining: AbortController | undefined;
  #waitingTimer: Timer | undefined;
  /**
   * Resolves when the server has stopped: with undefined after `close`, or with the fatal error.
   */
  readonly ended: Promise<Error | undefined>;
  #resolveEnded!: (error: Error | undefined) => void;

  /** Made by `startServer`. */
  constructor(config: ServerConfig, transport: Transport, { timings, store, watch }: EarlyParts = {}) {
    const { sid = 1, log = silent } = config;
    this.sid = sid;
    this.#config = config;
    this.#log = log;
    this.ended = new Promise((resolve) => {
      this.#resolveEnded = resolve;
    });
    this.#timings = timings;
    this.#store = store ?? new ServerStore(config, { log, clock: this.#clock, meter: this.#timings });
    this.#founding = foundingOf(config, realRandom);
    this.#server = new Server(this.#serverOptions(transport, watch));
    watch?.(this.#server);
    this.#timings?.countsOf(this.#server);
    const running = this;
    this.#view = {
      server: this.#server,
      config,
      startedMs: performance.now(),
      ports: {
        get client() {
          return running.#client?.current.port;
        },
        get secureClient() {
          return running.#secureClient?.current.port;
        },
      },
      isReady: () => this.#joining === undefined && isReady(this.#server, sid),
      sizes: () => sizesOf(config),
      lastSnapshot: () => this.#store.lastSnapshot,
      leadingSinceMs: () => this.#leadingSinceMs,
      links: () => sumOf(this.#listeners.map(({ counts }) => counts)),
    };
  }

  /** Opens the ports and starts the server. `startServer` calls it once. */
  async open(join?: ServerJoin): Promise<void> {
    const { client = {}, secureClient, webSocket, log } = this.#config;
    const words = (word: string): string | undefined => answerWord(word, this.#view);
    if (client !== false) this.#client = await MovingListener.open(this.#server, { log, ...client, words });
    if (secureClient !== undefined) this.#secureClient = await MovingListener.open(this.#server, { log, ...secureClient, words });
    if (webSocket !== undefined) this.#webSocket = await listenWebSocket(this.#server, { log, ...webSocket });
    const { admin, metrics } = this.#config;
    if (admin !== undefined) {
      const { answerAdmin } = await import('./monitoring/admin-port.js');
      this.#admin = await openHttpPort(admin, (method, path, headers) => answerAdmin(this.#view, { method, path, headers }));
    }
    if (metrics !== undefined) {
      const { Metrics } = await import('./monitoring/metrics.js');
      const source = new Metrics(this.#view, this.#timings?.registry);
      this.#metrics = await openHttpPort(metrics, (method, path) => source.answer(method, path));
    }
    const { sid, clientAddress, secureClientAddress, webSocketAddress, adminAddress, metricsAddress } = this;
    this.#log.info(
      { sid, version: FULL_VERSION, clientAddress, secureClientAddress, webSocketAddress, adminAddress, metricsAddress },
      'listening',
    );
    this.#audit([{ operation: 'serverStart', result: 'success' }]);
    if (join !== undefined) void this.#join(join);
    this.#server.start();
    this.#watchWaiting();
  }

  get status(): RunningStatus {
    const { leader, epoch, serving } = this.#server.status;
    const { noLeaderReasons } = this.#server;
    const waitingFor = noLeaderReasons && waitingText(noLeaderReasons, this.config.voters.length);
    return {
      sid: this.sid,
      mode: modeOf(this.#view),
      leader,
      epoch,
      serving,
      ...(waitingFor !== undefined && { waitingFor }),
      ...(this.#isRemoved && { removed: true }),
    };
  }

  /** The newest configuration that this server knows to be committed. */
  get config(): Config {
    return this.#server.config;
  }

  /** The servers that could vote in a new configuration. Empty except on the serving leader. */
  get readyServers(): readonly Sid[] {
    return this.#server.readyServers;
  }

  /** The last txn that is applied here. */
  get lastZxid(): Zxid {
    return this.#server.lastZxid;
  }

  /** Accepts a client's connection without a socket, as from `inProcessConnector`. */
  accept(link: ClientLink): ClientPort {
    return this.#server.accept(link);
  }

  /**
   * Proposes a configuration, regardless of ACLs. `onConfig` reports it once it is committed. Like
   * any proposal, it may be lost if the leader fails.
   *
   * @param config the new members, with the `version` of the configuration that they replace.
   * @returns `ErrorCode.OK`, the code that would refuse a reconfig request, or CONNECTION_LOSS if
   * this server does not lead.
   */
  reconfigure(config: Config): number {
    if (this.#config.reconfigEnabled !== true) return ErrorCode.RECONFIG_DISABLED;
    return isStandalone(this.#config) ? ErrorCode.UNIMPLEMENTED : this.#server.reconfigure(config);
  }

  /** Starts to hand the leadership to `to`, or to any voter. Returns false if it cannot. */
  handOver(to?: Sid): boolean {
    return this.#server.handOver(to);
  }

  /** The client port as `host:port`, for a connect string; undefined if there is none. */
  get clientAddress(): string | undefined {
    return this.#client?.current.address;
  }

  get secureClientAddress(): string | undefined {
    return this.#secureClient?.current.address;
  }

  get webSocketAddress(): string | undefined {
    return this.#webSocket?.address;
  }

  get adminAddress(): string | undefined {
    return this.#admin?.address;
  }

  get metricsAddress(): string | undefined {
    return this.#metrics?.address;
  }

  /**
   * Waits until the server accepts requests and, unless it is an observer, can vote. It is then
   * safe to stop the next server. A voter that lost its store serves briefly before it regains its
   * vote. With `join`, it also waits until the server is a member.
   *
   * @throws the signal's reason, or the error that stopped the server.
   */
  async ready(options: { readonly signal?: AbortSignal | undefined } = {}): Promise<void> {
    await this.#waitUntil(() => this.#view.isReady(), options.signal);
  }

  /**
   * Stops the server gracefully and closes its client connections. A leader first hands over to a
   * follower, if it has one.
   */
  close(): Promise<void> {
    this.#closed ??= this.#close();
    return this.#closed;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  async #close(): Promise<void> {
    this.#waitingTimer?.cancel();
    this.#joining?.abort();
    if (this.#failure === undefined) await this.#handOver();
    await Promise.all([this.#client?.settled, this.#secureClient?.settled]);
    const listeners = this.#listeners;
    const gone = Promise.all(listeners.map((listener) => listener.stopListening()));
    // Each connection sends its pending replies and then closes.
    this.#server.stop();
    const linger = this.#clock.setTimer(GOODBYE_MS, () => {
      for (const listener of listeners) void listener.close();
    });
    await gone;
    linger.cancel();
    await this.#store.released;
    await Promise.all([this.#admin?.close(), this.#metrics?.close()]);
    this.#audit([{ operation: 'serverStop', result: 'success' }]);
    this.#log.info({ sid: this.sid }, 'closed');
    this.#checkWaiters();
    this.#resolveEnded(this.#failure);
  }

  get #listeners(): readonly Listener[] {
    return [this.#client?.all, this.#secureClient?.all, this.#webSocket].flat().filter((listener) => listener !== undefined);
  }

  /**
   * Hands leadership to a follower, if there is one. Gives up if the follower fails or is too slow;
   * the remaining servers then hold an election.
   */
  async #handOver(): Promise<void> {
    const { epoch } = this.#server.status;
    if (!this.#server.handOver()) return;
    this.#log.info({ sid: this.sid }, 'handing over the leadership');
    const timeout = new AbortController();
    const { tickTimeMs = TICK_TIME_MS } = this.#config;
    const timer = this.#clock.setTimer(HAND_OVER_TICKS_MAX * tickTimeMs, () => timeout.abort());
    const isOver = (): boolean => {
      const { status } = this.#server;
      return status.state === 'LOOKING' || (status.epoch > epoch && status.serving);
    };
    await this.#waitUntil(isOver, timeout.signal).catch(() => {});
    if (!this.#server.status.serving) this.#log.warn({ sid: this.sid }, 'no server took over the leadership');
    timer.cancel();
  }

  #serverOptions(transport: Transport, watch: EarlyParts['watch']): ServerOptions {
    const limited = withoutRepeats(this.#log);
    return {
      sid: this.sid,
      config: ensembleConfigOf(this.#config),
      transport,
      storage: this.#store.storage,
      clock: this.#clock,
      // Clients choose the names of znodes, and must not know how they are hashed.
      hashSeed: realRandom.uint32(),
      founding: this.#founding,
      ...membersZnodeOf(this.#config),
      ...chosenOptions(this.#config, realRandom),
      onStatus: () => {
        watch?.(this.#server);
        this.#onStatus();
      },
      onConfig: (config) => {
        this.#noteConfig();
        this.#config.onConfig?.(config);
      },
      onReadOnly: () => this.#onStatus(),
      onPassedOver: (zxid, err) =>
        this.#log.warn(
          { sid: this.sid, err },
          `txn ${formatZxid(zxid)} of Apache's leader cannot be applied: taking a whole snapshot of it`,
        ),
      onRejection: (rejection) => limited.warn({ sid: this.sid, ...rejection }, "a peer's message was rejected"),
      onFailure: (error) => this.#onFailure(error),
      ...(this.#timings !== undefined && { onInput: this.#timings.onInput, onEffect: this.#timings.onEffect }),
      ...(this.#isAudited && {
        onWrite: (outcome) => this.#audit(auditWrite(outcome)),
        onSessionEnd: (end) => this.#audit(auditSessionEnd(end)),
      }),
    };
  }

  /**
   * True if writes are audited. It is read only at startup, so a later subscriber receives this
   * server's writes only if `audit` is set.
   */
  get #isAudited(): boolean {
    return this.#config.audit === true || channels.audit.hasSubscribers;
  }

  #audit(entries: readonly AuditEntry[]): void {
    for (const entry of entries) {
      if (this.#config.audit === true) this.#log.info({ sid: this.sid, audit: entry }, 'audit');
      if (channels.audit.hasSubscribers) channels.audit.publish({ sid: this.sid, entry });
    }
  }

  async #join(join: ServerJoin): Promise<void> {
    this.#joining = new AbortController();
    const { signal } = this.#joining;
    const { client, secureClient } = this.#view.ports;
    try {
      await this.#waitUntil(() => this.#server.status.serving, signal);
      await join.add(this.config, (client ?? secureClient) as number, signal);
      await this.#waitUntil(() => this.#isMember, signal);
      this.#joining = undefined;
      this.#checkWaiters();
    } catch (error) {
      if (!signal.aborted) this.#onFailure(error as Error);
    }
  }

  /**
   * The listener on the client port that this server's entry in `servers` names. Undefined if the
   * entry names no port, or another one such as a proxy's.
   */
  #advertised(kind: 'client' | 'secureClient'): MovingListener | undefined {
    const port = this.#config.servers?.find(({ sid }) => sid === this.sid)?.[kind]?.port;
    return [this.#client, this.#secureClient].find((listener) => listener !== undefined && listener.all[0]?.port === port);
  }

  /** True if a recorded configuration is in force and lists this server. */
  get #isMember(): boolean {
    return this.config.version > 0 && membersOf(this.config).includes(this.sid);
  }

  /**
   * True for a non-member that has been a member. A store with data at startup is taken as a sign
   * of that, because a joining server starts with an empty one.
   */
  get #isRemoved(): boolean {
    if (this.config.version === 0 || this.#isMember || this.#joining !== undefined) return false;
    return this.#wasMember || this.#store.found?.isEmpty === false;
  }

  /** Reports the configuration if it is new. It may come from the log or from another server. */
  #noteConfig(): void {
    const { sid, config } = this;
    if (config.version === this.#configVersion) return;
    this.#configVersion = config.version;
    this.#wasMember ||= this.#isMember;
    for (const kind of ['client', 'secureClient'] as const) {
      const port = config.addresses?.get(sid)?.[kind]?.port;
      if (port !== undefined && this.#closed === undefined)
        this.#advertised(kind)?.moveTo(port, (err) =>
          this.#log.warn({ sid, err }, 'this server cannot move its client port, and keeps the old one'),
        );
    }
    this.#log.info({ sid, config: formatConfig(config).split('\n') }, 'configuration');
    if (this.#isRemoved)
      this.#log.warn({ sid }, 'this server was removed from the ensemble: it has no vote, and follows until it is stopped');
    if (channels.status.hasSubscribers) channels.status.publish({ sid, status: this.status });
    this.#checkWaiters();
  }

  #onStatus(): void {
    this.#noteConfig();
    const { status } = this;
    this.#log.info(status, 'status');
    this.#leadingSinceMs = status.mode === 'leader' ? (this.#leadingSinceMs ?? performance.now()) : undefined;
    if (channels.status.hasSubscribers) channels.status.publish({ sid: this.sid, status });
    this.#checkWaiters();
    if (!this.#server.status.votes) return this.#checkVote();
    removeInitializeFile(this.#config);
    if (status.serving) removeFormerVoters(this.#config);
  }

  /** Logs why there is no leader: at each change, and every `WAITING_REPEAT_MS`. */
  #watchWaiting(): void {
    const { tickTimeMs = TICK_TIME_MS } = this.#config;
    this.#waitingTimer = this.#clock.setTimer(tickTimeMs, () => {
      this.#watchWaiting();
      this.#noteConfig();
      const { status } = this;
      const { waitingFor: text } = status;
      const nowMs = this.#clock.now();
      if (text === this.#reported.text && (text === undefined || nowMs - this.#reported.sinceMs < WAITING_REPEAT_MS)) return;
      this.#reported = { text, sinceMs: nowMs };
      if (text !== undefined) this.#log.warn({ sid: this.sid }, `no leader: ${text}`);
      if (channels.status.hasSubscribers) channels.status.publish({ sid: this.sid, status });
    });
  }

  /** Stops a sole voter that cannot vote, because no other server could ever give it its vote. */
  #checkVote(): void {
    const { found } = this.#store;
    if (found === undefined || this.config.voters.some((voter) => voter !== this.sid)) return;
    // This server has filled its store from its peers, and is now the only voter left.
    if (found.isEmpty && this.config.version > 0) return;
    const begins = found.mark !== undefined || (found.isEmpty && this.#founding.fromNothing !== false);
    if (begins && found.damage === undefined) return;
    const { dataDir = 'the store' } = this.#config;
    this.#onFailure(
      new Error(
        `${dataDir} cannot be served alone: it is empty (is it mounted?) or damaged; quorate doctor ${dataDir} says more. ` +
          'If a new server is to begin in an empty directory, say so by autocreate: true, or by --create',
      ),
    );
  }

  #onFailure(error: Error): void {
    if (this.#failure !== undefined) return;
    if (error instanceof VotersAbandonedError)
      error.message +=
        '. Name them in its zoo.cfg; only if they are lost for ever, go on without them by abandonVoters, or --abandon-voters';
    const { dataDir } = this.#config;
    // If a txn in the log is the cause, every restart will fail here too.
    if (error instanceof InvariantError && dataDir !== undefined) error.message += `: quorate doctor ${dataDir} says what to do`;
    this.#failure = error;
    this.#log.error({ sid: this.sid, err: error }, 'the server has failed');
    if (channels.failure.hasSubscribers) channels.failure.publish({ sid: this.sid, error });
    this.#checkWaiters();
    void this.close();
  }

  #waitUntil(condition: () => boolean, signal: AbortSignal | undefined): Promise<void> {
    return new Promise((resolve, reject) => {
      signal?.throwIfAborted();
      const settle = (end: () => void): void => {
        this.#waiting.delete(check);
        signal?.removeEventListener('abort', abort);
        end();
      };
      const abort = (): void => settle(() => reject(signal?.reason));
      const check = (): void => {
        if (this.#failure !== undefined) settle(() => reject(this.#failure));
        else if (condition()) settle(resolve);
      };
      this.#waiting.add(check);
      signal?.addEventListener('abort', abort);
      check();
    });
  }

  #checkWaiters(): void {
    for (const check of [...this.#waiting]) check();
  }
}
