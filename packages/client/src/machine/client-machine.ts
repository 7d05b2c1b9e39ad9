/**
 * The client of one session as a state machine (ZooKeeper: class `ClientCnxn`). It has callbacks
 * only, no promises, and nothing of the platform.
 *
 * Everything that it learns comes through a `Connector`, a `Clock` and a `Random`. So a run with
 * virtual twins of these is the same every time. Invariants:
 * - Requests are sent in the order in which they were submitted, and answered in the same order.
 * - When a connection ends, each call that was sent and not answered fails with CONNECTION_LOSS,
 *   once. The machine does not send it again.
 * - A call that was not sent yet waits for the next connection.
 * - A move to another member fails no call. New calls wait until the sent ones are answered.
 * - On a new connection the machine first logs in by SASL. Then it sends the credentials, the
 *   watches, and the waiting calls (ZooKeeper: `SendThread.primeConnection`). The calls wait for
 *   the audit of the ephemerals, if there is one.
 *
 * A callback may call the machine again. `submit`, `addAuth` and `close` call none before they
 * return, except that `close` calls `onLeaseOver`.
 */

import type { Clock, Timer } from '@quorate/ports';
import {
  type AddWatchMode,
  assert,
  CONFIG_PATH,
  type ConnectResponse,
  ErrorCode,
  type ErrorName,
  type EventMessage,
  OpCode,
  type ReplyMessage,
  type ServerMessage,
  unreachable,
  type WatcherRequest,
  Xid,
  type Zxid,
} from '@quorate/protocol/internal';
import { type Call, CallQueue } from '../calls/call.js';
import { type Watcher } from '../calls/watcher.js';
import { ClientSession } from '../connection/client-session.js';
import type { ClientState, FinalState } from '../connection/client-state.js';
import { abort, type Connection, type ConnectionHandler, type Connector } from '../connection/connection.js';
import { deepestReason, expiredError, refusedError } from '../connection/failure-reasons.js';
import { Lease, type Moment, momentOf } from '../lease/lease.js';
import { callListener } from '../listeners.js';
import { EnsembleTracker } from '../routing/ensemble-tracker.js';
import { LeaderSeeker } from '../routing/leader-seeker.js';
import { type Found, ReadWriteSearch } from '../routing/read-write-search.js';
import { ServerMove } from '../routing/server-move.js';
import { ServerRotation } from '../routing/server-rotation.js';
import { WatchUpkeep } from '../watches/watch-upkeep.js';
import { type AuthCall, type AuthEntry, AuthList } from './auth-list.js';
import { CALL_BYTES_MAX, CALLS_MAX, type ClientMachineOptions } from './client-machine-options.js';
import { CloseCall } from './close-call.js';
import { EphemeralAudit, GoneBackError } from './ephemeral-audit.js';
import { Heartbeat } from './heartbeat.js';
import { LeaseCall } from './lease-call.js';
import { Login, type LoginFault } from './login.js';
import { nextXid } from './xid.js';

/** The state of the machine's one connection. `READY` follows the handshake and the login. */
type Phase = 'NEW' | 'PAUSING' | 'OPENING' | 'READY' | 'ENDED';

export class ClientMachine {
  readonly #connector: Connector;
  readonly #clock: Clock;
  readonly #heartbeatClock: Clock;
  readonly #callsMax: number;
  readonly #callBytesMax: number;
  readonly #onState: ((state: ClientState) => void) | undefined;
  readonly #rotation: ServerRotation;
  readonly #heartbeat: Heartbeat;
  readonly #lease: Lease;
  readonly #search: ReadWriteSearch;
  /** Undefined unless the client follows its ensemble. */
  readonly #tracker: EnsembleTracker | undefined;
  /** Undefined unless the client prefers the leader. */
  readonly #seeker: LeaderSeeker | undefined;
  readonly #move: ServerMove;
  /** Undefined unless the client audits its ephemerals. */
  readonly #audit: EphemeralAudit | undefined;
  readonly #canBeReadOnly: boolean;
  readonly #watches: WatchUpkeep;
  readonly #session: ClientSession;
  /** The time that the caller waits for a connection, in milliseconds; Infinity after the first. */
  #connectTimeoutMs: number;
  readonly #auths = new AuthList();

  #phase: Phase = 'NEW';
  #finalState: FinalState | undefined;
  #connection: Connection | undefined;
  /** The handler of the current connection. What earlier connections still report is ignored. */
  #handler: ConnectionHandler | undefined;
  /** The timer that ends the pause before the next attempt, or the current attempt. */
  #timer: Timer | undefined;
  /** The timer that makes the client end as EXPIRED if no server is connected for too long. */
  #expiryTimer: Timer | undefined;
  /** The login on the current connection, while it lasts. The phase is `OPENING` then. */
  #login: Login | undefined;
  #hasBeenReady = false;
  #readyAt = 0;
  /** The time at which the current attempt began. */
  #attemptBegan = 0;
  /** The time at which the handshake of the current connection was sent. */
  #handshakeAt: Moment;

  /** The error that ended the last connection or attempt; undefined while a server is connected. */
  #disconnectReason: Error | undefined;
  /**
   * The error of the last attempt at each server, by the server's index, the oldest first. Empty
   * while a server is connected.
   */
  readonly #attemptFailures = new Map<number, Error>();
  /** The index of the server of the current connection or attempt. */
  #server = 0;
  /** True if the connected server can only read. */
  #readOnly = false;
  /** True during the handshake of a move. */
  #isMoving = false;
  #xid = 0;
  /** The calls that were submitted and not sent yet. */
  readonly #waiting = new CallQueue();
  /** The calls that were sent and not answered yet, in the order of sending. */
  #sent = new CallQueue();
  #closeCall: CloseCall | undefined;

  constructor(options: ClientMachineOptions) {
    this.#connector = options.connector;
    this.#clock = options.clock;
    this.#heartbeatClock = options.connector.heartbeatClock ?? options.clock;
    this.#handshakeAt = momentOf(this.#heartbeatClock);
    this.#session = new ClientSession(options.sessionTimeoutMs, options.session);
    this.#connectTimeoutMs = options.connectTimeoutMs ?? Number.POSITIVE_INFINITY;
    this.#callsMax = options.callsMax ?? CALLS_MAX;
    this.#callBytesMax = options.callBytesMax ?? CALL_BYTES_MAX;
    this.#onState = options.onState;
    this.#rotation = new ServerRotation(options.connector.servers, options.random, options.firstServer);
    this.#heartbeat = new Heartbeat(
      this.#heartbeatClock,
      (now) => this.#onIdle(now),
      () => this.#onLost(new Error('nothing was heard from the server for two thirds of the session timeout')),
    );
    this.#lease = new Lease({
      clock: this.#heartbeatClock,
      onDue: () => this.#askLeader(),
      onOver: () =>
        options.onLeaseOver?.(this.#finalState !== undefined || this.#closeCall !== undefined ? 'SESSION_EXPIRED' : 'CONNECTION_LOSS'),
    });
    this.#watches = new WatchUpkeep(options.clock, (call) => this.#sendIfReady(call), options.pathPrefixBytes);
    this.#canBeReadOnly = options.canBeReadOnly ?? false;
    this.#search = new ReadWriteSearch({
      connector: options.connector,
      clock: options.clock,
      random: options.random,
      rotation: this.#rotation,
      handshake: () => this.#session.handshake(false),
      onFound: (found) => this.#onFound(found),
    });
    this.#move = new ServerMove(options.connector, options.clock, () => this.#advanceMove());
    this.#tracker = this.#newTracker(options);
    this.#seeker = this.#newSeeker(options);
    this.#audit = options.auditsEphemerals === true ? this.#newAudit() : undefined;
  }

  #newAudit(): EphemeralAudit {
    return new EphemeralAudit({
      send: (call) => this.#sendIfReady(call),
      onPassed: () => this.#advanceMove(),
      onFailed: (path) => this.#onGoneBack(path),
    });
  }

  #newTracker(options: ClientMachineOptions): EnsembleTracker | undefined {
    const { connector, random, followEnsemble = true, rebalance = false, configPath = CONFIG_PATH } = options;
    if (!followEnsemble || connector.indexOfMember === undefined) return undefined;
    return new EnsembleTracker({
      connector,
      random,
      rebalance,
      path: configPath,
      rotation: this.#rotation,
      send: (call) => this.#send(call),
      move: (targets) => this.#move.start(targets, this.#attemptMs),
    });
  }

  #newSeeker({ connector: { findLeader }, clock, random, firstServer }: ClientMachineOptions): LeaderSeeker | undefined {
    if (findLeader === undefined) return undefined;
    return new LeaderSeeker({
      findLeader,
      clock,
      random,
      leader: firstServer,
      isWaiting: () => this.#sent.length > 0,
      move: (server) => {
        this.#rotation.postpone(server);
        this.#move.start([server], this.#attemptMs);
      },
      leave: () => this.#onLost(new Error('the leader has not answered for a sixth of the session timeout')),
    });
  }

  get state(): ClientState {
    if (this.#finalState !== undefined) return this.#finalState;
    if (this.#phase !== 'READY') return 'CONNECTING';
    return this.#readOnly ? 'CONNECTED_READ_ONLY' : 'CONNECTED';
  }

  /**
   * The id of the session; `0n` before the first connection. A session that has begun at a
   * read-only server exists only there, so the client gets another one from the first server that
   * takes writes.
   */
  get sessionId(): bigint {
    return this.#session.id;
  }

  /**
   * The password of the session, 16 bytes; zeros before the first connection. Callers must not
   * write to it.
   */
  get password(): Uint8Array {
    return this.#session.password;
  }

  /**
   * The session timeout, in milliseconds, as the server has chosen it. Before the first connection
   * it is the timeout that the client asks for.
   */
  get sessionTimeoutMs(): number {
    return this.#session.timeoutMs;
  }

  /**
   * The error that ended the last connection or attempt, or that says why the session has expired.
   * Undefined while a server is connected, and before the first attempt has ended.
   */
  get disconnectReason(): Error | undefined {
    return this.#disconnectReason;
  }

  /**
   * The error of the last attempt at each server, the oldest first; empty while a server is
   * connected.
   */
  get attemptFailures(): readonly Error[] {
    return [...this.#attemptFailures.values(), ...(this.#login === undefined ? [] : [this.#login.delay])];
  }

  /** The highest zxid that this client has seen. */
  get lastZxidSeen(): Zxid {
    return this.#session.lastZxidSeen;
  }

  /** The zxid up to which every watch event had arrived when the current connection began. */
  get eventsToldUpTo(): Zxid {
    return this.#watches.toldUpTo;
  }

  /** The number of calls that wait to be sent or to be answered. */
  get pending(): number {
    return this.#waiting.length + this.#sent.length - (this.#tracker?.pending === undefined ? 0 : 1);
  }

  /** Begins to connect. It must be called once. */
  start(): void {
    assert(this.#phase === 'NEW', 'a client starts once');
    this.#startExpiry();
    this.#tracker?.start();
    this.#connect();
  }

  /**
   * Returns true if the lease of the session is good. From the first call on, the machine keeps the
   * lease renewed, and calls `onLeaseOver` when it is over.
   */
  keepLease(): boolean {
    return this.#lease.keep();
  }

  /** Sends the request now, or as soon as a server is connected. */
  submit(call: Call): void {
    assert(call.queue === undefined && call.xid === 0, 'a call is submitted once');
    if (this.#finalState !== undefined || this.#closeCall !== undefined) return this.#refuse(call, this.#refusal());
    if (!this.#hasRoomFor(call)) return this.#refuse(call, 'THROTTLED_OP');
    this.#audit?.onSubmitted(call.request);
    if (this.#phase === 'READY' && !this.#move.isOpen && this.#audit?.isRunning !== true) this.#send(call);
    else this.#waiting.push(call);
  }

  #hasRoomFor({ bytes }: Call): boolean {
    if (this.pending >= this.#callsMax) return false;
    const sentBytes = this.#sent.bytes - (this.#tracker?.pending?.bytes ?? 0);
    return this.pending === 0 || this.#waiting.bytes + sentBytes + bytes <= this.#callBytesMax;
  }

  get credentials(): AuthList['requests'] {
    return this.#auths.requests;
  }

  /**
   * Authenticates this connection and every later one. The call is answered when a server has
   * accepted the credentials. If a server refuses them, the client ends in AUTH_FAILED.
   */
  addAuth(call: AuthCall): void {
    if (this.#finalState !== undefined || this.#closeCall !== undefined) return this.#refuse(call, this.#refusal());
    const entry = this.#auths.add(call);
    if (this.#phase === 'READY') this.#sendAuth(entry);
  }

  /**
   * Gives up a call: its caller is no longer interested. The call is not sent if that can still be
   * prevented. Its watch is not registered, and is removed from the server.
   *
   * @returns true if the call was not sent. It then has no outcome. Otherwise its outcome will
   * still come.
   */
  withdraw(call: Call): boolean {
    call.watcher = undefined;
    if (call.request.type === OpCode.auth) return this.#auths.withdraw(call as AuthCall);
    if (call.queue !== this.#waiting) return false;
    this.#waiting.remove(call);
    return true;
  }

  /**
   * Removes the one-shot watches of a watcher at a path, without an event. The server's watch is
   * removed once no watcher needs it.
   */
  unwatch(path: string, watcher: Watcher): void {
    this.#watches.unwatch(path, watcher);
  }

  /** Unsubscribes a watcher from a persistent watch. The server keeps the watch. */
  forget(path: string, mode: AddWatchMode, watcher: Watcher): void {
    this.#watches.forget(path, mode, watcher);
  }

  /**
   * Removes watches in the client only, so that it does not set them again on later connections.
   * Returns true if there were any.
   */
  drop(request: WatcherRequest): boolean {
    return this.#watches.drop(request, this.#session.lastZxidSeen);
  }

  /**
   * Ends the session on the server, after everything that was submitted before, and then the
   * connection. If no server is connected, the client ends at once, and the session expires later.
   *
   * @param done is called when the client has ended, in any final state.
   */
  close(done: () => void): void {
    if (this.#finalState !== undefined) return this.#clock.defer(done);
    if (this.#closeCall !== undefined) return void this.#closeCall.done.push(done);
    this.#closeCall = new CloseCall(() => this.#enterFinalState('CLOSED'));
    this.#closeCall.done.push(done);
    this.#cancelMoves();
    this.#audit?.onDisconnected();
    // The ephemerals are gone before the answer arrives.
    this.#lease.end();
    if (this.#phase !== 'READY' && !this.#isMoving) return this.#clock.defer(() => this.#enterFinalState('CLOSED'));
    this.#waiting.push(this.#closeCall);
    if (this.#phase === 'READY') this.#sendWaiting();
  }

  /**
   * Ends the client at once and tells the server nothing, as a crash would. The session expires
   * later.
   */
  abandon(): void {
    this.#disconnect(abort);
    this.#enterFinalState('CLOSED');
  }

  // Connecting

  #connect(): void {
    this.#phase = 'OPENING';
    this.#attemptBegan = this.#clock.now();
    const handler = this.#newHandler();
    this.#handler = handler;
    this.#limitAttempt(this.#attemptMs);
    try {
      this.#server = this.#rotation.next();
      this.#connection = this.#connector.connect(this.#server, handler);
    } catch (error) {
      // A connector throws if it is used wrongly. It would do so at each further attempt.
      this.#enterFinalState('CLOSED');
      throw error;
    }
  }

  /** Gives up the current attempt after a time, in milliseconds. */
  #limitAttempt(ms: number): void {
    this.#timer?.cancel();
    this.#timer = this.#clock.setTimer(Math.max(0, ms), () =>
      this.#onLost(this.#login?.delay ?? new Error(`no session within ${Math.ceil(this.#attemptMs)} ms`)),
    );
  }

  /**
   * Returns a handler for a new connection. It ignores what the connection reports once the machine
   * has another handler.
   */
  #newHandler(): ConnectionHandler {
    const handler: ConnectionHandler = {
      onOpen: () => {
        if (this.#handler !== handler) return;
        // The host name is resolved by now, and may have turned out to be several servers.
        this.#limitAttempt(this.#attemptBegan + this.#attemptMs - this.#clock.now());
        this.#handshakeAt = momentOf(this.#heartbeatClock);
        this.#connection?.send(this.#session.handshake(this.#canBeReadOnly));
      },
      onMessage: (message) => {
        this.#lease.look();
        if (this.#handler === handler) this.#onMessage(message);
      },
      onClose: (reason) => {
        this.#lease.look();
        if (this.#handler !== handler) return;
        this.#onLost(reason ?? (this.#phase === 'OPENING' ? refusedError() : new Error('the server has ended the connection')));
      },
    };
    return handler;
  }

  /**
   * The time that an attempt may take, in milliseconds. All servers can be tried within one session
   * timeout (ZooKeeper: `connectTimeout`), and before `connect` gives up.
   */
  get #attemptMs(): number {
    // A host name may have resolved to several servers. But if the connector reports the members,
    // its count includes removed servers, and the rotation has the right one.
    const resolved = this.#connector.subscribeToConfig === undefined ? this.#connector.servers : 1;
    return Math.min(this.#session.timeoutMs, this.#connectTimeoutMs) / Math.max(resolved, this.#rotation.size);
  }

  #onConnected(message: ConnectResponse): void {
    if (message.timeOut <= 0 && this.#tracker?.doubts(this.#server)) return this.#onLost(new Error('the server does not know the session'));
    if (message.timeOut <= 0) return this.#enterFinalState('EXPIRED');
    assert(this.#phase === 'OPENING', 'a handshake ends once');
    // The handshake has told the server that this client accepts no read-only server.
    if (message.readOnly && !this.#canBeReadOnly) return this.#onLost(new Error('the server can only read'));
    const mechanism = this.#connector.sasl;
    if (mechanism === undefined) return this.#becomeReady(message);
    this.#limitAttempt(this.#attemptMs);
    this.#login = new Login({
      mechanism,
      host: this.#connection?.host ?? '',
      send: (request) => {
        this.#xid = nextXid(this.#xid);
        this.#connection?.send({ kind: 'request', xid: this.#xid, request });
        return this.#xid;
      },
      onSuccess: () => this.#becomeReady(message),
      onFailure: (error, fault) => this.#onLoginFailure(error, fault),
    });
    this.#login.start();
  }

  /**
   * Ends the client, or tries again. A mechanism that has worked before may work again while the
   * session lives, as after the renewal of a ticket. One that has never worked is set up wrongly.
   */
  #onLoginFailure(error: Error, fault: LoginFault): void {
    if (fault === 'outage' || (fault === 'mechanism' && this.#hasBeenReady)) return this.#onLost(error);
    this.#disconnectReason = error;
    this.#enterFinalState('AUTH_FAILED');
  }

  #becomeReady(message: ConnectResponse): void {
    this.#login = undefined;
    this.#hasBeenReady = true;
    this.#timer?.cancel();
    this.#expiryTimer?.cancel();
    this.#expiryTimer = undefined;
    this.#connectTimeoutMs = Number.POSITIVE_INFINITY;
    const created = this.#session.isShared ? undefined : message.sessionId;
    this.#session.onConnected(message);
    this.#rotation.connected();
    this.#isMoving = false;
    this.#readOnly = message.readOnly;
    this.#disconnectReason = undefined;
    this.#attemptFailures.clear();
    this.#phase = 'READY';
    this.#readyAt = this.#clock.now();
    this.#heartbeat.start(message.timeOut);
    if (!message.readOnly) this.#lease.connected(message.timeOut, this.#handshakeAt);
    if (!message.readOnly && this.#closeCall === undefined) this.#seeker?.onConnected(this.#server, message.timeOut);
    for (const entry of this.#auths.restart()) this.#sendAuth(entry);
    for (const request of this.#watches.rearm()) this.#connection?.send({ kind: 'request', xid: Xid.setWatches, request });
    if (!message.readOnly && this.#closeCall === undefined) this.#audit?.onConnected(created !== undefined);
    this.#sendWaiting();
    if (message.readOnly) this.#search.start(this.#attemptMs);
    else if (this.#closeCall === undefined) this.#tracker?.onConnected(this.#server, created);
    this.#reportState();
  }

  /**
   * Switches to the connection of a move once it is open and every sent call is answered. If no
   * such connection is open, sends the waiting calls on the current one.
   */
  #advanceMove(): void {
    if (!this.#move.isOpen) return this.#sendWaiting();
    if (this.#sent.length > 0) return;
    const handler = this.#newHandler();
    const { server, connection } = this.#move.take(handler);
    this.#disconnect();
    this.#adopt(server, connection, handler);
    this.#isMoving = true;
    this.#disconnectReason = new Error('the client is moving to another member of the ensemble');
    this.#attemptBegan = this.#clock.now();
    this.#startExpiry();
    handler.onOpen();
    this.#reportState();
  }

  /** Makes an open connection the current attempt. */
  #adopt(server: number, connection: Connection, handler: ConnectionHandler): void {
    this.#server = server;
    this.#connection = connection;
    this.#handler = handler;
    this.#phase = 'OPENING';
  }

  /**
   * Moves the session to a server that takes writes, which was found while a read-only server was
   * connected.
   */
  #onFound({ server, connection, response, lastZxidSeen, sentAt, handTo }: Found): void {
    if (response.timeOut <= 0 && this.#tracker?.doubts(server)) {
      connection.close();
      return this.#search.start(this.#attemptMs);
    }
    // Since the handshake was sent, the read-only server has shown newer data. The other server may
    // be behind that, so it has to answer another handshake.
    if (response.timeOut > 0 && this.#session.lastZxidSeen > lastZxidSeen) {
      connection.close();
      return this.#onLost(new Error('a server that takes writes may not have everything yet that the client has read'));
    }
    const lost = this.#sent;
    this.#sent = new CallQueue();
    this.#disconnect();
    const handler = this.#newHandler();
    this.#adopt(server, connection, handler);
    handTo(handler);
    this.#handshakeAt = sentAt;
    this.#onConnected(response);
    if (this.#login !== undefined) {
      this.#disconnectReason = new Error('the client is moving to a server that takes writes');
      this.#startExpiry();
      this.#reportState();
    }
    fail(lost, 'CONNECTION_LOSS', new Error('the client has moved to a server that takes writes'));
  }

  /** Handles the end of a connection or attempt, and begins the next attempt. */
  #onLost(seen: Error): void {
    const reason = deepestReason(this.#connector, seen);
    this.#disconnectReason = reason;
    this.#attemptFailures.delete(this.#server);
    this.#attemptFailures.set(this.#server, reason);
    const wasReady = this.#phase === 'READY';
    // The client will not hear the answers, so requests that are still on their way need not
    // arrive.
    this.#disconnect(abort);
    if (this.#closeCall !== undefined) return this.#enterFinalState('CLOSED');
    this.#rotation.ended(wasReady ? this.#clock.now() - this.#readyAt : 0);
    if (wasReady) this.#startExpiry();
    const pauseMs = this.#rotation.pauseMs();
    if (pauseMs === 0) {
      this.#connect();
    } else {
      this.#phase = 'PAUSING';
      this.#timer = this.#clock.setTimer(pauseMs, () => this.#connect());
    }
    if (!wasReady) return;
    const lost = this.#sent;
    this.#sent = new CallQueue();
    this.#reportState();
    fail(lost, 'CONNECTION_LOSS', reason);
  }

  #disconnect(close = (connection: Connection | undefined): void => connection?.close()): void {
    const connection = this.#connection;
    this.#handler = undefined;
    this.#connection = undefined;
    this.#timer?.cancel();
    this.#login?.stop();
    this.#login = undefined;
    this.#isMoving = false;
    this.#cancelMoves();
    this.#heartbeat.stop();
    this.#lease.disconnected();
    this.#audit?.onDisconnected();
    close(connection);
  }

  /** Stops everything that could take the session from this connection to another. */
  #cancelMoves(): void {
    this.#search.stop();
    this.#move.stop();
    this.#tracker?.onDisconnected();
    this.#seeker?.onDisconnected();
  }

  /**
   * Starts the timer that makes the client end as EXPIRED if no server is connected for 4/3 of the
   * session timeout. By then an ensemble that serves has expired the session (ZOOKEEPER-4508).
   *
   * The time counts from the loss of the connection and not from the last message of a server. So a
   * process that stalled asks a server before it gives up.
   */
  #startExpiry(): void {
    if (!this.#session.isShared) return;
    this.#expiryTimer = this.#clock.setTimer((this.#session.timeoutMs * 4) / 3, () => this.#enterFinalState('EXPIRED'));
  }

  // Sending and receiving

  #send(call: Call): void {
    this.#xid = call.xid = nextXid(this.#xid);
    this.#sent.push(call);
    this.#watches.onSent(call);
    this.#seeker?.onSent();
    this.#lease.sent(call.xid, this.#heartbeat.sent());
    this.#connection?.send({ kind: 'request', xid: call.xid, request: call.request });
  }

  /** Sends a call that concerns only the current connection, unless that is gone or ending. */
  #sendIfReady(call: Call): void {
    if (this.#phase === 'READY' && this.#closeCall === undefined) this.#send(call);
  }

  #sendWaiting(): void {
    if (this.#audit?.isRunning === true) return;
    for (let call = this.#waiting.shift(); call !== undefined; call = this.#waiting.shift()) this.#send(call);
  }

  #onIdle(now: number): void {
    if (this.#lease.idle()) return;
    this.#lease.sent(Xid.ping, now);
    this.#connection?.send(pingMessage);
  }

  #askLeader(): void {
    const now = this.#heartbeatClock.now();
    this.#send(new LeaseCall());
    this.#lease.mark(this.#xid, now);
  }

  #sendAuth(entry: AuthEntry): void {
    this.#auths.sent(entry);
    this.#heartbeat.sent();
    this.#connection?.send({ kind: 'request', xid: Xid.auth, request: entry.request });
  }

  #onMessage(message: ServerMessage): void {
    this.#heartbeat.heard();
    if (this.#login !== undefined)
      return message.kind === 'reply' && this.#login.awaits(message) ? this.#login.onReply(message) : this.#onLost(protocolError());
    if (message.kind === 'connected') return this.#phase === 'OPENING' ? this.#onConnected(message) : this.#onLost(protocolError());
    // A server that speaks the protocol answers the handshake before it sends anything else.
    if (this.#phase !== 'READY') return this.#onLost(protocolError());
    switch (message.kind) {
      case 'reply':
        return this.#onReply(message);
      case 'event':
        return this.#onEvent(message);
      default:
        return unreachable(message);
    }
  }

  #onReply(reply: ReplyMessage): void {
    this.#tracker?.onReply(reply.zxid);
    switch (reply.xid) {
      case Xid.ping:
        return this.#lease.answered(Xid.ping, reply.err);
      case Xid.auth:
        return this.#onAuthReply(reply);
      case Xid.setWatches:
        // The next connection sets the watches again.
        if (!this.#watches.onRearmed(reply)) this.#onLost(new Error('the server has not set the watches again'));
        return;
      default:
        break;
    }
    const call = this.#sent.first;
    // It is unknown which call this reply answers. So the replies to the other unanswered calls
    // cannot be trusted either.
    if (call === undefined || call.xid !== reply.xid) return this.#onLost(protocolError());
    this.#sent.remove(call);
    this.#lease.answered(call.xid, reply.err);
    this.#session.onSeen(reply.zxid);
    this.#seeker?.onAnswered(this.#session.lastZxidSeen);
    this.#audit?.onReply(call.request, reply);
    this.#watches.onReply(call, reply);
    call.onReply(reply);
    if (this.#move.isOpen) this.#advanceMove();
  }

  #onAuthReply(reply: ReplyMessage): void {
    if (reply.err !== ErrorCode.OK) return this.#enterFinalState('AUTH_FAILED');
    for (const call of this.#auths.answered()) call.onReply(reply);
  }

  #onEvent(message: EventMessage): void {
    this.#session.onSeen(message.zxid);
    this.#audit?.onEvent(message);
    this.#watches.onEvent(message);
  }

  // Ending

  /** Ends the session, which is the only sure way to be rid of what it has given up before. */
  #onGoneBack(path: string): void {
    this.#connection?.send({ kind: 'request', xid: nextXid(this.#xid), request: { type: OpCode.closeSession } });
    this.#enterFinalState('EXPIRED', new GoneBackError(path));
  }

  /** @param reason why the session has ended, if it has not timed out. */
  #enterFinalState(state: FinalState, reason?: Error): void {
    if (this.#finalState !== undefined) return;
    this.#phase = 'ENDED';
    this.#finalState = state;
    this.#disconnect();
    if (state === 'EXPIRED') this.#disconnectReason = reason ?? expiredError(this.#heartbeat.stoodStillMs, this.#disconnectReason);
    this.#expiryTimer?.cancel();
    this.#lease.end();
    this.#watches.clear();
    this.#tracker?.end();
    const closeCall = this.#closeCall;
    if (closeCall?.queue !== undefined) closeCall.queue.remove(closeCall);
    this.#reportState();
    fail(this.#sent, 'CONNECTION_LOSS');
    fail(this.#waiting, this.#refusal(), this.#endReason);
    for (const call of this.#auths.clear()) call.onFailure(this.#refusal(), this.#endReason);
    for (const done of closeCall?.done ?? []) done();
  }

  #refusal(): ErrorName {
    // A closed client has no session any more. ZooKeeper answers the same
    // (`ClientCnxn.conLossPacket`).
    return this.#finalState === 'AUTH_FAILED' ? 'AUTH_FAILED' : 'SESSION_EXPIRED';
  }

  /** The reason why the session has expired or the login has failed; otherwise undefined. */
  get #endReason(): Error | undefined {
    return this.#finalState === 'EXPIRED' || this.#finalState === 'AUTH_FAILED' ? this.#disconnectReason : undefined;
  }

  #refuse(call: Call, code: ErrorName): void {
    this.#clock.defer(() => call.onFailure(code, this.#endReason));
  }

  #reportState(): void {
    if (this.#onState !== undefined) callListener(this.#clock, this.#onState, this.state);
  }
}

const pingMessage = { kind: 'request', xid: Xid.ping, request: { type: OpCode.ping } } as const;

function fail(calls: CallQueue, code: ErrorName, reason?: Error): void {
  for (let call = calls.shift(); call !== undefined; call = calls.shift()) call.onFailure(code, reason);
}

function protocolError(): Error {
  return new Error('the server does not keep to the protocol');
}
