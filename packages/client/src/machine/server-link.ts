/**
 * Gets a connection for a session, and another one after each loss: the attempts and the pauses
 * between them, the handshake and the login (ZooKeeper: `SendThread.startConnect`). If that takes
 * too long, the session has expired.
 *
 * The link never gives up a connection by itself. It reports the reason, and its owner decides.
 */
import type { Clock, Timer } from '@quorate/ports';
import { assert, type ConnectResponse, handOutTo, type Request, type ServerMessage } from '@quorate/protocol/internal';
import type { ClientSession } from '../connection/client-session.js';
import type { FinalState } from '../connection/client-state.js';
import type { Connection, ConnectionHandler, Connector } from '../connection/connection.js';
import { deepestReason, protocolError, refusedError } from '../connection/failure-reasons.js';
import { type Lease, type Moment, momentOf } from '../lease/lease.js';
import type { Found } from '../routing/read-write-search.js';
import type { ServerMove } from '../routing/server-move.js';
import { ServerRotation } from '../routing/server-rotation.js';
import type { ClientMachineOptions } from './client-machine-options.js';
import { Login, type LoginFault } from './login.js';
import { nextXid } from './xid.js';

/** The machine that uses a link. */
export interface LinkOwner {
  readonly session: ClientSession;
  readonly lease: Lease;
  /** Returns true if the address of a server may lead to another ensemble. */
  readonly doubts: (server: number) => boolean;
  /** Gets each message of the current connection. Before `isReady`, it calls `onOpening`. */
  readonly onMessage: (message: ServerMessage) => void;
  readonly onReady: (response: ConnectResponse, handshakeAt: Moment) => void;
  /** Called if the connection or the attempt has failed. */
  readonly onLost: (reason: Error) => void;
  /** Called if further attempts are useless. */
  readonly onEnd: (state: FinalState) => void;
}

export class ServerLink {
  readonly rotation: ServerRotation;
  /** The index of the server of the current connection or attempt. */
  server = 0;
  /** True from the end of the handshake and the login until the next attempt. */
  isReady = false;
  /** True during the handshake of a move. */
  isMoving = false;
  /** The error that ended the last connection or attempt; undefined while a server is connected. */
  disconnectReason: Error | undefined;

  readonly #owner: LinkOwner;
  readonly #connector: Connector;
  readonly #clock: Clock;
  readonly #heartbeatClock: Clock;
  readonly #canBeReadOnly: boolean;
  /** The time that the caller waits for the first connection, in milliseconds. */
  readonly #connectTimeoutMs: number;
  #connection: Connection | undefined;
  /** The handler of the current connection. What earlier connections still report is ignored. */
  #handler: ConnectionHandler | undefined;
  /** The timer that ends the pause before the next attempt, or the current attempt. */
  #timer: Timer | undefined;
  /** The timer that makes the client end as EXPIRED if no server is connected for too long. */
  #expiryTimer: Timer | undefined;
  /** The login on the current connection, while it lasts. */
  #login: Login | undefined;
  /** The time at which the last connection became ready; undefined before the first. */
  #readyAt: number | undefined;
  /** The time at which the current attempt began. */
  #attemptBegan = 0;
  /** The time that the lease allows for the handshake of the current attempt, in milliseconds. */
  #leaseAllowsMs = Number.POSITIVE_INFINITY;
  /** The time at which the handshake of the current connection was sent. */
  #handshakeAt: Moment;
  /** The error of the last attempt at each server, by the server's index, the oldest first. */
  readonly #attemptFailures = new Map<number, Error>();
  #xid = 0;

  constructor(options: ClientMachineOptions, owner: LinkOwner) {
    this.#owner = owner;
    this.#connector = options.connector;
    this.#clock = options.clock;
    this.#heartbeatClock = options.connector.heartbeatClock ?? options.clock;
    this.#handshakeAt = momentOf(this.#heartbeatClock);
    this.#canBeReadOnly = options.canBeReadOnly ?? false;
    this.#connectTimeoutMs = options.connectTimeoutMs ?? Number.POSITIVE_INFINITY;
    this.rotation = new ServerRotation(options.connector.servers, options.random, options.firstServer);
  }

  get attemptFailures(): readonly Error[] {
    return [...this.#attemptFailures.values(), ...(this.#login === undefined ? [] : [this.#login.delay])];
  }

  /**
   * The time that an attempt may take, in milliseconds. All servers can be tried within one session
   * timeout (ZooKeeper: `connectTimeout`), and before `connect` gives up.
   */
  get attemptMs(): number {
    const callerWaitsMs = this.#readyAt === undefined ? this.#connectTimeoutMs : Number.POSITIVE_INFINITY;
    return Math.min(this.#owner.session.timeoutMs, callerWaitsMs) / this.serverCount;
  }

  /** The number of servers that the client can try. */
  get serverCount(): number {
    // A host name may have resolved to several servers. But if the connector reports the members,
    // its count includes removed servers, and the rotation has the right one.
    const resolved = this.#connector.subscribeToConfig === undefined ? this.#connector.servers : 1;
    return Math.max(resolved, this.rotation.size);
  }

  nextXid(): number {
    this.#xid = nextXid(this.#xid);
    return this.#xid;
  }

  send(xid: number, request: Request): void {
    this.#connection?.send({ kind: 'request', xid, request: handOutTo(this.#connection)(request) });
  }

  /** Begins an attempt at the next server. */
  connect(): void {
    this.#attemptBegan = this.#clock.now();
    const handler = this.#newHandler();
    this.#handler = handler;
    this.#leaseAllowsMs = this.#owner.lease.attemptMsMax;
    this.#limitAttempt(this.#handshakeMs);
    try {
      this.server = this.rotation.next();
      this.#connection = this.#connector.connect(this.server, handler);
    } catch (error) {
      // A connector throws if it is used wrongly. It would do so at each further attempt.
      this.#owner.onEnd('CLOSED');
      throw error;
    }
  }

  /** Notes why the current connection or attempt has failed. Returns the deepest known reason. */
  noteFailure(seen: Error): Error {
    const reason = deepestReason(this.#connector, seen);
    this.disconnectReason = reason;
    this.#attemptFailures.delete(this.server);
    this.#attemptFailures.set(this.server, reason);
    return reason;
  }

  /** Forgets the current connection or attempt. Returns the connection, which must be closed. */
  release(): Connection | undefined {
    const connection = this.#connection;
    this.#handler = undefined;
    this.#connection = undefined;
    this.#timer?.cancel();
    this.#login?.stop();
    this.#login = undefined;
    this.isMoving = false;
    return connection;
  }

  /** Begins the next attempt after a failure, at once or after a pause. */
  reconnect(): void {
    this.rotation.ended(this.isReady ? this.#clock.now() - (this.#readyAt as number) : 0);
    if (this.isReady) this.startExpiry();
    this.isReady = false;
    const pauseMs = this.rotation.pauseMs();
    if (pauseMs === 0) this.connect();
    else this.#timer = this.#clock.setTimer(pauseMs, () => this.connect());
  }

  /**
   * Takes the open connection of a move, and sends the handshake on it.
   *
   * @param disconnect ends the current connection.
   */
  moveTo(move: ServerMove, disconnect: () => void): void {
    const handler = this.#newHandler();
    const taken = move.take(handler);
    disconnect();
    this.#adopt(taken, handler);
    this.isMoving = true;
    this.#leaseAllowsMs = this.#owner.lease.attemptMsMax;
    this.disconnectReason = new Error('the client is moving to another member of the ensemble');
    this.#attemptBegan = this.#clock.now();
    this.startExpiry();
    handler.onOpen();
  }

  /** Goes on with a connection whose handshake is answered. Returns true if a login has begun. */
  takeOver(found: Found): boolean {
    const handler = this.#newHandler();
    this.#adopt(found, handler);
    found.handTo(handler);
    this.#handshakeAt = found.sentAt;
    this.#onConnected(found.response);
    if (this.#login === undefined) return false;
    this.disconnectReason = new Error('the client is moving to a server that takes writes');
    this.startExpiry();
    return true;
  }

  /** Handles a message that comes before the link is ready. */
  onOpening(message: ServerMessage): void {
    if (this.#login === undefined && message.kind === 'connected') this.#onConnected(message);
    else if (message.kind === 'reply' && this.#login?.awaits(message) === true) this.#login.onReply(message);
    // A server that speaks the protocol answers the handshake and the login before anything else.
    else this.#owner.onLost(protocolError());
  }

  /**
   * Starts the timer that makes the client end as EXPIRED if no server is connected for 4/3 of the
   * session timeout. By then an ensemble that serves has expired the session (ZOOKEEPER-4508).
   *
   * The time counts from the loss of the connection and not from the last message of a server. So a
   * process that stalled asks a server before it gives up.
   */
  startExpiry(): void {
    const { session, onEnd } = this.#owner;
    if (session.isShared) this.#expiryTimer = this.#clock.setTimer((session.timeoutMs * 4) / 3, () => onEnd('EXPIRED'));
  }

  /** Notes that the client has ended. */
  end(): void {
    this.isReady = false;
    this.#expiryTimer?.cancel();
  }

  get #handshakeMs(): number {
    return Math.min(this.attemptMs, this.#leaseAllowsMs);
  }

  /** Gives up the current attempt after a time, in milliseconds. */
  #limitAttempt(ms: number): void {
    this.#timer?.cancel();
    this.#timer = this.#clock.setTimer(Math.max(0, ms), () => {
      const why = this.#connection?.obstacle === undefined ? '' : `: ${this.#connection.obstacle}`;
      this.#owner.onLost(this.#login?.delay ?? new Error(`no session within ${Math.ceil(this.#handshakeMs)} ms${why}`));
    });
  }

  /** Returns a handler for a new connection. It is silent once the link has another handler. */
  #newHandler(): ConnectionHandler {
    const { session, lease, onMessage, onLost } = this.#owner;
    const handler: ConnectionHandler = {
      onOpen: () => {
        if (this.#handler !== handler) return;
        // The host name is resolved by now, and may have turned out to be several servers.
        this.#limitAttempt(this.#attemptBegan + this.#handshakeMs - this.#clock.now());
        this.#handshakeAt = momentOf(this.#heartbeatClock);
        this.#connection?.send(session.handshake(this.#canBeReadOnly));
      },
      onMessage: (message) => {
        lease.look();
        if (this.#handler === handler) onMessage(message);
      },
      onClose: (reason) => {
        lease.look();
        if (this.#handler === handler) onLost(reason ?? (this.isReady ? new Error('the server has ended the connection') : refusedError()));
      },
    };
    return handler;
  }

  /** Makes an open connection the current attempt. */
  #adopt({ server, connection }: Pick<Found, 'server' | 'connection'>, handler: ConnectionHandler): void {
    this.server = server;
    this.#connection = connection;
    this.#handler = handler;
    this.isReady = false;
  }

  #onConnected(response: ConnectResponse): void {
    const { doubts, onLost, onEnd } = this.#owner;
    if (response.timeOut <= 0) return doubts(this.server) ? onLost(new Error('the server does not know the session')) : onEnd('EXPIRED');
    assert(!this.isReady, 'a handshake ends once');
    // The handshake has told the server that this client accepts no read-only server.
    if (response.readOnly && !this.#canBeReadOnly) return onLost(new Error('the server can only read'));
    const mechanism = this.#connector.sasl;
    if (mechanism === undefined) return this.#becomeReady(response);
    this.#limitAttempt(this.attemptMs);
    this.#login = new Login({
      mechanism,
      host: this.#connection?.host ?? '',
      send: (request) => {
        this.send(this.nextXid(), request);
        return this.#xid;
      },
      onSuccess: () => this.#becomeReady(response),
      onFailure: (error, fault) => this.#onLoginFailure(error, fault),
    });
    this.#login.start();
  }

  /**
   * Ends the client, or tries again. A mechanism that has worked before may work again while the
   * session lives, as after the renewal of a ticket. One that has never worked is set up wrongly.
   */
  #onLoginFailure(error: Error, fault: LoginFault): void {
    if (fault === 'outage' || (fault === 'credentials' && this.#readyAt !== undefined)) return this.#owner.onLost(error);
    this.disconnectReason = error;
    this.#owner.onEnd('AUTH_FAILED');
  }

  #becomeReady(response: ConnectResponse): void {
    this.#login = undefined;
    this.#timer?.cancel();
    this.#expiryTimer?.cancel();
    this.rotation.connected();
    this.isMoving = false;
    this.disconnectReason = undefined;
    this.#attemptFailures.clear();
    this.isReady = true;
    this.#readyAt = this.#clock.now();
    this.#owner.onReady(response, this.#handshakeAt);
  }
}
