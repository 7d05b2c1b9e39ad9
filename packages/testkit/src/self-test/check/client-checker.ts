/**
 * Checks that every reply and event that clients receive agrees with the committed log. It sees the
 * committed txns, and each client's messages in the order in which that client sees them.
 */
import {
  type AddWatchRequest,
  type AuthRequest,
  type ClientMessage,
  type ConnectRequest,
  type ConnectResponse,
  decodeTxn,
  ErrorCode,
  formatZxid,
  JuteReader,
  OpCode,
  type ReplyMessage,
  type ServerMessage,
  type WatcherRequest,
  Xid,
  type Zxid,
} from '@quorate/protocol/internal';
import type { Sid } from '@quorate/zab';
import { type ProposedTxn, type ReferenceHistory, sameBytes } from '../../check/reference-history.js';
import type { Sometimes } from '../../check/sometimes.js';
import { CalmChecker, type ServerAccount } from './calm-checker.js';
import {
  ClientHistory,
  type CommittedTxn,
  nameOf,
  type Rules,
  type SentRequest,
  type SessionHistory,
  WireConnection,
} from './client-history.js';
import { ANN, BOB, type ProvedIds } from './identities.js';
import { ReadChecker } from './read-checker.js';
import { describeError, describeRequest } from './request-model.js';
import { WatchChecker } from './watch-checker.js';
import { isWrite, WriteChecker } from './write-checker.js';

const TOUCHES_HEAD_BYTES = 4;
const TOUCH_BYTES = 12;

export class ClientChecker {
  readonly #history: ClientHistory;
  /** Returns the time on a server's own clock. */
  readonly #clockOf: (sid: Sid) => number;
  readonly #writes: WriteChecker;
  readonly #reads: ReadChecker;
  readonly #watches: WatchChecker;
  /** The checks that apply only while there are no faults. */
  readonly calm: CalmChecker;
  #connections = 0;
  /** The connect request of each connection. */
  readonly #connectRequests = new WeakMap<WireConnection, ConnectRequest>();
  /** The current incarnation of each server. The numbers are unique across servers. */
  readonly #incarnations = new Map<Sid, number>();
  #incarnationCount = 0;

  constructor(options: {
    readonly reference: ReferenceHistory;
    readonly sometimes: Sometimes;
    readonly rules: Rules;
    readonly clockOf: (sid: Sid) => number;
  }) {
    this.#history = new ClientHistory(options.reference, options.sometimes, options.rules);
    this.#clockOf = options.clockOf;
    this.#writes = new WriteChecker(this.#history);
    this.#reads = new ReadChecker(this.#history);
    this.#watches = new WatchChecker(this.#history);
    this.calm = new CalmChecker(this.#history);
  }

  /** Checks a txn that has just been delivered for the first time. */
  onCommitted(entry: ProposedTxn): void {
    const { header, txn } = decodeTxn(entry.payload);
    const committed: CommittedTxn = { entry, header, txn };
    this.#history.txns[entry.committedIndex] = committed;
    this.#writes.onCommitted(committed);
  }

  /** Notes that a server has started, without any local sessions. */
  onBegun(server: Sid): void {
    this.#incarnations.set(server, ++this.#incarnationCount);
  }

  /** Returns the record for a connection that a client has just opened. */
  onDialled(client: number, server: Sid, isForeign = false): WireConnection {
    return new WireConnection(++this.#connections, { client, server, isForeign });
  }

  /** Notes that a server has received a message on this connection. */
  onHeard(connection: WireConnection): void {
    connection.session?.hear(connection.server, this.#clockOf(connection.server));
    const session = connection.session?.id ?? this.#connectRequests.get(connection)?.sessionId ?? 0n;
    if (session !== 0n) this.calm.onHeard(this.#history.session(session));
  }

  /**
   * Notes the active sessions that a learner reports to the leader. `touches` is a jute list of
   * session ids and timeouts.
   */
  onToldOf(leader: Sid, touches: Uint8Array): void {
    const now = this.#clockOf(leader);
    for (let at = TOUCHES_HEAD_BYTES; at < touches.length; at += TOUCH_BYTES)
      this.#history.session(new JuteReader(touches, at).long()).hear(leader, now);
  }

  /** Notes that a server has resumed after a pause, which began by `sinceMs` on its clock. */
  onStalled(server: Sid, sinceMs = 0): void {
    const { stalls } = this.#history;
    stalls.set(server, (stalls.get(server) ?? new Map<number, number>()).set(sinceMs, this.#clockOf(server)));
  }

  /** Checks a leader's decision to expire a session. */
  onExpiring(session: bigint, leader: Sid, epoch: number): void {
    this.#writes.onExpiring(session, { leader, epoch, atMs: this.#clockOf(leader) });
  }

  /**
   * Checks a handshake reply from a server that has applied up to `lastZxid`. The check runs when
   * the reply is sent, because a premature reply may have become true by the time it arrives.
   */
  onHandshakeAnswered(connection: WireConnection, response: ConnectResponse, lastZxid: Zxid): void {
    const asked = this.#connectRequests.get(connection);
    if (asked === undefined) return;
    const { timeOut } = response;
    const { sessionId, lastZxidSeen } = asked;
    if (this.#isForged(asked)) {
      if (timeOut > 0) this.#history.fail('Password', `server ${connection.server} accepted a client with the wrong session password`);
      return;
    }
    if (timeOut <= 0) this.#checkRefused(sessionId, lastZxid);
    else if (response.readOnly) this.#checkReadOnlyHandshake(connection, asked);
    else this.#checkAccepted(connection, asked, response.sessionId);
    if (timeOut > 0 && lastZxidSeen > lastZxid)
      this.#history.fail(
        'SingleSystemImage',
        `server ${connection.server} accepted a client that has seen transaction ${formatZxid(lastZxidSeen)}, but has itself applied only up to ${formatZxid(lastZxid)}`,
      );
  }

  /**
   * Checks a server's claim that a session has expired. The claim is also legal for a local session
   * of another server.
   */
  #checkRefused(sessionId: bigint, lastZxid: Zxid): void {
    if (sessionId === 0n) return;
    const session = this.#history.session(sessionId);
    const { createdIndex, closedIndex } = session;
    const applied = this.#history.reference.find(lastZxid)?.committedIndex ?? -1;
    if (createdIndex === -1 || (this.#history.rules.localSessions && createdIndex > applied)) return;
    if (closedIndex === -1)
      this.#history.fail('ExpiredOnlyWhenClosed', `${nameOf(session)} was reported as expired before its expiry was committed`);
  }

  #checkReadOnlyHandshake({ server }: WireConnection, { readOnly }: ConnectRequest): void {
    this.#history.sometimes.note('taken by a server that only reads');
    if (!readOnly) this.#history.fail('ReadOnly', `read-only server ${server} accepted a client that does not allow read-only mode`);
  }

  /** Checks that a local session is resumed only at the server incarnation that created it. */
  #checkAccepted({ server }: WireConnection, { sessionId: asked }: ConnectRequest, given: bigint): void {
    const session = this.#history.session(given);
    const incarnation = this.#incarnations.get(server);
    if (session.createdIndex !== -1) return;
    if (asked === 0n) {
      session.home = incarnation;
      if (this.#history.rules.localSessions) this.#history.sometimes.note('local session begun');
    } else if (session.home !== incarnation || session.isOverAtHome) {
      this.#history.fail(
        'LocalSession',
        `server ${server} resumed the local ${nameOf(session)}, which has ended or belongs to another server`,
      );
    } else {
      this.#history.sometimes.note('local session taken up again');
    }
  }

  onSent(connection: WireConnection, message: ClientMessage): void {
    if (message.kind === 'connect') this.#connectRequests.set(connection, message);
    if (message.kind !== 'request') return;
    const { xid, request } = message;
    const { claimed } = connection;
    if (request.type === OpCode.auth) connection.claimed = idsAfterAuth(claimed, request);
    const sent: SentRequest = { connection, xid, request, proved: claimed, shownBefore: this.#history.shown, reply: undefined };
    if (request.type === OpCode.setWatches || request.type === OpCode.setWatches2) this.#watches.onSetWatches(connection, request);
    else if (xid > 0) this.#watches.onPrimed(connection);
    connection.unanswered.push(sent);
    const { session } = connection;
    if (session === undefined || xid <= 0) return;
    if (session.sent.has(xid)) this.#history.fail('AtMostOnce', `${nameOf(session)} sent two requests with xid ${xid}`);
    session.sent.set(xid, sent);
  }

  onReceived(connection: WireConnection, message: ServerMessage): void {
    if (message.kind === 'connected') this.#onConnected(connection, message);
    else if (message.kind === 'event') this.#watches.onEvent(connection, message);
    else this.#onReply(connection, message);
  }

  onLost(connection: WireConnection): void {
    connection.isOpen = false;
    this.#watches.onLost(connection);
  }

  checkAnswered(servers: readonly ServerAccount[]): void {
    this.calm.checkAnswered(servers);
    for (const server of servers) this.calm.checkWatches(server, (session) => this.#watches.count(session));
  }

  finish(): void {
    this.#writes.finish();
  }

  #onConnected(connection: WireConnection, response: ConnectResponse): void {
    const connect = this.#connectRequests.get(connection);
    if (response.timeOut <= 0) {
      if (connection.isForeign && connect !== undefined && this.#isForged(connect))
        this.#history.sometimes.note('session kept from who does not');
      return;
    }
    const asked = connect?.sessionId ?? 0n;
    const session = this.#history.session(response.sessionId);
    session.password ??= response.passwd;
    if (asked !== 0n && asked !== response.sessionId)
      this.#history.fail('SessionLifetime', `a client that asked to resume a different session was given ${nameOf(session)}`);
    connection.session = session;
    connection.isReadOnly = response.readOnly;
    // A read-only server cannot fence off the requests that the client sent to other servers.
    if (response.readOnly) return;
    if (session.createdIndex === -1 && !this.#history.rules.localSessions)
      this.#history.fail('SessionLifetime', `${nameOf(session)} was given to a client before its creation was committed`);
    this.#noteMove(session, connection);
    session.established = connection;
  }

  #isForged({ sessionId, passwd }: ConnectRequest): boolean {
    const { password } = this.#history.session(sessionId);
    return sessionId !== 0n && password !== undefined && !sameBytes(passwd, password);
  }

  #noteMove({ established }: SessionHistory, connection: WireConnection): void {
    const { sometimes } = this.#history;
    if (connection.isForeign) sometimes.note('session taken over by who knows its password');
    if (established === undefined || established.server === connection.server) return;
    sometimes.note('session moved to another server');
    if (established.unanswered.some(({ request }) => isWrite(request.type))) sometimes.note('session moved while a write was under way');
  }

  #onReply(connection: WireConnection, reply: ReplyMessage): void {
    const { session, unanswered } = connection;
    const [first] = unanswered;
    const overtakesRenewal = first?.xid === Xid.ping && first.request.type === OpCode.sync && reply.xid !== Xid.ping;
    const sent = overtakesRenewal ? unanswered.splice(1, 1)[0] : unanswered.shift();
    if (session === undefined || sent === undefined || sent.xid !== reply.xid)
      return this.#history.fail(
        'FifoClientOrder',
        `${nameOf(session)} received the reply to request ${reply.xid}, but expected ${sent === undefined ? 'no reply' : `the reply to request ${sent.xid}`}`,
      );
    sent.reply = reply;
    // A client that takes over a session has not seen what the owner saw, and sends no requests.
    if (connection.isForeign) return;
    const index = this.#reads.onShown(session, reply);
    if (index < 0) return;
    if (reply.xid === Xid.setWatches) this.#watches.onSetWatchesReply(connection, index);
    else this.#watches.onShown(connection, index);
    const { request } = sent;
    const { type } = request;
    if (connection.isReadOnly && needsEnsemble(type)) {
      this.#onReadOnlyReply(sent, reply.err);
    } else if (isWrite(type)) {
      this.#writes.onReply(sent);
    } else if (type === OpCode.sync) {
      this.#reads.onSync(sent, index);
    } else if (type === OpCode.auth) {
      this.#onAuthReply(connection, request as AuthRequest, reply.err);
    } else if (type === OpCode.addWatch) {
      this.#watches.onAddWatch(connection, request as AddWatchRequest, reply.err, index);
    } else if (type === OpCode.checkWatches || type === OpCode.removeWatches) {
      this.#watches.onWatcher(connection, request as WatcherRequest, reply.err);
    } else if (reply.xid > 0) {
      if (connection.isReadOnly) this.#history.sometimes.note('read answered without a leader');
      this.#reads.onReply(sent, index);
      this.#watches.onRead(sent, index);
    }
  }

  /** Checks that a read-only server refuses writes and syncs, except closing a local session. */
  #onReadOnlyReply({ connection, request }: SentRequest, err: number): void {
    const { session } = connection;
    const isOwn = request.type === OpCode.closeSession && session?.createdIndex === -1;
    if (err !== ErrorCode.NOT_READ_ONLY && !(isOwn && err === ErrorCode.OK))
      this.#history.fail(
        'ReadOnly',
        `${nameOf(session)}: a read-only server answered ${describeRequest(request)} with ${describeError(err)} instead of NOT_READ_ONLY`,
      );
    this.#history.sometimes.note('refused: NOT_READ_ONLY');
  }

  /** Checks the reply to an auth request. From now on the new identity certainly applies. */
  #onAuthReply(connection: WireConnection, request: AuthRequest, err: number): void {
    const expected = request.scheme === 'digest' ? ErrorCode.OK : ErrorCode.AUTH_FAILED;
    if (err !== expected)
      this.#history.fail(
        'AuthRequest',
        `${nameOf(connection.session)}: auth with the scheme ${request.scheme} returned ${describeError(err)} instead of ${describeError(expected)}`,
      );
    connection.proved = idsAfterAuth(connection.proved, request);
    this.#history.sometimes.note(err === ErrorCode.OK ? 'identity proved' : 'proof refused');
  }
}

/** Returns true if a read-only server must refuse requests of this type. */
function needsEnsemble(type: number): boolean {
  return isWrite(type) || type === OpCode.sync;
}

/** Returns the ids of a connection after one more auth request. */
function idsAfterAuth(ids: ProvedIds, { scheme, auth }: AuthRequest): ProvedIds {
  const identity = scheme === 'digest' ? [ANN, BOB].find((one) => sameBytes(one.auth, auth)) : undefined;
  return identity === undefined || ids.includes(identity.id) ? ids : [...ids, identity.id];
}
