/** A whole ensemble in one process: its servers, their network, and its clients. */
import { type CallOptions, Client, type ClientOptions, type Connector, EventStream, isFinal } from '@quorate/client';
import { type Clock, type Random, realClock, realRandom } from '@quorate/ports';
import {
  type ClientLink,
  type ClientPort,
  type Config,
  checkOption,
  chosenOptions,
  type Mark,
  MemoryNetwork,
  MemoryStorage,
  Server,
  type ServerState,
  type Sid,
  type Status,
} from '@quorate/server';
import { EnsembleError } from './ensemble-error.js';
import {
  checkEnsembleOptions,
  type EnsembleOptions,
  INIT_LIMIT,
  SERVERS,
  SESSION_TIMEOUT_MAX_MS,
  SYNC_LIMIT,
  TICK_TIME_MS,
} from './ensemble-options.js';
import { InProcessConnection } from './in-process-connection.js';
import { newestLeader } from './newest-leader.js';
import { BackgroundClock, ProcessHold } from './process-hold.js';

/** The state of one server of an ensemble. */
export interface ServerInfo {
  readonly sid: Sid;
  /** The state under ZooKeeper's name, or DOWN after a crash. */
  readonly state: ServerState | 'DOWN';
  /** The leader that this server knows, elected or established; undefined if it knows none. */
  readonly leader: Sid | undefined;
  /** The epoch that this server takes part in, or took part in last. */
  readonly epoch: number;
  /** True while the server takes requests. */
  readonly serving: boolean;
  /**
   * True if the vote of this server counts. False for an observer. Also false for a server that has
   * lost its store, until a leader has restored its data and its vote.
   */
  readonly votes: boolean;
  /** True while the server finds no leader and only answers reads. */
  readonly readOnly: boolean;
}

/** The options of `connect`. */
export interface ConnectOptions
  extends CallOptions,
    Pick<
      ClientOptions,
      | 'chroot'
      | 'retry'
      | 'sessionTimeoutMs'
      | 'connectTimeoutMs'
      | 'session'
      | 'canBeReadOnly'
      | 'requestBytesMax'
      | 'callsMax'
      | 'callBytesMax'
      | 'logger'
    > {
  /**
   * The server to connect to first, which need not be up; any when absent. If it is lost, the
   * client goes on with the others.
   */
  readonly server?: Sid | undefined;
}

/** The options of `ready`. */
export interface ReadyOptions extends CallOptions {
  /** The server that must serve; any leader when absent. */
  readonly server?: Sid | undefined;
}

/** The options of `handOver`. */
export interface HandOverOptions extends CallOptions {
  /** The server that is to lead; any server that has everything when absent. */
  readonly to?: Sid | undefined;
}

const DOWN: Status = { state: 'LOOKING', leader: undefined, epoch: 0, serving: false, votes: false };

interface Place {
  readonly sid: Sid;
  /** Undefined while the server is down. */
  server: Server | undefined;
  status: Status;
  /** True once the server has read its store and reported a status. */
  hasRecovered: boolean;
}

/**
 * An ensemble of ZooKeeper servers within this process. It opens no port and no file, and has no
 * global state, so any number of ensembles can run side by side.
 *
 * @example
 * const ensemble = await Ensemble.start({ servers: 3 });
 * const client = await ensemble.connect();
 * await client.create('/greeting', 'hello');
 * ensemble.crash();
 * await ensemble.ready();
 * await ensemble.close();
 */
export class Ensemble {
  readonly #options: EnsembleOptions;
  readonly #clock: Clock;
  /** The clock of the servers. With a `#hold`, its timers do not keep the process alive. */
  readonly #serverClock: Clock;
  /**
   * Undefined with a custom clock, transport or storage. Such an ensemble keeps the process alive
   * until `close`.
   */
  readonly #hold: ProcessHold | undefined;
  readonly #random: Random;
  /** Undefined with a custom transport. */
  readonly #network: MemoryNetwork | undefined;
  readonly #storages = new Map<Sid, MemoryStorage>();
  readonly #config: Config;
  readonly #mark: Mark;
  readonly #hashSeed: number;
  readonly #places: Place[] = [];
  readonly #changes = new EventStream<ServerInfo>();
  /** Called after every change, and at the end. */
  readonly #watchers = new Set<() => void>();
  readonly #clients = new Set<Client>();
  #started = false;
  /** The error with which `start` rejects. */
  #failure: EnsembleError | undefined;
  #closed = false;
  #turn = 0;

  private constructor(options: EnsembleOptions) {
    this.#options = options;
    this.#clock = options.clock ?? realClock;
    if (options.clock === undefined && options.transport === undefined && options.storage === undefined) {
      this.#serverClock = new BackgroundClock(this.#clock);
      this.#hold = new ProcessHold({
        clock: this.#clock,
        graceMs: SYNC_LIMIT * (options.tickTimeMs ?? TICK_TIME_MS),
        isAwaited: () => this.#watchers.size > 0,
      });
    } else {
      this.#serverClock = this.#clock;
    }
    this.#random = options.random ?? realRandom;
    this.#network = options.transport === undefined ? new MemoryNetwork({ clock: this.#clock }) : undefined;
    const { servers = SERVERS, observers = 0 } = options;
    for (let sid = 1; sid <= servers + observers; sid++) this.#places.push({ sid, server: undefined, status: DOWN, hasRecovered: false });
    const sids = this.#places.map(({ sid }) => sid);
    this.#config = { version: 0, voters: sids.slice(0, servers), observers: sids.slice(servers) };
    this.#mark = { ensembleId: this.#random.uint32().toString(16) };
    // Clients choose the names of znodes, and must not know how they are hashed.
    this.#hashSeed = this.#random.uint32();
  }

  /**
   * Starts the servers. Resolves when a leader serves.
   *
   * @throws TypeError for an invalid option; the reason of the signal.
   * @throws EnsembleError SERVER_FAILED if a server fails first and there is no `onFailure`, or if
   * too few servers are left for a quorum. NOT_FOUNDED if custom stores were not formatted.
   */
  static async start(options: EnsembleOptions & CallOptions = {}): Promise<Ensemble> {
    checkEnsembleOptions(options);
    options.signal?.throwIfAborted();
    const ensemble = new Ensemble(options);
    try {
      for (const { sid } of ensemble.#places) ensemble.#createStore(sid);
      for (const place of ensemble.#places) ensemble.#startServer(place);
      await ensemble.ready(options.signal === undefined ? {} : { signal: options.signal });
      ensemble.#started = true;
      return ensemble;
    } catch (error) {
      await ensemble.close();
      throw error;
    }
  }

  /**
   * The sid of the leader that serves; undefined while there is none. If the network is split, a
   * leader that has lost its quorum does not count once another one serves.
   */
  get leader(): Sid | undefined {
    return this.#leaderPlace?.sid;
  }

  /** Every server, by sid. */
  get servers(): readonly ServerInfo[] {
    return this.#places.map(infoOf);
  }

  /**
   * The changes of all servers, from the start of the iteration until `close`. A loop that is more
   * than 1,024 changes behind loses the oldest.
   */
  get changes(): AsyncIterable<ServerInfo> {
    return this.#changes;
  }

  /**
   * Waits until a leader serves, and with `server` that server too.
   *
   * @returns the sid of the leader.
   * @throws the signal's reason; EnsembleError UNKNOWN_SERVER, CLOSED.
   */
  async ready(options: ReadyOptions = {}): Promise<Sid> {
    const { server: sid, signal } = options;
    const place = sid === undefined ? undefined : this.#place(sid);
    const isReady = (): boolean => this.leader !== undefined && (place === undefined || place.status.serving);
    for (;;) {
      await this.#until(isReady, signal);
      // The leader may have stopped before this function resumed.
      if (this.leader !== undefined) return this.leader;
    }
  }

  /** Resolves once the condition holds. */
  #until(condition: () => boolean, signal: AbortSignal | undefined): Promise<void> {
    return new Promise((resolve, reject) => {
      signal?.throwIfAborted();
      const check = (): void => {
        if (this.#failure !== undefined) settle(() => reject(this.#failure));
        else if (this.#closed) settle(() => reject(closedError()));
        else if (condition()) settle(resolve);
      };
      const abort = (): void => settle(() => reject(signal?.reason));
      const settle = (end: () => void): void => {
        this.#watchers.delete(check);
        signal?.removeEventListener('abort', abort);
        end();
      };
      this.#watchers.add(check);
      this.#hold?.noteUse();
      signal?.addEventListener('abort', abort);
      check();
    });
  }

  /**
   * Connects a client to this ensemble, without a network. Closing the ensemble closes the client.
   *
   * @throws the signal's reason; TypeError; EnsembleError UNKNOWN_SERVER, CLOSED.
   */
  async connect(options: ConnectOptions = {}): Promise<Client> {
    checkOption(typeof options === 'object' && options !== null, 'options', 'an object like { server: 1 }', options);
    const { server, ...rest } = options;
    if (this.#closed) throw closedError();
    const firstServer = server === undefined ? undefined : this.#places.indexOf(this.#place(server));
    const client = await Client.connect({
      // If no server serves, the caller has stopped them, and will start them again.
      connectTimeoutMs: Number.POSITIVE_INFINITY,
      ...rest,
      connector: this.connector(),
      clock: this.#clock,
      random: this.#random,
      firstServer,
    });
    if (this.#closed) {
      abandon(client);
      throw closedError();
    }
    this.#clients.add(client);
    client.onState((state) => {
      if (isFinal(state)) this.#clients.delete(client);
    });
    return client;
  }

  /**
   * Returns a connector for a client that you create yourself: server `index` has the sid `index +
   * 1`. Do not change a message after sending it.
   */
  connector(): Connector {
    return {
      servers: this.#places.length,
      connect: (index, handler) => {
        const connection = new InProcessConnection(this.#clock, handler, this.#hold);
        const place = this.#places[index];
        if (place?.server === undefined) connection.refuse(new EnsembleError('SERVER_DOWN', `server ${index + 1} is down`));
        else connection.open(place.server.accept.bind(place.server));
        return connection;
      },
    };
  }

  /**
   * Accepts a connection from a listener, and gives it to the server `sid`. Without `sid`, the
   * serving servers take turns, or all running servers if none serves. The link is closed when its
   * server crashes, or at once if no suitable server is up.
   *
   * @throws EnsembleError UNKNOWN_SERVER.
   */
  accept(link: ClientLink, sid?: Sid): Pick<ClientPort, 'receive' | 'heard' | 'closed'> {
    const places = sid === undefined ? this.#places : [this.#place(sid)];
    const up = places.flatMap(({ server }) => (server === undefined ? [] : [server]));
    const serving = up.filter((server) => server.status.serving);
    const choice = serving.length > 0 ? serving : up;
    const server = choice[this.#turn++ % choice.length];
    if (server !== undefined) return server.accept(link);
    this.#clock.defer(() => link.close());
    return { receive() {}, heard() {}, closed() {} };
  }

  /**
   * Crashes a server. Its connections end, and it keeps only what its storage has made durable.
   *
   * @param sid the server; the leader when absent.
   * @returns the sid of the server, for `restart`.
   * @throws EnsembleError UNKNOWN_SERVER, SERVER_DOWN, CLOSED; NO_LEADER if no leader serves and no
   * server is named.
   */
  crash(sid?: Sid): Sid {
    const place = sid === undefined ? this.#servingLeader : this.#openPlace(sid);
    if (place.server === undefined) throw new EnsembleError('SERVER_DOWN', `server ${place.sid} is down already: restart it first`);
    this.#stopServer(place);
    return place.sid;
  }

  /**
   * Starts a server again with what its storage has. `ready({ server })` waits until it serves.
   *
   * @throws EnsembleError UNKNOWN_SERVER, SERVER_UP, CLOSED.
   */
  restart(sid: Sid): void {
    const place = this.#openPlace(sid);
    if (place.server !== undefined) throw new EnsembleError('SERVER_UP', `server ${sid} is up: crash it first`);
    this.#startServer(place);
  }

  /**
   * Erases the store of a server that is down, as a broken disk would. After a restart, the server
   * gets all data from the leader. It votes again half a tick later, once a quorum of the others
   * has accepted a new epoch. If fewer stores than a quorum are left, the ensemble stays down.
   *
   * @throws EnsembleError UNKNOWN_SERVER, SERVER_UP, OWN_STORAGE, CLOSED.
   */
  wipe(sid: Sid): void {
    const place = this.#openPlace(sid);
    if (this.#options.storage !== undefined) throw new EnsembleError('OWN_STORAGE', 'the stores are your own: empty them there');
    if (place.server !== undefined) throw new EnsembleError('SERVER_UP', `server ${sid} is up: crash it first`);
    this.#storages.set(sid, new MemoryStorage({ clock: this.#clock }));
  }

  /**
   * Hands the leadership over to another server without an election. Everything that was proposed
   * is committed, clients keep their connections, and the new leader does what they ask for
   * meanwhile. Resolves when the new leader serves.
   *
   * @returns the sid of the new leader; not `to` if that server has failed meanwhile.
   * @throws the reason of the signal; EnsembleError UNKNOWN_SERVER, NO_LEADER, NO_SUCCESSOR,
   * CLOSED.
   */
  async handOver(options: HandOverOptions = {}): Promise<Sid> {
    const { to, signal } = options;
    signal?.throwIfAborted();
    if (this.#closed) throw closedError();
    if (to !== undefined) this.#place(to);
    const place = this.#servingLeader;
    if (place.sid === to) return to;
    if (place.server?.handOver(to) !== true) {
      const who = to === undefined ? 'another server' : `server ${to}`;
      throw new EnsembleError('NO_SUCCESSOR', `${who}, which must vote and follow the leader, does not at present`);
    }
    const { epoch } = place.status;
    await this.#until(() => place.status.epoch > epoch || !place.status.serving, signal);
    return this.ready(signal === undefined ? {} : { signal });
  }

  /**
   * Splits the network until `heal` or the next partition. Each server reaches only its own group,
   * and a server in no group is isolated. Clients still reach every server.
   *
   * @throws EnsembleError UNKNOWN_SERVER, OWN_TRANSPORT, CLOSED. TypeError for a server in two
   * groups.
   *
   * @example
   * ensemble.partition([1, 2], [3]);
   */
  partition(...groups: readonly (readonly Sid[])[]): void {
    for (const group of groups) {
      if (!Array.isArray(group)) throw new TypeError('each group of a partition must be an array of sids');
      for (const sid of group) this.#openPlace(sid);
    }
    this.#memoryNetwork().partition(groups);
  }

  /**
   * Ends a partition.
   *
   * @throws EnsembleError OWN_TRANSPORT, CLOSED.
   */
  heal(): void {
    this.#memoryNetwork().heal();
  }

  /**
   * Expires a session as if its client had been silent for too long. A txn removes its ephemeral
   * znodes, and then the client is notified.
   *
   * @returns false if there is no such session.
   * @throws EnsembleError CLOSED; NO_LEADER, unless the session is local to a running server.
   */
  expireSession(session: Pick<Client, 'sessionId'> | bigint): boolean {
    if (this.#closed) throw closedError();
    const id = typeof session === 'bigint' ? session : session?.sessionId;
    if (typeof id !== 'bigint') throw new TypeError('session must be a client or the bigint of its sessionId');
    if (this.#places.some(({ server }) => server?.expireLocalSession(id))) return true;
    const leader = this.#leaderPlace?.server;
    if (leader === undefined)
      throw new EnsembleError('NO_LEADER', 'sessions are ended by the leader, and none serves at present: await ready() first');
    return leader.expireSession(id);
  }

  /**
   * Stops all servers, and all clients from `connect`. Sessions stay in custom stores, and expire
   * after the next start.
   */
  close(): Promise<void> {
    if (this.#closed) return Promise.resolve();
    this.#closed = true;
    for (const client of this.#clients) abandon(client);
    this.#clients.clear();
    for (const place of this.#places) if (place.server !== undefined) this.#stopServer(place);
    this.#changes.end();
    this.#notifyWatchers();
    this.#hold?.end();
    return Promise.resolve();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  get #leaderPlace(): Place | undefined {
    return newestLeader(this.#places);
  }

  #startServer(place: Place): void {
    const { sid } = place;
    const { tickTimeMs = TICK_TIME_MS, transport, storage } = this.#options;
    const server: Server = new Server({
      sid,
      config: this.#config,
      transport: this.#network?.transport(sid) ?? (transport as NonNullable<typeof transport>)(sid),
      storage: storage?.(sid) ?? (this.#storages.get(sid) as MemoryStorage),
      clock: this.#serverClock,
      tickTimeMs,
      initLimit: INIT_LIMIT,
      syncLimit: SYNC_LIMIT,
      maxSessionTimeoutMs: Math.max(SESSION_TIMEOUT_MAX_MS, 20 * tickTimeMs),
      hashSeed: this.#hashSeed,
      ...chosenOptions(this.#options, this.#random),
      onStatus: (status) => {
        if (place.server !== server) return;
        place.hasRecovered = true;
        this.#setStatus(place, status);
        this.#failIfUnfounded();
      },
      onReadOnly: () => {
        if (place.server === server) this.#setStatus(place, place.status);
      },
      onFailure: (error) => this.#onFailure(place, error),
    });
    place.server = server;
    this.#setStatus(place, server.status);
    server.start();
  }

  #stopServer(place: Place): void {
    const { server } = place;
    place.server = undefined;
    try {
      server?.stop();
    } catch (error) {
      return this.#onFailure(place, error as Error);
    }
    this.#setStatus(place, { ...DOWN, epoch: place.status.epoch });
  }

  #onFailure(place: Place, error: Error): void {
    // The server has already stopped.
    place.server = undefined;
    this.#setStatus(place, { ...DOWN, epoch: place.status.epoch });
    const { onFailure } = this.#options;
    onFailure?.(place.sid, error);
    if (!this.#started && (onFailure === undefined || !this.#isQuorumUp)) {
      this.#failure ??= new EnsembleError('SERVER_FAILED', `server ${place.sid} has failed: ${error.message}`, { cause: error });
      this.#notifyWatchers();
    } else if (onFailure === undefined) {
      this.#clock.defer(() => {
        throw error;
      });
    }
  }

  get #isQuorumUp(): boolean {
    const { voters } = this.#config;
    return voters.filter((sid) => this.#place(sid).server !== undefined).length * 2 > voters.length;
  }

  #setStatus(place: Place, status: Status): void {
    place.status = status;
    if (!this.#closed) this.#hold?.noteUse();
    this.#changes.push(infoOf(place));
    this.#notifyWatchers();
  }

  #notifyWatchers(): void {
    for (const check of [...this.#watchers]) check();
  }

  /** Creates the first store of a server, unless the caller provides the stores. */
  #createStore(sid: Sid): void {
    if (this.#options.storage !== undefined) return;
    const storage = new MemoryStorage({ clock: this.#clock });
    if (this.#config.voters.includes(sid)) storage.format(this.#mark);
    this.#storages.set(sid, storage);
  }

  /** Makes `start` fail if all voters have recovered, and too few have a vote for a quorum. */
  #failIfUnfounded(): void {
    if (this.#started || this.#options.storage === undefined) return;
    const voters = this.#places.filter(({ sid }) => this.#config.voters.includes(sid));
    const blank = voters.filter(({ status }) => !status.votes);
    if (!voters.every(({ hasRecovered }) => hasRecovered) || blank.length * 2 < voters.length) return;
    const sids = blank.map(({ sid }) => sid).join(', ');
    this.#failure ??= new EnsembleError(
      'NOT_FOUNDED',
      `the stores of servers ${sids} are not marked, so no quorum can come together: format those of a new ensemble once`,
    );
    this.#notifyWatchers();
  }

  get #servingLeader(): Place {
    if (this.#closed) throw closedError();
    const place = this.#leaderPlace;
    if (place?.server === undefined) throw new EnsembleError('NO_LEADER', 'no leader serves at present: await ready() first');
    return place;
  }

  #memoryNetwork(): MemoryNetwork {
    if (this.#closed) throw closedError();
    if (this.#network === undefined)
      throw new EnsembleError('OWN_TRANSPORT', 'the servers speak over your own transport: partition it there');
    return this.#network;
  }

  #openPlace(sid: Sid): Place {
    if (this.#closed) throw closedError();
    return this.#place(sid);
  }

  #place(sid: Sid): Place {
    const place = this.#places[sid - 1];
    if (place === undefined) throw new EnsembleError('UNKNOWN_SERVER', `there is no server ${sid}: sids are 1 to ${this.#places.length}`);
    return place;
  }
}

function infoOf({ sid, server, status }: Place): ServerInfo {
  const { leader, epoch, serving, votes } = status;
  return { sid, state: server === undefined ? 'DOWN' : status.state, leader, epoch, serving, votes, readOnly: server?.isReadOnly ?? false };
}

function closedError(): EnsembleError {
  return new EnsembleError('CLOSED', 'the ensemble was closed');
}

/** Closes a client without waiting for a server to confirm it. */
function abandon(client: Client): void {
  const controller = new AbortController();
  controller.abort();
  client.close({ signal: controller.signal }).catch(() => {});
}
