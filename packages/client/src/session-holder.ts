/**
 * The session of a client as the application sees it: its states, its lease and its end.
 *
 * `Client` extends this class. It adds the requests to the servers.
 */

import { Backlog, type Clock, FULL_BACKLOG, inRootContext, type Random, realClock, realRandom } from '@quorate/ports/internal';
import {
  type AuthRequest,
  checkOptionsObject,
  checkSignal,
  encodeUtf8,
  FRAME_BYTES_MAX,
  ZooKeeperError,
  type Zxid,
} from '@quorate/protocol/internal';
import { type CallOptions, signalOf, takes } from './calls/arguments.js';
import { BYTES_OF } from './calls/call-memory.js';
import { warnOfUnknown } from './calls/ignored-options.js';
import { readableSession } from './calls/readable.js';
import { retryRule } from './calls/retries.js';
import { type ClientLogger, reportShortSession, reportState } from './client-log.js';
import { type ClientOptions, checkClientOptions, SESSION_TIMEOUT_MS, sessionOf } from './client-options.js';
import { chrootConnector, configPath } from './connection/chroot.js';
import type { SessionIdentity } from './connection/client-session.js';
import { type ClientState, isConnected, isFinal } from './connection/client-state.js';
import { checkChroot } from './connection/connect-string.js';
import type { Connector } from './connection/connection.js';
import { ConnectionSignal } from './connection/connection-signal.js';
import { endedError, explainAbort } from './connection/failure-reasons.js';
import { LeaseSignal } from './lease/lease-signal.js';
import { Listeners } from './listeners.js';
import { ClientMachine } from './machine/client-machine.js';
import { Dispatch } from './machine/dispatch.js';
import { PersistentWatches } from './persistent-watches/persistent-watches.js';
import { onAbort, throwIfAborted, waitFor } from './waiting/aborts.js';
import { EventStream } from './watches/event-stream.js';

/**
 * The share by which the caller of a recipe grows when its first answers come. So while it waits, 2
 * to 5 kB and half of its data count as used.
 */
const CALLER_GROWTH = 1 / 2;

/** The things from which another client with the same servers and the same rights is made. */
export interface Blueprint {
  readonly connector: Connector;
  readonly credentials: readonly Pick<AuthRequest, 'scheme' | 'auth'>[];
  /** The whole chroot, which includes that of the connector. */
  readonly chroot: string;
  readonly clock: Clock;
  readonly random: Random;
}

/** The part of a client that holds its session, over one connection at a time. */
export abstract class SessionHolder {
  readonly #machine: ClientMachine;
  /** The clock of this client. Code that is built on the client waits by this clock. */
  readonly clock: Clock;
  /**
   * The randomness of this client. Code that is built on the client draws its random numbers here.
   */
  readonly random: Random;
  /**
   * The path on the servers that this client sees as its root; `/` if that is the root of the
   * servers.
   */
  readonly chroot: string;
  /**
   * The logger of this client, if it has one. Code that is built on the client reports here what
   * fails in the background.
   */
  readonly logger: ClientLogger | undefined;
  /** @internal The session timeout that this client asks for. The servers may grant another. */
  readonly requestedTimeoutMs: number;
  /** @internal */
  readonly requestBytesMax: number;
  readonly #lease: LeaseSignal;
  readonly #connection = new ConnectionSignal();
  readonly #states = new EventStream<ClientState>();
  readonly #listeners: Listeners<[state: ClientState]>;
  /** @internal */
  protected readonly dispatch: Dispatch;
  /** @internal */
  protected readonly watches: PersistentWatches;
  readonly #connector: Connector;
  readonly #releaseConnector: (() => void) | undefined;
  /** True if the option `sessionTimeoutMs` was given. */
  readonly #reportsShortSession: boolean;
  #callers: Backlog | undefined;
  #closed: Promise<void> | undefined;

  /**
   * Makes a client, which begins to connect at once. `Client.connect` also waits until it is
   * connected.
   *
   * @throws TypeError if an option breaks the rule in its description.
   */
  constructor(options: ClientOptions) {
    checkClientOptions(options);
    const { connector, sessionTimeoutMs = SESSION_TIMEOUT_MS, session, requestBytesMax = FRAME_BYTES_MAX } = options;
    const { connectTimeoutMs, firstServer, followEnsemble, rebalance, canBeReadOnly, callsMax, callBytesMax } = options;
    const chroot = chrootOf(options);
    this.#connector = connector;
    this.logger = options.logger;
    this.requestedTimeoutMs = sessionTimeoutMs;
    this.#reportsShortSession = options.sessionTimeoutMs !== undefined;
    this.clock = options.clock ?? realClock;
    this.random = options.random ?? realRandom;
    this.chroot = chroot ?? '/';
    this.#listeners = new Listeners(this.clock);
    this.#lease = new LeaseSignal({
      keep: () => this.#machine.keepLease(),
      setGuarding: (isGuarding) => this.#machine.setGuarding(isGuarding),
    });
    this.#machine = new ClientMachine({
      connector: chroot === undefined ? connector : chrootConnector(connector, chroot),
      clock: this.clock,
      random: this.random,
      sessionTimeoutMs,
      connectTimeoutMs,
      firstServer,
      followEnsemble,
      rebalance,
      configPath: configPath(chroot),
      session: session && sessionOf(session),
      canBeReadOnly,
      callsMax,
      callBytesMax,
      pathPrefixBytes: encodeUtf8(chroot ?? '').length,
      auditsEphemerals: true,
      onState: (state) => inRootContext(() => this.#onState(state)),
      onLeaseOver: (code, _, stallMs) => inRootContext(() => this.#lease.abort(code, stallMs)),
    });
    const rule = retryRule(options.retry);
    this.requestBytesMax = requestBytesMax;
    this.dispatch = new Dispatch({ machine: this.#machine, clock: this.clock, random: this.random, requestBytesMax, chroot, rule });
    this.watches = new PersistentWatches(this.dispatch);
    this.#releaseConnector = connector.retain?.(this.logger);
    this.#machine.start();
  }

  get state(): ClientState {
    return this.#machine.state;
  }

  /**
   * @internal Runs a function whose calls, up to its first `await`, no lack of memory refuses. They
   * may be the ones that free some. The library must have counted the work that they belong to.
   */
  asOwn<T>(makeCalls: () => T): T {
    const { isOwn } = this.dispatch;
    this.dispatch.isOwn = true;
    try {
      return makeCalls();
    } finally {
      this.dispatch.isOwn = isOwn;
    }
  }

  /** @internal The backlog in which callers count who wait without a request; none for our own. */
  get callers(): Backlog | undefined {
    return this.dispatch.isOwn ? undefined : (this.#callers ??= new Backlog(this.clock, CALLER_GROWTH));
  }

  /** @internal Treats all later calls as `asOwn` does, because no application gets this client. */
  keepAsOwn(): void {
    this.dispatch.isOwn = true;
  }

  /** @internal */
  get lastZxidSeen(): Zxid {
    return this.#machine.lastZxidSeen;
  }

  /** @internal */
  get blueprint(): Blueprint {
    const { chroot, clock, random } = this;
    return { connector: this.#connector, credentials: this.#machine.credentials, chroot, clock, random };
  }

  /**
   * @internal A signal that aborts with CONNECTION_LOSS when the current connection ends, or has
   * aborted if there is none. A call with this signal is sent on no later connection.
   */
  get connectionSignal(): AbortSignal {
    return this.#connection.current(isConnected(this.state), this.disconnectReason);
  }

  /** The id of the session; `0n` before the first connection. */
  get sessionId(): bigint {
    return this.#machine.sessionId;
  }

  /**
   * The id and the password of the session. With these, another client can resume the session,
   * also in another process. `JSON.stringify` can write them. Only one client has the session at a
   * time: a server closes the connection of the former one.
   */
  get session(): SessionIdentity {
    return readableSession({ id: this.#machine.sessionId, password: this.#machine.password.slice() });
  }

  /**
   * The session timeout that the server has chosen, in milliseconds. Before the first connection it
   * is the timeout that the client asks for.
   */
  get sessionTimeoutMs(): number {
    return this.#machine.sessionTimeoutMs;
  }

  /**
   * The reason why no server is connected: the error that ended the last connection or attempt, or
   * the error that says why the session has expired. Undefined while a server is connected, and
   * before the first attempt has ended.
   */
  get disconnectReason(): Error | undefined {
    return this.#machine.disconnectReason;
  }

  /** @internal */
  get isCloseUnanswered(): boolean {
    return this.#machine.isCloseUnanswered;
  }

  /** @internal The error of the last attempt at each server, while none is connected. */
  get attemptFailures(): readonly Error[] {
    return this.#machine.attemptFailures;
  }

  /**
   * A signal that aborts before an ephemeral of this session may be gone. Bind everything to it
   * that must not go on without the ephemeral.
   *
   * The signal aborts when the session ends, when `close` is called, and when no leader has
   * answered for too long: two thirds of the session timeout after the client has sent the last
   * request that a leader has answered. Its reason is a ZooKeeperError CONNECTION_LOSS or
   * SESSION_EXPIRED. If the process stalled or the computer slept, the signal aborts before any
   * call resolves, and as soon as `aborted`, `reason` or `throwIfAborted` is used.
   *
   * An aborted signal stays aborted. Read this property again for the next signal, which is good
   * once a leader has answered.
   *
   * From the first read of this property on, the client asks the leader three times per session
   * timeout, by a `sync`. While the signal has a listener, as it does for every lock that is held,
   * the client asks twenty times. The lease then outlasts the silent loss of a server.
   */
  get leaseSignal(): AbortSignal {
    return this.#lease.current;
  }

  /**
   * An async iterable of the current state and every later one, up to a final state. A loop that is
   * more than 1,024 states behind loses the oldest.
   */
  get states(): AsyncIterable<ClientState> {
    return this.#states.from(() => this.state);
  }

  /**
   * Calls `listener` after every change of state, until the returned function is called. If a
   * function is registered twice, it is called twice, and each returned function ends one of the
   * registrations. An error that the listener throws is thrown again in a task of its own, where
   * the platform reports it.
   */
  onState(listener: (state: ClientState) => void): () => void {
    return this.#listeners.add(listener);
  }

  /**
   * Waits until a server is connected. With the option `canBeReadOnly` of the client, that may be a
   * server that only reads.
   *
   * @throws ZooKeeperError SESSION_EXPIRED or AUTH_FAILED if the client has ended or ends.
   * @throws the reason of the signal.
   */
  async connected(options?: CallOptions): Promise<void> {
    const signal = signalOf(options, takes('connected'));
    const backlog = this.state === 'CONNECTING' ? this.callers : undefined;
    if (backlog?.isFull() === true) return backlog.refuse(new ZooKeeperError('THROTTLED_OP', `connected: THROTTLED_OP, ${FULL_BACKLOG}`));
    await waitFor<void>(signal, (resolve, reject) => {
      const settle = (state: ClientState): void => {
        if (isConnected(state)) resolve();
        else if (isFinal(state)) reject(endedError(state, this.disconnectReason));
      };
      settle(this.state);
      const ignoreStates = this.onState(settle);
      backlog?.add(BYTES_OF.connected);
      return () => {
        ignoreStates();
        backlog?.add(-BYTES_OF.connected);
      };
    }).catch((error) => Promise.reject(explainAbort(error, this.disconnectReason)));
  }

  /**
   * Ends the session and deletes its ephemeral znodes, after all calls that were made before. If no
   * server is connected, the client ends at once, and the session expires after its timeout. If
   * `signal` aborts, the client ends at once too.
   *
   * @throws the reason of the signal.
   */
  async close(options?: CallOptions): Promise<void> {
    const { options: names } = takes('close');
    if (options !== undefined) checkOptionsObject('close', options, names);
    warnOfUnknown('close', options, names, this.logger);
    const signal = options?.signal;
    checkSignal(signal);
    this.#closed ??= new Promise((resolve) => this.#machine.close(resolve));
    await this.#closed.finally(onAbort(signal, () => this.#machine.abandon()));
    throwIfAborted(signal);
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  #onState(state: ClientState): void {
    this.#connection.onState(this.disconnectReason);
    reportState(this.logger, state, this.sessionId, this.disconnectReason);
    const times = { requestedMs: this.requestedTimeoutMs, grantedMs: this.sessionTimeoutMs };
    if (isConnected(state) && times.grantedMs < times.requestedMs && this.#reportsShortSession) reportShortSession(this.logger, times);
    this.#states.push(state);
    if (isFinal(state)) {
      this.#states.end();
      this.watches.end();
      this.#releaseConnector?.();
    }
    this.#listeners.callAll(state);
  }
}

/**
 * Returns the path that the client sees as its root: the client's own chroot below that of the
 * connector. Returns undefined for the root of the servers.
 */
function chrootOf({ connector, chroot }: ClientOptions): string | undefined {
  const outer = connector.chroot === undefined ? undefined : checkChroot(connector.chroot);
  const inner = chroot === undefined ? undefined : checkChroot(chroot);
  return outer === undefined || inner === undefined ? (outer ?? inner) : outer + inner;
}
