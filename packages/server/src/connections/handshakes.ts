/**
 * Runs the handshakes of clients (`ZooKeeperServer.processConnectRequest`,
 * `Learner.validateSession`).
 *
 * For a new session, this server picks an id, the leader proposes it, and the reply is sent once
 * the txn is applied here.
 *
 * For an existing session, the leader either moves it to this server or reports that it has ended.
 * The reply waits for a sync, which confirms that the leader has not been replaced. It also waits
 * until all earlier proposals are applied, so that no write from an earlier connection takes effect
 * later.
 *
 * A new local session (`local-sessions.ts`) opens at once. Reconnecting to it still goes through
 * the leader, because its earlier connections may have writes in flight.
 */
import type { Clock } from '@quorate/ports';
import { type ConnectRequest, NO_ZXID, OpCode, type Zxid } from '@quorate/protocol';
import { passwordMatches, type SessionIds } from '@quorate/session/internal';
import type { LeaderLink } from '../leader/leader-link.js';
import { NO_CXID } from '../leader/leadership.js';
import { NO_STAMP, type OwnerStamp, type SessionMessage } from '../messages/session-messages.js';
import type { Syncs } from '../requests/syncs.js';
import type { Database } from '../state/database.js';
import type { ClientPort } from './client-port.js';
import type { Clients } from './clients.js';
import type { LocalSessions } from './local-sessions.js';

export interface HandshakeOptions {
  readonly host: { readonly database: Database };
  readonly leader: LeaderLink;
  readonly syncs: Syncs;
  readonly clients: Clients;
  /** The sessions that this server alone knows. */
  readonly locals: LocalSessions;
  readonly ids: SessionIds;
  readonly clock: Clock;
  /** Returns true for the only server of an ensemble. */
  readonly isAlone: () => boolean;
  /** True if new sessions are local. */
  readonly localSessions: boolean;
  readonly minSessionTimeoutMs: number;
  readonly maxSessionTimeoutMs: number;
}

/**
 * The event that a handshake is waiting for.
 *
 * - CREATING: its createSession txn.
 * - ASKING: the leader's reply to `renew`.
 * - CONFIRMING: the sync that confirms the leader.
 * - APPLYING: the txns that the leader proposed before its reply.
 */
type Stage = 'CREATING' | 'ASKING' | 'CONFIRMING' | 'APPLYING';

interface Attempt {
  readonly port: ClientPort;
  readonly connect: ConnectRequest;
  readonly timeOut: number;
  readonly session: bigint;
  stage: Stage;
  /** True if a txn of the session was applied meanwhile, so the client may have moved on. */
  overtaken: boolean;
  /** The leader's reply, from CONFIRMING on: liveness, owner stamp and the zxid to wait for. */
  lives: boolean;
  stamp: OwnerStamp;
  zxid: Zxid;
}

export class Handshakes {
  readonly #options: HandshakeOptions;
  readonly #bySession = new Map<bigint, Attempt>();
  readonly #byPort = new Map<ClientPort, Attempt>();
  /** The number of attempts in the stage APPLYING. */
  #applying = 0;

  constructor(options: HandshakeOptions) {
    this.#options = options;
  }

  /** Clamps a requested session timeout to the allowed range. */
  negotiate(timeOut: number): number {
    return Math.min(Math.max(timeOut, this.#options.minSessionTimeoutMs), this.#options.maxSessionTimeoutMs);
  }

  /** Returns the session timeout of the port's handshake, or undefined if none is in progress. */
  timeOutOf(port: ClientPort): number | undefined {
    return this.#byPort.get(port)?.timeOut;
  }

  /** Returns a session id that is unused as far as this server knows, without asking the leader. */
  newLocalId(): bigint {
    for (;;) {
      const session = this.#options.ids.next();
      if (!this.#isAlive(session)) return session;
    }
  }

  begin(port: ClientPort, connect: ConnectRequest): void {
    const { host, clients, leader } = this.#options;
    // The client has seen a newer state than this server has, and must not go back in time.
    if (connect.lastZxidSeen > host.database.lastZxid) return this.#isOver(connect.sessionId) ? port.refuse() : port.close();
    const timeOut = this.negotiate(connect.timeOut);
    if (connect.sessionId === 0n) {
      this.#create(port, connect, timeOut);
      return;
    }
    // A wrong password must not disturb the session.
    if (!passwordMatches(connect.sessionId, connect.passwd)) return port.refuse();
    this.#bySession.get(connect.sessionId)?.port.close();
    clients.disconnect(connect.sessionId);
    this.#add({ port, connect, timeOut, session: connect.sessionId, stage: 'ASKING' });
    leader.renew(connect.sessionId, timeOut);
  }

  /** Handles a reply from the leader. */
  onMessage(message: SessionMessage & { readonly type: 'renewed' | 'moved' | 'taken' }): void {
    const attempt = this.#bySession.get(message.session);
    if (attempt === undefined) return;
    switch (message.type) {
      case 'renewed':
        if (attempt.stage === 'ASKING') this.#onRenewed(attempt, message);
        return;
      case 'moved':
        if (attempt.stamp <= message.stamp && (attempt.stage === 'CONFIRMING' || attempt.stage === 'APPLYING')) attempt.port.close();
        return;
      case 'taken':
        if (attempt.stage !== 'CREATING') return;
        // This server has started twice in the same millisecond, or its wall clock went back.
        this.#remove(attempt);
        this.#create(attempt.port, attempt.connect, attempt.timeOut);
        return;
    }
  }

  /** Completes the handshake whose createSession was applied. */
  onCreated(session: bigint, stamp: OwnerStamp): void {
    const attempt = this.#bySession.get(session);
    if (attempt === undefined || attempt.stage !== 'CREATING') return;
    attempt.stamp = stamp;
    this.#finish(attempt);
  }

  /**
   * Notes a txn of a session that is not connected here. The txn is either the session's move to
   * this server or its activity on another server.
   */
  onTxn(session: bigint, zxid: Zxid): void {
    const attempt = this.#bySession.get(session);
    if (attempt !== undefined && attempt.zxid !== zxid) attempt.overtaken = true;
  }

  /** Completes the handshakes that waited for the txns just applied. */
  onApplied(): void {
    if (this.#applying === 0) return;
    for (const attempt of [...this.#byPort.values()]) this.#finishIfApplied(attempt);
  }

  #onSynced(attempt: Attempt): void {
    const { session } = attempt;
    // The sync of an abandoned attempt began too early to confirm a later one.
    if (this.#bySession.get(session) !== attempt || attempt.stage !== 'CONFIRMING') return;
    if (attempt.lives || this.#options.locals.has(session)) {
      attempt.stage = 'APPLYING';
      this.#applying++;
      this.#finishIfApplied(attempt);
      return;
    }
    // This server has applied the end of the session.
    if (!this.#isAlive(session)) return attempt.port.refuse();
    // The session was created under a newer leader than the one that replied. Ask again.
    attempt.stage = 'ASKING';
    this.#options.leader.renew(session, attempt.timeOut);
  }

  /** Abandons the handshake of a closed port. */
  onPortClosed(port: ClientPort): void {
    const attempt = this.#byPort.get(port);
    if (attempt !== undefined) this.#remove(attempt);
  }

  /**
   * Restarts all handshakes, because the previous leader will not reply. If a session moved to or
   * wrote through another server meanwhile, the client has abandoned its handshake here. That
   * handshake is closed, so that it cannot take the session back.
   */
  restart(): void {
    const attempts = [...this.#byPort.values()];
    for (const attempt of attempts) this.#remove(attempt);
    for (const { port, connect, overtaken } of attempts) {
      if (overtaken) port.close();
      else if (!port.isClosed) port.rejoin(connect);
    }
  }

  #create(port: ClientPort, connect: ConnectRequest, timeOut: number): void {
    const { localSessions, locals, clock, ids, leader } = this.#options;
    if (localSessions) {
      const id = this.newLocalId();
      locals.open(id, timeOut, clock.now());
      return this.#open(port, id, timeOut, NO_STAMP);
    }
    const session = ids.next();
    this.#add({ port, connect, timeOut, session, stage: 'CREATING' });
    leader.forward({ session, cxid: NO_CXID, authIds: [], request: { type: OpCode.createSession, timeOut } });
  }

  #open(port: ClientPort, id: bigint, timeOut: number, stamp: OwnerStamp): void {
    const { locals, clock, clients } = this.#options;
    const isLocal = locals.has(id);
    if (isLocal) locals.open(id, timeOut, clock.now());
    clients.open(port, { id, timeOut, scope: isLocal ? 'LOCAL' : 'ENSEMBLE', stamp });
  }

  /**
   * Returns true if a session has certainly ended: this is the only server, and it lost the session
   * in a restart or a wipe. In an ensemble, a server that is ahead might still know it.
   */
  #isOver(session: bigint): boolean {
    return this.#options.isAlone() && session !== 0n && !this.#isAlive(session);
  }

  #isAlive(session: bigint): boolean {
    return this.#options.host.database.sessions.has(session) || this.#options.locals.has(session);
  }

  #onRenewed(attempt: Attempt, { lives, stamp, zxid }: SessionMessage & { readonly type: 'renewed' }): void {
    attempt.stage = 'CONFIRMING';
    attempt.lives = lives;
    attempt.stamp = stamp;
    attempt.zxid = zxid;
    this.#options.syncs.add(() => this.#onSynced(attempt));
  }

  #finishIfApplied(attempt: Attempt): void {
    const { database } = this.#options.host;
    if (attempt.stage !== 'APPLYING' || attempt.zxid > database.lastZxid) return;
    // The session may have ended in the meantime.
    if (this.#isAlive(attempt.session)) this.#finish(attempt);
    else attempt.port.refuse();
  }

  #finish(attempt: Attempt): void {
    this.#remove(attempt);
    this.#open(attempt.port, attempt.session, attempt.timeOut, attempt.stamp);
  }

  #add(begun: Pick<Attempt, 'port' | 'connect' | 'timeOut' | 'session' | 'stage'>): void {
    const attempt: Attempt = { ...begun, overtaken: false, lives: true, stamp: NO_STAMP, zxid: NO_ZXID };
    this.#bySession.set(attempt.session, attempt);
    this.#byPort.set(attempt.port, attempt);
  }

  #remove(attempt: Attempt): void {
    if (attempt.stage === 'APPLYING') this.#applying--;
    if (this.#bySession.get(attempt.session) === attempt) this.#bySession.delete(attempt.session);
    this.#byPort.delete(attempt.port);
  }
}
