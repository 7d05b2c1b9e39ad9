/**
 * The client of one session as a state machine (ZooKeeper: class `ClientCnxn`). It has callbacks
 * only, no promises, and nothing of the platform. This file takes calls to the server, and their
 * answers back. server-link.ts gets the connections, and session-moves.ts finds better ones.
 *
 * Everything that it learns comes through a `Connector`, a `Clock` and a `Random`. So a run with
 * virtual twins of these is the same every time. Invariants:
 * - Requests are sent in the order in which they were submitted, and answered in the same order.
 *   Only the renewal of the lease may be overtaken.
 * - When a connection ends, each call that was sent and not answered fails with CONNECTION_LOSS,
 *   once, and before any later call is sent. The machine does not send it again.
 * - A call that was not sent yet waits for the next connection.
 * - A move to another member fails no call. New calls wait until the sent ones are answered.
 * - On a new connection the machine first logs in by SASL. Then it sends the credentials, the
 *   watches, and the waiting calls (ZooKeeper: `SendThread.primeConnection`). The calls wait for
 *   the audit of the ephemerals, if there is one.
 *
 * A callback may call the machine again. `submit`, `addAuth` and `close` call none before they
 * return, except that `close` calls `onLeaseOver`.
 */

import { Backlog, type Clock } from '@quorate/ports/internal';
import {
  type AddWatchMode,
  assert,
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
import { type Call, CallQueue, OwnCall } from '../calls/call.js';
import type { Watcher } from '../calls/watcher.js';
import { ClientSession } from '../connection/client-session.js';
import type { ClientState, FinalState } from '../connection/client-state.js';
import { abort, type Connection } from '../connection/connection.js';
import { expiredError, protocolError } from '../connection/failure-reasons.js';
import { Lease, type Moment } from '../lease/lease.js';
import { callListener } from '../listeners.js';
import type { Found } from '../routing/read-write-search.js';
import { WatchUpkeep } from '../watches/watch-upkeep.js';
import { type AuthCall, type AuthEntry, AuthList } from './auth-list.js';
import { CALL_BYTES_MAX, CALLS_MAX, type ClientMachineOptions } from './client-machine-options.js';
import { EphemeralAudit, GoneBackError } from './ephemeral-audit.js';
import { Heartbeat } from './heartbeat.js';
import { ServerLink } from './server-link.js';
import { SessionMoves } from './session-moves.js';

const SYNC = { type: OpCode.sync, path: '/' } as const;

/** An error takes more memory than its call, so the errors of a long backlog would not fit. */
const FAILURES_PER_TURN = 2_000;

export class ClientMachine {
  readonly #clock: Clock;
  readonly #heartbeatClock: Clock;
  readonly #closingTimeoutMs: number | undefined;
  readonly #callsMax: number;
  readonly #callBytesMax: number;
  readonly #onState: ((state: ClientState) => void) | undefined;
  readonly #session: ClientSession;
  readonly #link: ServerLink;
  readonly #moves: SessionMoves;
  readonly #heartbeat: Heartbeat;
  readonly #lease: Lease;
  readonly #watches: WatchUpkeep;
  /** Undefined unless the client audits its ephemerals. */
  readonly #audit: EphemeralAudit | undefined;
  readonly #auths: AuthList;
  /** The memory of the calls that wait. */
  readonly backlog: Backlog;

  #isStarted = false;
  #finalState: FinalState | undefined;
  /** True if the connected server can only read. */
  #readOnly = false;
  /** The calls that were submitted and not sent yet. */
  readonly #waiting: CallQueue;
  /** The calls that were sent and not answered yet, in the order of sending. */
  #sent: CallQueue;
  /** The calls of an ended connection, while their failures take several turns. */
  #failing: CallQueue | undefined;
  /** The newest sync that renews the lease. */
  #renewal: Call | undefined;
  /** True if that sync has no answer, although a later call has one. */
  #isRenewalOvertaken = false;
  /** The callbacks of `close`; undefined until it is called. */
  #closing: (() => void)[] | undefined;
  #isCloseAnswered = false;

  constructor(options: ClientMachineOptions) {
    const onLost = (reason: Error): void => this.#onLost(reason);
    const sendIfReady = (call: Call): void => this.#sendIfReady(call);
    const advanceMove = (): void => this.#advanceMove();
    this.#clock = options.clock;
    this.backlog = new Backlog(options.clock);
    this.#auths = new AuthList(this.backlog);
    this.#waiting = new CallQueue(this.backlog);
    this.#sent = new CallQueue(this.backlog);
    this.#heartbeatClock = options.connector.heartbeatClock ?? options.clock;
    this.#closingTimeoutMs = options.connector.closingTimeoutMs;
    this.#session = new ClientSession(options.sessionTimeoutMs, options.session);
    this.#callsMax = options.callsMax ?? CALLS_MAX;
    this.#callBytesMax = options.callBytesMax ?? CALL_BYTES_MAX;
    this.#onState = options.onState;
    this.#heartbeat = new Heartbeat(
      this.#heartbeatClock,
      (now) => this.#onIdle(now),
      () => onLost(new Error('nothing was heard from the server for two thirds of the session timeout')),
    );
    this.#lease = new Lease({
      clock: this.#heartbeatClock,
      onDue: () => this.#askLeader(),
      canMove: () => this.#link.serverCount > 1,
      onUnanswered: () => this.#leaveQuietServer(),
      onOver: (stallMs) => options.onLeaseOver?.(this.#isEnding ? 'SESSION_EXPIRED' : 'CONNECTION_LOSS', stallMs !== undefined, stallMs),
    });
    this.#link = new ServerLink(options, {
      session: this.#session,
      lease: this.#lease,
      doubts: (server) => this.#moves.tracker?.doubts(server) === true,
      onMessage: this.#onMessage,
      onReady: (response, handshakeAt) => this.#onReady(response, handshakeAt),
      onLost,
      onEnd: (state) => this.#enterFinalState(state),
    });
    this.#moves = new SessionMoves(options, {
      session: this.#session,
      link: this.#link,
      send: (call) => this.#send(call),
      isWaiting: () => this.#sent.length > 0,
      onMoveChange: advanceMove,
      onFound: (found) => this.#onFound(found),
      leave: onLost,
    });
    this.#watches = new WatchUpkeep(options.clock, sendIfReady, options.pathPrefixBytes);
    if (options.auditsEphemerals === true)
      this.#audit = new EphemeralAudit({ send: sendIfReady, onPassed: advanceMove, onFailed: (path) => this.#onGoneBack(path) });
  }

  get state(): ClientState {
    if (this.#finalState !== undefined) return this.#finalState;
    if (!this.#link.isReady) return 'CONNECTING';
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

  /** @internal True if the client has closed, but no server has confirmed its session's end. */
  get isCloseUnanswered(): boolean {
    return this.#finalState === 'CLOSED' && !this.#isCloseAnswered;
  }

  /**
   * The error that ended the last connection or attempt, or that says why the session has expired.
   * Undefined while a server is connected, and before the first attempt has ended.
   */
  get disconnectReason(): Error | undefined {
    return this.#link.disconnectReason;
  }

  /**
   * The error of the last attempt at each server, the oldest first; empty while a server is
   * connected.
   */
  get attemptFailures(): readonly Error[] {
    return this.#link.attemptFailures;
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
    return this.#waiting.length + this.#sent.length - (this.#moves.tracker?.pending === undefined ? 0 : 1);
  }

  /** Begins to connect. It must be called once. */
  start(): void {
    assert(!this.#isStarted && this.#finalState === undefined, 'a client starts once');
    this.#isStarted = true;
    this.#link.startExpiry();
    this.#moves.tracker?.start();
    this.#link.connect();
  }

  /**
   * Returns true if the lease of the session is good. From the first call on, the machine keeps the
   * lease renewed, and calls `onLeaseOver` when it is over.
   */
  keepLease(): boolean {
    return this.#lease.keep();
  }

  /** Notes whether anything is bound to the current lease, which is then renewed more often. */
  setGuarding(isGuarding: boolean): void {
    this.#lease.setGuarding(isGuarding);
  }

  /** Sends the request now, or as soon as a server is connected. */
  submit(call: Call): void {
    assert(call.queue === undefined && call.xid === 0, 'a call is submitted once');
    if (this.#isEnding) return this.#refuse(call, this.#refusal());
    if (!this.#hasRoomFor(call)) return this.#refuse(call, 'THROTTLED_OP');
    this.#audit?.onSubmitted(call.request);
    if (this.#link.isReady && !this.#moves.move.isOpen && !this.#holdsCalls) this.#send(call);
    else this.#waiting.push(call);
  }

  /** Returns true if the process has no memory for a further call that would wait. */
  isBacklogFull(): boolean {
    return this.backlog.isFull() && !this.#isEnding;
  }

  #hasRoomFor({ bytes }: Call): boolean {
    if (this.pending >= this.#callsMax) return false;
    const sentBytes = this.#sent.bytes - (this.#moves.tracker?.pending?.bytes ?? 0);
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
    if (this.#isEnding) return this.#refuse(call, this.#refusal());
    const entry = this.#auths.add(call);
    if (this.#link.isReady) this.#sendAuth(entry);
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
    if (this.#closing !== undefined) return void this.#closing.push(done);
    this.#closing = [done];
    this.#moves.cancel();
    this.#audit?.onDisconnected();
    // The ephemerals are gone before the answer arrives.
    this.#lease.end();
    const end = (): void => this.#enterFinalState('CLOSED');
    if (!this.#link.isReady && !this.#link.isMoving) return this.#clock.defer(end);
    const onAnswer = (): void => {
      this.#isCloseAnswered = true;
      end();
    };
    this.#waiting.push(new OwnCall({ type: OpCode.closeSession }, onAnswer));
    if (!this.#link.isReady) return;
    if (this.#closingTimeoutMs !== undefined) this.#heartbeat.start(this.#closingTimeoutMs);
    this.#sendWaiting();
  }

  /**
   * Ends the client at once and tells the server nothing, as a crash would. The session expires
   * later.
   */
  abandon(): void {
    this.#disconnect(abort);
    this.#enterFinalState('CLOSED');
  }

  // From one connection to the next

  /** The indexes by which the connector reaches each server other than the connected one. */
  get otherServers(): readonly number[] {
    const { server, rotation, serverCount } = this.#link;
    if (serverCount === rotation.size) return rotation.servers.filter((other) => other !== server);
    // A host name with several addresses gives each once in a round, and a round may have begun.
    return Array.from({ length: 2 * (serverCount - rotation.size) + 1 }, () => rotation.servers).flat();
  }

  #onReady(response: ConnectResponse, handshakeAt: Moment): void {
    const { readOnly, timeOut } = response;
    const { server } = this.#link;
    const created = this.#session.isShared ? undefined : response.sessionId;
    this.#session.onConnected(response);
    this.#readOnly = readOnly;
    this.#heartbeat.start(timeOut);
    if (!readOnly) this.#lease.connected(timeOut, handshakeAt);
    if (!readOnly && !this.#isEnding) this.#moves.seeker?.onConnected(server, timeOut);
    for (const entry of this.#auths.restart()) this.#sendAuth(entry);
    for (const request of this.#watches.rearm()) this.#link.send(Xid.setWatches, request);
    if (!readOnly && !this.#isEnding) this.#audit?.onConnected(created !== undefined);
    this.#sendWaiting();
    if (readOnly) this.#moves.search.start(this.#link.attemptMs);
    else if (!this.#isEnding) this.#moves.tracker?.onConnected(server, created);
    this.#reportState();
  }

  /**
   * Switches to the connection of a move once it is open and every sent call is answered. If no
   * such connection is open, sends the waiting calls on the current one.
   */
  #advanceMove(): void {
    if (!this.#moves.move.isOpen) return this.#sendWaiting();
    if (this.#sent.length > 0) return;
    this.#link.moveTo(this.#moves.move, () => this.#disconnect());
    this.#reportState();
  }

  /** Moves the session from a read-only server to one that takes writes. */
  #onFound(found: Found): void {
    const lost = this.#takeSent();
    this.#disconnect();
    const isLoggingIn = this.#link.takeOver(found);
    if (isLoggingIn) this.#reportState();
    this.#failLost(lost, new Error('the client has moved to a server that takes writes'));
  }

  /** Handles the end of a connection or attempt, and begins the next attempt. */
  #onLost(seen: Error): void {
    const reason = this.#link.noteFailure(seen);
    const wasReady = this.#link.isReady;
    // The client will not hear the answers, so requests that are still on their way need not
    // arrive.
    this.#disconnect(abort);
    if (this.#closing !== undefined) return this.#enterFinalState('CLOSED');
    this.#link.reconnect();
    if (!wasReady) return;
    const lost = this.#takeSent();
    this.#reportState();
    this.#failLost(lost, reason);
  }

  #takeSent(): CallQueue {
    const sent = this.#sent;
    this.#sent = new CallQueue(this.backlog);
    if (sent.length > FAILURES_PER_TURN) this.#failing = sent;
    return sent;
  }

  #failLost(lost: CallQueue, reason: Error): void {
    this.#fail(lost, 'CONNECTION_LOSS', reason, () => {
      if (this.#failing !== lost) return;
      this.#failing = undefined;
      if (this.#link.isReady) this.#advanceMove();
    });
  }

  #disconnect(close = (connection: Connection | undefined): void => connection?.close()): void {
    const connection = this.#link.release();
    this.#moves.cancel();
    this.#heartbeat.stop();
    this.#lease.disconnected();
    this.#audit?.onDisconnected();
    close(connection);
  }

  // Sending and receiving

  #send(call: Call, xid = this.#link.nextXid()): void {
    call.xid = xid;
    this.#sent.push(call);
    this.#watches.onSent(call);
    this.#moves.seeker?.onSent();
    this.#lease.sent(call.xid, this.#heartbeat.sent());
    this.#link.send(call.xid, call.request);
  }

  /** Sends a call that concerns only the current connection, unless that is gone or ending. */
  #sendIfReady(call: Call): void {
    if (this.#link.isReady && this.#closing === undefined) this.#send(call);
  }

  #sendWaiting(): void {
    if (this.#holdsCalls) return;
    for (let call = this.#waiting.shift(); call !== undefined; call = this.#waiting.shift()) this.#send(call);
  }

  #onIdle(now: number): void {
    if (this.#lease.idle()) return;
    // A ping has the xid of the pending renewal, so their replies could be confused. Send a sync.
    if (this.#renewal?.queue === this.#sent) return this.#send(new OwnCall(SYNC));
    this.#lease.sent(Xid.ping, now);
    this.#link.send(Xid.ping, { type: OpCode.ping });
  }

  /**
   * Sends the sync that renews the lease. The leader takes part in its answer. With the xid of a
   * ping, it holds up no later call at a server of Quorate.
   */
  #askLeader(): void {
    const now = this.#heartbeatClock.now();
    this.#renewal = new OwnCall(SYNC);
    this.#isRenewalOvertaken = false;
    this.#send(this.#renewal, this.#lease.awaitsPing ? this.#link.nextXid() : Xid.ping);
    this.#lease.mark(this.#renewal.xid, now);
  }

  /** Tries to renew the lease at another server, unless this one is busy with earlier calls. */
  #leaveQuietServer(): void {
    if (this.#heartbeat.isQuiet || this.#isRenewalOvertaken)
      this.#onLost(new Error('the server has stopped answering, and the lease of the session is about to end'));
  }

  #sendAuth(entry: AuthEntry): void {
    this.#auths.sent(entry);
    this.#heartbeat.sent();
    this.#link.send(Xid.auth, entry.request);
  }

  readonly #onMessage = (message: ServerMessage): void => {
    this.#heartbeat.heard();
    if (!this.#link.isReady) return this.#link.onOpening(message);
    switch (message.kind) {
      case 'reply':
        return this.#onReply(message);
      case 'event':
        return this.#onEvent(message);
      case 'connected':
        return this.#onLost(protocolError());
      default:
        return unreachable(message);
    }
  };

  #onReply(reply: ReplyMessage): void {
    this.#moves.tracker?.onReply(reply.zxid);
    switch (reply.xid) {
      case Xid.ping:
        if (this.#sent.first?.xid === Xid.ping) break;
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
    const { first } = this.#sent;
    this.#isRenewalOvertaken = first?.xid === Xid.ping && reply.xid !== Xid.ping;
    const call = this.#isRenewalOvertaken ? first?.next : first;
    // It is unknown which call this reply answers. So the replies to the other unanswered calls
    // cannot be trusted either.
    if (call === undefined || call.xid !== reply.xid) return this.#onLost(protocolError());
    this.#sent.remove(call);
    this.#lease.answered(call.xid, reply.err);
    this.#session.onSeen(reply.zxid);
    // A leader that is cut off still answers reads.
    if (!this.#isRenewalOvertaken) this.#moves.seeker?.onAnswered(this.#session.lastZxidSeen);
    this.#audit?.onReply(call.request, reply);
    this.#watches.onReply(call, reply);
    call.onReply(reply);
    if (this.#moves.move.isOpen) this.#advanceMove();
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
    this.#link.send(this.#link.nextXid(), { type: OpCode.closeSession });
    this.#enterFinalState('EXPIRED', new GoneBackError(path));
  }

  /** @param reason why the session has ended, if it has not timed out. */
  #enterFinalState(state: FinalState, reason?: Error): void {
    if (this.#finalState !== undefined) return;
    this.#finalState = state;
    this.#link.end();
    this.#disconnect();
    if (state === 'EXPIRED')
      this.#link.disconnectReason = reason ?? expiredError(this.#heartbeat.stoodStillMs, this.#link.disconnectReason);
    this.#lease.end();
    this.#watches.clear();
    this.#moves.tracker?.end();
    this.#reportState();
    const end = (): void => {
      for (const call of this.#auths.clear()) call.onFailure(this.#refusal(), this.#endReason);
      for (const done of this.#closing ?? []) done();
    };
    this.#fail(this.#sent, 'CONNECTION_LOSS', undefined, () => this.#fail(this.#waiting, this.#refusal(), this.#endReason, end));
  }

  /** Fails calls in their order. Many take several turns, in which their callers free memory. */
  #fail(calls: CallQueue, code: ErrorName, reason: Error | undefined, done?: () => void): void {
    for (let count = 0; count < FAILURES_PER_TURN; count++) {
      const call = calls.shift();
      if (call === undefined) return done?.();
      call.onFailure(code, reason);
    }
    this.#clock.defer(() => this.#fail(calls, code, reason, done));
  }

  /** True while calls must wait although a server is connected. */
  get #holdsCalls(): boolean {
    return this.#failing !== undefined || this.#audit?.isRunning === true;
  }

  get #isEnding(): boolean {
    return this.#finalState !== undefined || this.#closing !== undefined;
  }

  #refusal(): ErrorName {
    // A closed client has no session any more. ZooKeeper answers the same
    // (`ClientCnxn.conLossPacket`).
    return this.#finalState === 'AUTH_FAILED' ? 'AUTH_FAILED' : 'SESSION_EXPIRED';
  }

  /** The reason why the session has expired or the login has failed; otherwise undefined. */
  get #endReason(): Error | undefined {
    return this.#finalState === 'EXPIRED' || this.#finalState === 'AUTH_FAILED' ? this.#link.disconnectReason : undefined;
  }

  #refuse(call: Call, code: ErrorName): void {
    this.#clock.defer(() => call.onFailure(code, this.#endReason));
  }

  #reportState(): void {
    if (this.#onState !== undefined) callListener(this.#clock, this.#onState, this.state);
  }
}
