/**
 * The state machine of one client connection: a handshake, then requests in order (`ServerCnxn`,
 * `CommitProcessor`).
 *
 * Writes go to the leader at once and are answered when their txn is applied here. A read waits for
 * the earlier writes of its connection and then sees the current tree. Replies are sent in request
 * order. A sync begins at once, and the reads behind it wait for it. A write is held until the
 * syncs before it are answered. Otherwise it could be applied before the reads in between.
 *
 *     fresh ──connect──► joining ──session applied here──► open ──► leaving ──► closed
 *
 * A port enters `leaving` on closeSession, a failed login or an unknown opcode. While the SASL
 * mechanism examines a token, the port is `authenticating` instead of `open`, and takes no message.
 */
import {
  assert,
  type ClientMessage,
  type ConnectRequest,
  type ConnectResponse,
  ErrorCode,
  type EventMessage,
  type MalformedMessage,
  OpCode,
  type ReplyMessage,
  type Request,
  type RequestMessage,
  type Response,
  type ServerMessage,
  type SyncRequest,
  type Zxid,
} from '@quorate/protocol';
import { SESSION_PASSWORD_BYTES, sessionPassword } from '@quorate/session/internal';
import type { LoginOutcome } from '../access/sasl-logins.js';
import { Fifo } from '../fifo.js';
import type { AuthIds } from '../messages/auth-ids.js';
import { isWrite } from '../messages/forwarded-request.js';
import { MESSAGE_BYTES_MIN, requestBytes } from '../messages/message-bytes.js';
import type { Connection, PendingRequest } from '../messages/pending-request.js';
import { canBeForwarded } from '../messages/sizes.js';
import { type ConnectionInfo, ConnectionTraffic } from '../monitoring/traffic.js';
import type { LongList } from '../requests/long-lists.js';
import type { LocalAnswer } from '../requests/reads.js';
import type { ConnectedSession } from './connected-session.js';
import { HeldMessages } from './held-messages.js';
import { Outbox } from './outbox.js';
import type { ClientLink, PortHost } from './port-host.js';

/**
 * The limit on a connection's outstanding requests, in bytes. One request is always allowed, and
 * requests over the limit wait in the port. A higher limit would not be faster, and the leader
 * would propose a longer run, which must be applied in one turn.
 */
export const PENDING_BYTES_MAX = 256 * 1024;

type Phase = 'fresh' | 'joining' | 'open' | 'authenticating' | 'leaving' | 'closed';

export class ClientPort implements Connection {
  readonly #host: PortHost;
  readonly #link: ClientLink;
  #phase: Phase = 'fresh';
  #session: ConnectedSession | undefined;
  #authIds: AuthIds;
  /** False until the connection has an id in a scheme that the server enforces, if any. */
  #isAdmitted: boolean;
  readonly #held: HeldMessages;
  /** Unanswered requests in arrival order. Invariant: the first one, if any, is `waiting`. */
  readonly #pending = new Fifo<PendingRequest>();
  #pendingBytes = 0;
  #unansweredSyncs = 0;
  /** Defined while a long list is built. No message is processed meanwhile. */
  #outbox: Outbox | undefined;
  /** True while a message is processed. A message received from inside `link.send` must wait. */
  #processing = false;
  readonly #traffic: ConnectionTraffic;
  readonly #since: number;
  /** The arrival time of the current message; undefined if it was not buffered. */
  #arrivedAtMs: number | undefined;

  constructor(host: PortHost, link: ClientLink) {
    this.#host = host;
    this.#link = link;
    this.#held = new HeldMessages(host, (paused) => this.#setPaused(paused));
    this.#authIds = host.admission.idsOf(link);
    this.#isAdmitted = link.isAdmitted === true || host.admission.admits(this.#authIds);
    this.#traffic = new ConnectionTraffic(host.traffic);
    this.#since = host.wallMs();
  }

  get isClosed(): boolean {
    return this.#phase === 'closed';
  }

  /** True if no message has been processed yet. */
  get isFresh(): boolean {
    return this.#phase === 'fresh';
  }

  get session(): ConnectedSession | undefined {
    return this.#session;
  }

  get sessionId(): bigint {
    return this.#session?.id ?? 0n;
  }

  get address(): string | undefined {
    return this.#link.address;
  }

  get isLocal(): boolean {
    return this.#link.isLocal === true;
  }

  /** The ids that the connection has authenticated so far. */
  get authIds(): AuthIds {
    return this.#authIds;
  }

  /** The oldest buffered message. */
  get firstHeld(): ClientMessage | undefined {
    return this.#held.first;
  }

  get info(): ConnectionInfo {
    return {
      address: this.#link.address,
      remotePort: this.#link.remotePort,
      session: this.sessionId,
      timeoutMs: this.#session?.timeOut ?? 0,
      since: this.#since,
      outstanding: this.#pending.length,
      last: this.#traffic.last,
      ...this.#traffic.counts,
    };
  }

  resetTraffic(): void {
    this.#traffic.reset();
  }

  // Called by the link

  /** Processes or buffers a message from the client. */
  receive(message: ClientMessage): void {
    if (this.#phase === 'closed' || this.#phase === 'leaving') return;
    this.#traffic.received();
    if (this.#host.isRefusing()) return this.close();
    this.heard();
    if (this.#held.length > 0 || this.#processing || this.#host.isBusy() || !this.#canProcess(message)) {
      if (!this.#held.tryPush(message)) this.close();
      if (this.#host.isBusy()) this.#host.later(this);
      return;
    }
    this.#processGuarded(message, undefined);
    if (this.#held.length > 0) this.run();
  }

  /** Keeps the session alive. Any sign of life counts, even reading a reply. */
  heard(): void {
    if (this.#session !== undefined) this.#host.touch(this.#session);
  }

  /** Releases the port after the link has closed. */
  closed(): void {
    if (this.#phase === 'closed') return;
    this.#host.counts.connectionsDropped++;
    this.#releaseResources();
  }

  #releaseResources(): void {
    this.#phase = 'closed';
    this.#held.clear();
    this.#outbox = undefined;
    while (this.#pending.length > 0) this.#shiftPending();
    this.#host.onPortClosed(this);
  }

  // Called by the server

  /** Processes as many buffered messages as possible. */
  run(): void {
    if (this.#processing) return;
    while (this.#held.length > 0 && this.#canProcess(this.#held.first as ClientMessage)) {
      const { message, sinceMs } = this.#held.shift();
      this.#processGuarded(message, sinceMs);
    }
    if (!this.isClosed) this.#held.resumeIfEmpty();
  }

  /** Completes the handshake and sends the client its session. */
  joined(session: ConnectedSession): void {
    assert(this.#phase === 'joining', 'a client joins once');
    this.#phase = 'open';
    this.#session = session;
    const { id, timeOut, standing } = session;
    this.#traffic.sent();
    this.#link.send(connectResponse({ timeOut, sessionId: id, passwd: sessionPassword(id), readOnly: standing === 'READ_ONLY' }));
    if (this.#held.length > 0) this.#host.later(this);
  }

  /** Tells the client that its session has expired, and closes. Also used for a wrong password. */
  refuse(): void {
    if (this.#phase === 'closed') return;
    this.#traffic.sent();
    this.#link.send(connectResponse({ timeOut: 0, sessionId: 0n, passwd: new Uint8Array(SESSION_PASSWORD_BYTES), readOnly: false }));
    this.close();
  }

  /** Restarts an unfinished handshake. */
  rejoin(connect: ConnectRequest): void {
    assert(this.#phase === 'joining', 'only a handshake under way begins again');
    this.#host.join(this, connect);
  }

  /** Sends a watch event. */
  sendEvent(event: EventMessage): void {
    if (this.#phase === 'closed') return;
    this.#traffic.sent();
    this.#send(event);
  }

  /** Replies to a write whose txn was applied, and then to the reads that waited for it. */
  finish(pending: PendingRequest, zxid: Zxid, err: number, response: Response | undefined): void {
    if (this.#phase === 'closed') return;
    const first = this.#shiftPending();
    assert(first === pending && pending.waiting, 'a txn answers the oldest request that waits');
    pending.waiting = false;
    this.#reply(pending, zxid, err, response);
    this.#answerReady();
    if (this.#held.length > 0) this.#host.later(this);
  }

  /** Marks a sync as done. If it overtook earlier writes, its reply still waits for theirs. */
  synced(pending: PendingRequest): void {
    if (this.#phase === 'closed') return;
    assert(pending.waiting, 'a sync is done once');
    pending.waiting = false;
    this.#answerReady();
    if (this.#held.length > 0) this.#host.later(this);
  }

  /** Sends the reply whose list has been built, and the messages that waited for it. */
  onListed(answer: LocalAnswer): void {
    const outbox = this.#outbox;
    assert(outbox !== undefined, 'a list is built for a reply in the outbox');
    outbox.complete(answer, (message) => {
      if (!this.isClosed) this.#link.send(message);
    });
    if (outbox.hasOverflown) return this.close();
    if (!outbox.isEmpty) return;
    this.#outbox = undefined;
    this.#closeWhenDone();
    if (this.#held.length > 0) this.#host.later(this);
  }

  /** Closes the connection. The client does not learn the outcome of unanswered requests. */
  close(): void {
    if (this.#phase === 'closed') return;
    this.#releaseResources();
    this.#link.close();
  }

  // Processing messages

  #canProcess(message: ClientMessage): boolean {
    if (!this.#host.isServing()) return false;
    if (this.#phase === 'fresh') return true;
    if (this.#phase !== 'open' || this.#outbox !== undefined) return false;
    if (this.#unansweredSyncs > 0 && (message.kind !== 'request' || isWrite(message.request))) return false;
    return this.#pending.length === 0 || (this.#pendingBytes < PENDING_BYTES_MAX && this.#host.load.hasRoom);
  }

  /** Processes one message. An exception is a bug, so it stops the server and not the link. */
  #processGuarded(message: ClientMessage, sinceMs: number | undefined): void {
    this.#processing = true;
    this.#arrivedAtMs = sinceMs;
    try {
      this.#processMessage(message);
    } catch (error) {
      this.#host.fail(error as Error);
    } finally {
      this.#processing = false;
    }
  }

  #processMessage(message: ClientMessage): void {
    if (this.#phase === 'fresh') {
      // The first message must be a handshake.
      if (message.kind !== 'connect' || !this.#host.admits(message)) return this.close();
      this.#phase = 'joining';
      this.#host.join(this, message);
      return;
    }
    assert(this.#phase === 'open', 'a request is taken on an open connection');
    if (!this.#isAdmitted && message.kind !== 'connect' && !isLogin(message)) return this.#turnAway(message.xid);
    switch (message.kind) {
      case 'connect':
        this.close();
        return;
      case 'malformed':
        if (message.type === OpCode.sasl) return this.#dropLogin('a SASL request is malformed');
        // An unknown opcode closes the connection, while a malformed body only fails its request. A
        // malformed addauth closes it too: the client must not continue under an identity other
        // than the one it expects.
        if (message.error.code === 'UNKNOWN_OPCODE') this.#replyAndClose(message.xid, ErrorCode.UNIMPLEMENTED);
        else if (message.type === OpCode.auth) this.#failAuthentication(message.xid, 'an addauth request is malformed');
        else this.#enqueue(this.#pendingError(message.xid, ErrorCode.MARSHALLING_ERROR));
        return;
      default:
        if (this.#waitedMs > this.#host.load.waitMsMax && mayBeThrottled(message.request)) this.#throttle(message.xid);
        else this.#processRequest(message.xid, message.request);
    }
  }

  #processRequest(xid: number, request: Request): void {
    this.#host.counts.requested(request.type);
    if (this.#openSession.standing !== 'ENSEMBLE' && this.#answerWithoutLeader(xid, request)) return;
    if (isWrite(request)) {
      if (!canBeForwarded(request)) return this.#enqueue(this.#pendingError(xid, ErrorCode.BAD_ARGUMENTS));
      const pending = this.#pendingRequest(xid, request, true);
      if (!this.#tryPush(pending)) return this.close();
      if (request.type === OpCode.closeSession) this.#phase = 'leaving';
      this.#host.forward(this.#openSession, pending);
      return;
    }
    switch (request.type) {
      case OpCode.sync:
        this.#beginSync(xid, request);
        return;
      case OpCode.auth: {
        const ids = this.#host.admission.addAuth(this.#authIds, request.scheme, request.auth);
        if (ids === undefined) return this.#failAuthentication(xid, `addauth has failed for the scheme ${JSON.stringify(request.scheme)}`);
        // The ids apply to all later requests, even to a write forwarded before this reply.
        this.#setAuthIds(ids);
        this.#enqueue(this.#pendingError(xid, ErrorCode.OK));
        return;
      }
      case OpCode.sasl:
        this.#logIn(xid, request.token);
        return;
      case OpCode.check:
        // Legal within a multi only (ZOOKEEPER-2623).
        this.#enqueue(this.#pendingError(xid, ErrorCode.UNIMPLEMENTED));
        return;
      default:
        this.#enqueue(this.#pendingRequest(xid, request, false));
    }
  }

  /**
   * Ends local sessions, and refuses requests that need the ensemble in read-only mode. Returns
   * false if the request takes the normal path.
   */
  #answerWithoutLeader(xid: number, request: Request): boolean {
    const session = this.#openSession;
    const ends = request.type === OpCode.closeSession;
    if (ends && this.#host.endSession(session)) {
      this.#replyAndClose(xid, ErrorCode.OK);
      return true;
    }
    if (session.standing !== 'READ_ONLY' || !needsEnsemble(request)) return false;
    if (ends) this.#replyAndClose(xid, ErrorCode.NOT_READ_ONLY);
    else this.#enqueue(this.#pendingError(xid, ErrorCode.NOT_READ_ONLY));
    return true;
  }

  #beginSync(xid: number, request: SyncRequest): void {
    const pending = this.#pendingRequest(xid, request, true);
    this.#push(pending, bytesOf(pending));
    this.#unansweredSyncs++;
    this.#host.sync(pending);
  }

  /** Queues a final reply with `err`. The port ignores further messages and closes after it. */
  #replyAndClose(xid: number, err: number): void {
    this.#phase = 'leaving';
    this.#enqueue(this.#pendingError(xid, err));
  }

  #failAuthentication(xid: number, reason: string): void {
    this.#noteAuthFailure(reason);
    this.#replyAndClose(xid, ErrorCode.AUTH_FAILED);
  }

  #turnAway(xid: number): void {
    this.#noteAuthFailure(this.#host.admission.demand);
    this.#replyAndClose(xid, ErrorCode.SESSION_CLOSED_REQUIRE_SASL_AUTH);
  }

  /** Closes without a reply, which a client would take for a final refusal. */
  #dropLogin(reason: string): void {
    this.#noteAuthFailure(reason);
    this.close();
  }

  #noteAuthFailure(reason: string): void {
    this.#host.counts.authFailures++;
    this.#host.admission.report({ address: this.address, session: this.sessionId, reason });
  }

  #setAuthIds(ids: AuthIds): void {
    this.#authIds = ids;
    this.#isAdmitted ||= this.#host.admission.admits(ids);
  }

  #logIn(xid: number, token: Uint8Array): void {
    this.#phase = 'authenticating';
    this.#host.admission.logins.step(this, token, (outcome) => {
      try {
        this.#onLoginOutcome(xid, outcome);
      } catch (error) {
        this.#host.fail(error as Error);
      }
    });
  }

  #onLoginOutcome(xid: number, outcome: LoginOutcome): void {
    if (outcome.type === 'abandoned') return this.#dropLogin(outcome.reason);
    assert(this.#phase === 'authenticating', 'an outcome answers a token');
    if (outcome.type === 'accepted') this.#setAuthIds(outcome.ids);
    else this.#noteAuthFailure(outcome.reason);
    const { keepsFailedClients, loginError } = this.#host.admission;
    const ends = outcome.type === 'endless' || (outcome.type === 'failed' && !keepsFailedClients);
    this.#phase = ends ? 'leaving' : 'open';
    // Java's client looks only at the token, and takes null for a failure.
    const response = { type: OpCode.sasl, token: outcome.type === 'accepted' ? outcome.token : null };
    this.#enqueue({ ...this.#pendingError(xid, ends ? loginError : ErrorCode.OK), response });
    if (this.#held.length > 0) this.#host.later(this);
  }

  #throttle(xid: number): void {
    this.#host.counts.requestsThrottled++;
    this.#enqueue(this.#pendingError(xid, ErrorCode.THROTTLED_OP));
  }

  #enqueue(pending: PendingRequest): void {
    if (this.#pending.length === 0) this.#answer(pending);
    else if (!this.#tryPush(pending)) return this.close();
    this.#closeWhenDone();
  }

  /** Answers everything up to the next request that waits. */
  #answerReady(): void {
    for (let next = this.#pending.peek(); next !== undefined && !next.waiting; next = this.#pending.peek()) {
      this.#shiftPending();
      this.#answer(next);
    }
    this.#closeWhenDone();
  }

  #answer(pending: PendingRequest): void {
    if (pending.request === undefined) {
      this.#reply(pending, this.#host.lastZxid(), pending.err, pending.response);
      return;
    }
    if (pending.request.type === OpCode.sync) this.#unansweredSyncs--;
    const { err, response, list } = this.#host.answer(pending, pending.request);
    this.#reply(pending, this.#host.lastZxid(), err, response, list);
  }

  #reply(pending: PendingRequest, zxid: Zxid, err: number, response: Response | undefined, list?: LongList): void {
    if (this.#phase === 'closed') return;
    const { xid, sinceMs, request } = pending;
    const atMs = this.#host.nowMs();
    const latencyMs = sinceMs === undefined ? 0 : atMs - sinceMs;
    this.#traffic.replied(pending, zxid, { latencyMs, atMs });
    if (request !== undefined) this.#host.counts[isWrite(request) ? 'updates' : 'reads'].add(latencyMs);
    const hasBody = err === ErrorCode.OK || request === undefined;
    const reply: ReplyMessage = { kind: 'reply', xid, zxid, err, response: hasBody ? response : undefined };
    if (list === undefined) return this.#send(reply);
    this.#outbox ??= new Outbox();
    if (this.#outbox.tryPush(reply, list)) this.#host.longLists.build(list, this);
  }

  #send(message: ServerMessage): void {
    if (this.#outbox === undefined) this.#link.send(message);
    else this.#outbox.tryPush(message);
  }

  #closeWhenDone(): void {
    if (this.#phase === 'leaving' && this.#pending.length === 0 && this.#outbox === undefined) this.close();
  }

  #pendingRequest(xid: number, request: Request, waiting: boolean): PendingRequest {
    return { port: this, xid, request, bytes: 0, sinceMs: this.#arrivedAtMs, authIds: this.#authIds, err: ErrorCode.OK, waiting };
  }

  #pendingError(xid: number, err: number): PendingRequest {
    return { port: this, xid, request: undefined, bytes: 0, sinceMs: this.#arrivedAtMs, authIds: this.#authIds, err, waiting: false };
  }

  /** Queues a request. Returns false if that would exceed the limit on large requests. */
  #tryPush(pending: PendingRequest): boolean {
    const bytes = bytesOf(pending);
    if (!this.#host.load.bears(bytes)) {
      this.#host.counts.largeRequestsRejected++;
      return false;
    }
    this.#push(pending, bytes);
    return true;
  }

  #push(pending: PendingRequest, bytes: number): void {
    pending.bytes = bytes;
    pending.sinceMs ??= this.#host.nowMs();
    this.#pending.push(pending);
    this.#pendingBytes += bytes;
    this.#host.load.begin(bytes);
  }

  #shiftPending(): PendingRequest | undefined {
    const pending = this.#pending.shift();
    if (pending === undefined) return undefined;
    this.#pendingBytes -= pending.bytes;
    this.#host.load.end(pending.bytes);
    return pending;
  }

  /** The time that the current message has spent in the buffer. */
  get #waitedMs(): number {
    return this.#arrivedAtMs === undefined ? 0 : this.#host.nowMs() - this.#arrivedAtMs;
  }

  get #openSession(): ConnectedSession {
    assert(this.#session !== undefined, 'an open connection has a session');
    return this.#session;
  }

  #setPaused(paused: boolean): void {
    this.#host.onPaused(this, paused);
    if (paused) this.#link.pause?.();
    else this.#link.resume?.();
  }
}

function bytesOf({ request }: PendingRequest): number {
  return request === undefined ? MESSAGE_BYTES_MIN : requestBytes(request);
}

/** Returns false for requests that maintain or end a session, or that a client cannot retry. */
function mayBeThrottled({ type }: Request): boolean {
  switch (type) {
    case OpCode.ping:
    case OpCode.auth:
    case OpCode.sasl:
    case OpCode.setWatches:
    case OpCode.setWatches2:
    case OpCode.closeSession:
      return false;
    default:
      return true;
  }
}

/** Returns true for requests that read-only mode refuses (`ReadOnlyRequestProcessor`). */
function needsEnsemble(request: Request): boolean {
  return isWrite(request) || request.type === OpCode.sync || request.type === OpCode.check;
}

function connectResponse(answer: Omit<ConnectResponse, 'kind' | 'protocolVersion'>): ConnectResponse {
  return { kind: 'connected', protocolVersion: 0, ...answer };
}

/** Returns true for the messages that a client may send before it is admitted. */
function isLogin(message: RequestMessage | MalformedMessage): boolean {
  const { type } = message.kind === 'request' ? message.request : message;
  return type === OpCode.auth || type === OpCode.sasl;
}
