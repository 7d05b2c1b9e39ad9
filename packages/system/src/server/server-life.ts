/** The life of a server in this process: how its core, store and listeners start and stop. */
import { endsWithin, waitFor, withDeadline } from '@quorate/client/internal';
import { type Clock, memoryLimits, realClock, realRandom, TickClock } from '@quorate/ports/internal';
import { ErrorCode, formatConfig, membersOf, refuseUnknown, type Zxid } from '@quorate/protocol/internal';
import {
  type ClientLink,
  type ClientPort,
  type Config,
  type FoundingOptions,
  Server,
  type ServerOptions,
  type Sid,
  type Surroundings,
  type TokenPolicy,
  type Transport,
} from '@quorate/server/internal';
import { diskObstacleOf, hasHandOverEnded, linkObstacleOf, type SplitSign } from '@quorate/zab/internal';
import { DiskLog } from '../logging/disk-log.js';
import { type Logger, loggerOf } from '../logging/logger.js';
import { waitingText } from '../logging/waiting-text.js';
import { sumOf } from '../net/listener-counts.js';
import { removeFormerVoters } from '../store/former-voters.js';
import { awaitRelease } from '../store/hung-disk.js';
import { Volume } from '../store/volume.js';
import { HAND_OVER_TICKS_MAX } from './clients/limits.js';
import { isStandalone, type ServerConfig } from './config/server-config.js';
import { coreOptionsOf } from './core-options.js';
import { recordAudit } from './monitoring/audit-log.js';
import { channels } from './monitoring/channels.js';
import type { ServerTimings } from './monitoring/server-timings.js';
import { isReady, modeOf, type ServerView } from './monitoring/server-view.js';
import { type RunningStatus, StatusLog } from './monitoring/status-log.js';
import { FULL_VERSION } from './reports/server-version.js';
import { addAdvice, lostStoreError } from './server-failures.js';
import type { ServerJoin } from './server-join.js';
import { ServerPorts } from './server-ports.js';
import { ApacheLoss } from './store/apache-loss.js';
import { foundingOf, listeningText, removeInitializeFile } from './store/founding.js';
import { ServerStore } from './store/server-store.js';
import { calledError, noteSplit } from './store/split-guard.js';
import { sizesOf } from './store/store-files.js';

const TICK_TIME_MS = 2_000;

/** The longest wait for the end of the dashboard's sessions, which needs the disk. */
const DASHBOARD_CLOSE_MS_MAX = 1_000;

/** The parts that `startServer` needs before it can create the server. */
export interface EarlyParts {
  readonly timings?: ServerTimings | undefined;
  readonly store?: ServerStore;
  /** Called before the server starts, and with each change of its status. */
  readonly watch?: ((server: Server) => void) | undefined;
  /** Returns what the server's reports add; by default its own disk. */
  readonly surroundings?: () => Surroundings;
  /** The advice if the only voter has lost its store; by default that for a separate server. */
  readonly adviceIfLost?: string;
  readonly tokens?: TokenPolicy;
  readonly hasVolatileTxns?: boolean;
  /** The memory of the process, if the server shares it with a service. */
  readonly memoryBytes?: number | undefined;
}

/** Opens the ports that the configuration names. */
export type PortOpener = (ports: ServerPorts, view: ServerView, timings: ServerTimings | undefined) => Promise<void>;

/** A `RunningServer` without the code of its ports, which the server of `file:` never needs. */
export class ServerLife {
  readonly sid: Sid;
  readonly #config: ServerConfig;
  readonly #clock: Clock = new TickClock(realClock);
  readonly #log: Logger;
  /** Undefined if the server has no port for metrics. */
  readonly #timings: ServerTimings | undefined;
  readonly #apacheLoss: ApacheLoss;
  readonly #store: ServerStore;
  readonly #founding: FoundingOptions;
  readonly #adviceIfLost: string | undefined;
  readonly #server: Server;
  readonly #view: ServerView;
  readonly #statusLog: StatusLog;
  readonly #diskLog: DiskLog;
  readonly #waiting = new Set<() => void>();
  readonly #ports = new ServerPorts();
  /** The tasks that close the listeners on other networks; undefined once the core has stopped. */
  #afterStop: (() => Promise<unknown>)[] | undefined = [];
  #closed: Promise<void> | undefined;
  #failure: Error | undefined;
  #leadingSinceMs: number | undefined;
  /** The version of the last configuration that was logged. */
  #configVersion = 0;
  /** True if a recorded configuration has listed this server since it started. */
  #wasMember = false;
  /** True once this server has served with its vote. */
  #hasServed = false;
  /** Defined until the `join` option has made this server a member. */
  #joining: AbortController | undefined;
  /**
   * Resolves when the server has stopped: with undefined after `close`, or with the fatal error.
   */
  readonly ended: Promise<Error | undefined>;
  #resolveEnded!: (error: Error | undefined) => void;

  /** Made by `startServer`. */
  constructor(config: ServerConfig, transport: Transport, parts: EarlyParts = {}) {
    const { sid = 1, tickTimeMs = TICK_TIME_MS } = config;
    const { timings, store, watch, surroundings, adviceIfLost } = parts;
    const log = loggerOf(config);
    this.sid = sid;
    this.#config = config;
    this.#log = log;
    this.ended = new Promise((resolve) => {
      this.#resolveEnded = resolve;
    });
    this.#timings = timings;
    this.#adviceIfLost = adviceIfLost;
    this.#store = store ?? new ServerStore(config, { log, clock: this.#clock, meter: this.#timings });
    this.#apacheLoss = new ApacheLoss(this.#store.lastCopy, log);
    this.#founding = foundingOf(config, realRandom);
    const subject = {
      status: () => this.status,
      // A lone server that serves has nothing to wait for until its status or its members change.
      isPolled: () => !this.#server.status.serving || membersOf(this.config).length > 1 || this.#server.diskTrouble !== undefined,
      onTick: () => {
        this.#noteConfig();
        this.#noteDisks();
        this.#noteCommit();
      },
    };
    this.#diskLog = new DiskLog({ warn: (message) => log.warn({ sid }, message), info: (message) => log.info({ sid }, message) });
    this.#statusLog = new StatusLog(subject, log, this.#clock, tickTimeMs);
    this.#server = new Server(this.#coreOptions(transport, parts));
    const volume = config.dataDir === undefined ? undefined : new Volume(config.dataDir);
    this.#server.reporter.surroundings = surroundings ?? (() => ({ disks: { [sid]: volume?.space() } }));
    watch?.(this.#server);
    this.#timings?.countsOf(this.#server);
    const ports = this.#ports;
    this.#view = {
      server: this.#server,
      config,
      startedMs: performance.now(),
      get ports() {
        return { client: ports.client?.current.port, secureClient: ports.secureClient?.current.port };
      },
      isReady: () => this.#joining === undefined && isReady(this.#server, sid) && diskObstacleOf(this.#server) === undefined,
      sizes: () => sizesOf(config),
      lastSnapshot: () => this.#store.lastSnapshot,
      damageCount: () => this.#store.damageLog.count,
      lostWritesCount: () => this.#apacheLoss.count + (this.#store.lastCopy?.count ?? 0),
      leadingSinceMs: () => this.#leadingSinceMs,
      links: () => sumOf(this.#ports.listeners.map(({ counts }) => counts)),
    };
  }

  /** @internal Starts the server, once. Call `open` instead, if there is that method. */
  async begin(openPorts?: PortOpener, join?: ServerJoin): Promise<void> {
    await openPorts?.(this.#ports, this.#view, this.#timings);
    const { sid, clientAddress, secureClientAddress, webSocketAddress, adminAddress, metricsAddress } = this;
    this.#log.info(
      { sid, version: FULL_VERSION, clientAddress, secureClientAddress, webSocketAddress, adminAddress, metricsAddress },
      'listening',
    );
    recordAudit(this.#config, this.#log, [{ operation: 'serverStart', result: 'success' }]);
    if (join !== undefined) void this.#join(join);
    this.#server.start();
    this.#statusLog.poll();
  }

  get status(): RunningStatus {
    const { leader, epoch, serving, sick } = this.#server.status;
    const { noLeaderReasons } = this.#server;
    const waitingFor = noLeaderReasons ? waitingText(noLeaderReasons, this.config.voters.length) : this.#endlessListening;
    return {
      sid: this.sid,
      mode: modeOf(this.#view),
      leader,
      epoch,
      serving,
      ...(waitingFor !== undefined && { waitingFor }),
      ...(sick && { sick }),
      ...(this.#isRemoved && { removed: true }),
    };
  }

  /** The text of a wait that only a leader's call or the operator can end. */
  get #endlessListening(): string | undefined {
    const { found } = this.#store;
    const waits = this.#founding.listens === 'only' && found?.isEmpty === true && found.mark === undefined && this.config.version === 0;
    return waits ? listeningText(this.#config, 'only') : undefined;
  }

  /** @internal The reason why this server is sick, if its disk is not the cause. */
  get linkObstacle(): string | undefined {
    return linkObstacleOf(this.#server);
  }

  /** @internal Resolves when the store has been read, with the error if the server has failed. */
  get storeOpened(): Promise<Error | undefined> {
    return Promise.race([this.#store.opened(), this.ended]).then(() => this.#failure);
  }

  /** @internal Adds a task that closes a listener. Throws if the server has stopped already. */
  afterStop(task: () => Promise<unknown>): void {
    if (this.#afterStop !== undefined) return void this.#afterStop.push(task);
    const reason = this.#failure === undefined ? 'it was closed' : this.#failure.message;
    throw new Error(`server ${this.sid} has stopped, so start another one: ${reason}`, { cause: this.#failure });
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
    return this.#ports.client?.current.address;
  }

  get secureClientAddress(): string | undefined {
    return this.#ports.secureClient?.current.address;
  }

  get webSocketAddress(): string | undefined {
    return this.#ports.webSocket?.address;
  }

  get adminAddress(): string | undefined {
    return this.#ports.admin?.address;
  }

  get metricsAddress(): string | undefined {
    return this.#ports.metrics?.address;
  }

  /**
   * Waits until the server accepts requests and, unless it is an observer, can vote. It is then
   * safe to stop the next server. A voter that lost its store serves briefly before it regains its
   * vote. With `join`, it also waits until the server is a member.
   *
   * @throws the signal's reason, or the error that stopped the server.
   * @throws TypeError if the server has stopped. A wait that began earlier is ended only by its
   * signal, because a rejection that nobody handles would end the process during its shutdown.
   */
  async ready(options: { readonly signal?: AbortSignal | undefined } = {}): Promise<void> {
    refuseUnknown('RunningServer.ready', options, { signal: true });
    if (this.#afterStop === undefined) throw this.#failure ?? new TypeError(`server ${this.sid} is closed: start a new one by startServer`);
    await this.#waitUntil(() => this.#view.isReady(), options.signal);
  }

  /**
   * Stops the server gracefully and closes its client connections. A leader first hands over to a
   * follower, if it has one. Even if the disk hangs, it ends within 10 ticks and 6 s.
   */
  close(): Promise<void> {
    this.#closed ??= this.#close();
    return this.#closed;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  async #close(): Promise<void> {
    this.#statusLog.stop();
    this.#joining?.abort();
    // The sessions of the dashboard would otherwise have to expire.
    await endsWithin(realClock, DASHBOARD_CLOSE_MS_MAX, Promise.resolve(this.#ports.dashboard?.close()));
    if (this.#failure === undefined) await this.#handOver();
    if (this.#config.memory !== true) await this.#saveSnapshot();
    // Each connection sends its pending replies and then closes.
    let goodbyes: Promise<unknown>[] = [];
    await this.#ports.closeClientPorts(() => {
      this.#noteCommit();
      this.#server.stop();
      goodbyes = this.#afterStop?.map((task) => task()) ?? [];
      this.#afterStop = undefined;
    });
    await Promise.all(goodbyes);
    await awaitRelease(this.#store.released, { dataDir: this.#config.dataDir, log: this.#log });
    await Promise.all([this.#ports.admin?.close(), this.#ports.metrics?.close(), this.#ports.plainMetrics?.close()]);
    recordAudit(this.#config, this.#log, [{ operation: 'serverStop', result: 'success' }]);
    this.#log.info({ sid: this.sid }, 'closed');
    this.#checkWaiters();
    this.#resolveEnded(this.#failure);
  }

  #saveSnapshot(): Promise<void> {
    return new Promise((resolve) => {
      if (this.#failure !== undefined || !this.#server.snapshotBeforeStop(resolve)) resolve();
    });
  }

  /**
   * Hands leadership to a follower, if there is one. Gives up if the follower fails or is too slow;
   * the remaining servers then hold an election.
   */
  async #handOver(): Promise<void> {
    const { epoch } = this.#server.status;
    if (!this.#server.handOver()) return;
    this.#log.info({ sid: this.sid }, 'handing over the leadership');
    const { tickTimeMs = TICK_TIME_MS } = this.#config;
    const deadline = { clock: this.#clock, ms: HAND_OVER_TICKS_MAX * tickTimeMs };
    const isOver = (): boolean => hasHandOverEnded(epoch, this.#server.status);
    await withDeadline(deadline, (signal) => this.#waitUntil(isOver, signal)).catch(() => {});
    if (!this.#server.status.serving) this.#log.warn({ sid: this.sid }, 'no server took over the leadership');
  }

  #coreOptions(transport: Transport, { watch, tokens, hasVolatileTxns, memoryBytes }: EarlyParts): ServerOptions {
    const configured = coreOptionsOf(this.#config, this.#log);
    return {
      ...configured,
      transport,
      storage: this.#store.storage,
      clock: this.#clock,
      founding: this.#founding,
      tokens,
      hasVolatileTxns,
      limits: { memoryBytes: memoryBytes ?? memoryLimits().containerBytes, sharesMemory: memoryBytes !== undefined },
      onStatus: () => {
        watch?.(this.#server);
        this.#onStatus();
      },
      onConfig: (config) => {
        this.#noteConfig();
        this.#config.onConfig?.(config);
      },
      onRejection: (rejection) => {
        configured.onRejection?.(rejection);
        this.#apacheLoss.keepIfNeeded(this.#server);
      },
      saveLostTxns: this.#store.lastCopy?.saveLostTxns,
      onSplitSign:
        configured.onSplitSign &&
        ((sign) => {
          configured.onSplitSign?.(sign);
          this.#checkCall(sign);
        }),
      onReadOnly: () => this.#onStatus(),
      onDiskTrouble: () => {
        this.#statusLog.poll();
        this.#noteDisks();
        this.#checkWaiters();
      },
      onFailure: (error) => this.#onFailure(error),
      ...(this.#timings !== undefined && { onInput: this.#timings.onInput, onEffect: this.#timings.onEffect }),
    };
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
    this.#statusLog.poll();
    this.#wasMember ||= this.#isMember;
    for (const kind of ['client', 'secureClient'] as const) {
      const port = config.addresses?.get(sid)?.[kind]?.port;
      if (port !== undefined && this.#closed === undefined)
        this.#ports
          .advertised(this.#config, kind)
          ?.moveTo(port, (err) => this.#log.warn({ sid, err }, 'this server cannot move its client port, and keeps the old one'));
    }
    this.#log.info({ sid, config: formatConfig(config).split('\n') }, 'configuration');
    const what = this.#wasMember
      ? 'was removed from the ensemble'
      : 'is no member of the ensemble, since it was removed or is not added yet';
    if (this.#isRemoved) this.#log.warn({ sid }, `this server ${what}: it has no vote, and follows until it is stopped`);
    this.#statusLog.publish();
    this.#checkWaiters();
  }

  /** A lone server meets no other leader, so it needs no note. */
  #noteCommit(): void {
    if (this.#failure === undefined && membersOf(this.config).length > 1) this.#store.commitNote?.write(this.#server.knownCommit);
  }

  #noteDisks(): void {
    this.#diskLog.look(this.#server, this.#clock.now());
  }

  #onStatus(): void {
    this.#noteCommit();
    this.#statusLog.poll();
    this.#noteDisks();
    this.#noteConfig();
    if (this.#server.status.votes || isReady(this.#server, this.sid)) this.#store.damageLog.onWhole();
    const { status } = this;
    this.#log.info(status, 'status');
    this.#leadingSinceMs = status.mode === 'leader' ? (this.#leadingSinceMs ?? performance.now()) : undefined;
    this.#statusLog.publish();
    this.#checkWaiters();
    if (!this.#server.status.votes) return this.#checkVote();
    // These calls block, so a later status must not repeat them: the disk may hang by then.
    if (this.#hasServed) return;
    this.#hasServed = status.serving;
    removeInitializeFile(this.#config);
    if (status.serving && this.#config.dataDir !== undefined) removeFormerVoters(this.#config.dataDir);
  }

  /** Stops a sole voter that cannot vote, because no other server could ever give it its vote. */
  #checkVote(): void {
    const { found } = this.#store;
    if (found === undefined || this.config.voters.some((voter) => voter !== this.sid)) return;
    // This server has filled its store from its peers, and is now the only voter left.
    if (found.isEmpty && this.config.version > 0) return;
    const begins = found.mark !== undefined || (found.isEmpty && this.#founding.fromNothing !== false);
    if (begins && found.damage === undefined) return;
    this.#onFailure(lostStoreError(this.#config, this.#adviceIfLost));
  }

  /** Stops an only voter that another ensemble lists, unless its operator has chosen this one. */
  #checkCall({ kind, peer }: SplitSign): void {
    if (kind !== 'LISTED' || this.#store.outranksCallers || this.config.voters.join() !== String(this.sid)) return;
    noteSplit(this.#config).catch((err) => this.#log.warn({ sid: this.sid, err }, 'the split cannot be noted: do not restart this server'));
    this.#onFailure(calledError(this.#config, peer));
  }

  #onFailure(error: Error): void {
    if (this.#failure !== undefined) return;
    addAdvice(error, this.#config);
    this.#failure = error;
    this.#log.error({ sid: this.sid, err: error }, 'the server has failed');
    if (channels.failure.hasSubscribers) channels.failure.publish({ sid: this.sid, error });
    this.#checkWaiters();
    void this.close();
  }

  #waitUntil(condition: () => boolean, signal: AbortSignal | undefined): Promise<void> {
    return waitFor(signal, (resolve, reject) => {
      const check = (): void => {
        if (this.#failure !== undefined) reject(this.#failure);
        else if (condition()) resolve();
      };
      this.#waiting.add(check);
      check();
      return () => this.#waiting.delete(check);
    });
  }

  #checkWaiters(): void {
    for (const check of [...this.#waiting]) check();
  }
}
