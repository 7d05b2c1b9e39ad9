/**
 * The client-facing half of a server: connections, handshakes, sessions and requests
 * (`ServerCnxnFactory`, `FollowerRequestProcessor`).
 *
 * During an election, connections stay open and their requests wait (`leader-wait.ts` says for how
 * long). If the leader was lost, a write whose txn has not arrived has an unknown outcome, so its
 * connection is closed when the server serves again. After a hand-over the old leader will never
 * propose such writes, so they are forwarded to the new leader.
 */
import type { Clock } from '@quorate/ports';
import {
  assert,
  ErrorCode,
  epochOf,
  JuteReader,
  makeZxid,
  OpCode,
  type Request,
  type Txn,
  type TxnHeader,
  type Zxid,
} from '@quorate/protocol/internal';
import type { SessionIds } from '@quorate/session/internal';
import type { TxnResult } from '@quorate/tree';
import type { Status } from '@quorate/zab';
import type { AdminPolicy } from '../access/admin-rank.js';
import { Admission, type AdmissionOptions } from '../access/admission.js';
import type { LeaderLink } from '../leader/leader-link.js';
import { mayCreateEphemeral } from '../leader/prepare.js';
import { isWrite, type LocalOrigin } from '../messages/forwarded-request.js';
import { type HeapLimits, heapLimits } from '../messages/heap-limits.js';
import type { PendingRequest } from '../messages/pending-request.js';
import type { SessionMessage } from '../messages/session-messages.js';
import { errorOf, type WriteOutcome } from '../monitoring/audit.js';
import type { ServerCounts } from '../monitoring/server-counts.js';
import { type ConnectionInfo, Traffic } from '../monitoring/traffic.js';
import { isAnswerTo, responseTo } from '../requests/answers.js';
import { BackupReads } from '../requests/backup-reads.js';
import { ChangeReads, type ChangeReadsOptions, readsChanges } from '../requests/change-reads.js';
import { LongLists } from '../requests/long-lists.js';
import { withMembers } from '../requests/members-znode.js';
import type { MultiReadLimits } from '../requests/multi-read.js';
import { readCost } from '../requests/read-cost.js';
import { answerLocally } from '../requests/reads.js';
import type { Syncs } from '../requests/syncs.js';
import { forwardedIds, type Reports, readVirtual } from '../requests/virtual-znodes.js';
import type { Database } from '../state/database.js';
import type { WatchEvents } from '../state/watch-events.js';
import { BulkyRequests } from './bulky-requests.js';
import { ClientPort } from './client-port.js';
import { Clients } from './clients.js';
import type { ConnectedSession } from './connected-session.js';
import { ConnectionGate, type ConnectionThrottle } from './connection-throttle.js';
import { Handshakes } from './handshakes.js';
import { LeaderWait } from './leader-wait.js';
import { Load, type RequestThrottle } from './load.js';
import { LocalSessions } from './local-sessions.js';
import type { ClientLink, PortHost } from './port-host.js';
import { ReadOnlyMode } from './read-only-mode.js';
import { isInWindow, WriteWindow } from './write-window.js';

/** The server state that the front reads. */
export interface FrontHost {
  readonly database: Database;
  readonly status: Status;
}

export interface ClientFrontOptions extends AdmissionOptions, AdminPolicy, MultiReadLimits, ChangeReadsOptions {
  readonly host: FrontHost;
  readonly leader: LeaderLink;
  readonly syncs: Syncs;
  readonly watches: WatchEvents;
  readonly counts: ServerCounts;
  /** The data of the virtual znodes. Without it there are none. */
  readonly reports?: Reports | undefined;
  readonly clock: Clock;
  readonly ids: SessionIds;
  readonly tickTimeMs: number;
  /** Returns true for the only server of an ensemble. */
  readonly isAlone: () => boolean;
  /** Returns true if this server has heard votes from a quorum since it lost its leader. */
  readonly hearsQuorum: () => boolean;
  readonly minSessionTimeoutMs: number;
  readonly maxSessionTimeoutMs: number;
  readonly localSessions: boolean;
  readonly localSessionsUpgrading: boolean;
  readonly readOnlyMode: boolean;
  /**
   * The data of `/zookeeper/config` until a configuration is recorded; undefined to use the data in
   * the tree.
   */
  readonly members: Uint8Array | undefined;
  readonly heap?: HeapLimits | undefined;
  readonly requestThrottle: RequestThrottle | undefined;
  readonly connectionThrottle: ConnectionThrottle | undefined;
  /** Called when read-only mode begins. */
  readonly onReadOnly: () => void;
  /** Called when a write of a connected client is answered or loses its connection. */
  readonly onWrite?: ((outcome: WriteOutcome) => void) | undefined;
  /** Called when a client connects, and at the first message of a session after each tick. */
  readonly onActivity?: (() => void) | undefined;
  readonly onFailure: (error: Error) => void;
}

export class ClientFront {
  readonly #options: ClientFrontOptions;
  readonly #clients: Clients;
  readonly #admission: Admission;
  readonly #backups: BackupReads;
  readonly #changes: ChangeReads;
  readonly #handshakes: Handshakes;
  readonly #localSessions: LocalSessions;
  readonly #readOnly: ReadOnlyMode;
  readonly load: Load;
  readonly #writes: WriteWindow<ClientPort>;
  readonly traffic = new Traffic();
  /** The connection throttle, if one is configured. */
  readonly gate: ConnectionGate | undefined;
  readonly #leaderWait: LeaderWait;
  readonly #portHost: PortHost;
  /** True if this server has been without a leader since it last served. */
  #leaderLost = true;
  #stopped = false;

  constructor(options: ClientFrontOptions) {
    this.#options = options;
    const { host, clock, tickTimeMs, isAlone, hearsQuorum, connectionThrottle, heap = heapLimits() } = options;
    this.#clients = new Clients(clock, options.onActivity);
    this.#admission = new Admission(options, clock);
    this.#backups = new BackupReads(clock);
    this.#changes = new ChangeReads(options);
    this.#leaderWait = new LeaderWait({ clock, tickTimeMs, isAlone, hearsQuorum, onOver: () => this.#disconnectWaitingClients() });
    this.load = new Load(heap, options.requestThrottle);
    this.#writes = new WriteWindow({
      clock,
      // An observer sees its writes again only once they are committed.
      isDisabled: () => isAlone() || host.status.state === 'OBSERVING',
      wake: (port) => this.#clients.later(port),
    });
    this.#portHost = this.#makePortHost(heap);
    if (connectionThrottle !== undefined) this.gate = new ConnectionGate(connectionThrottle, clock);
    this.#localSessions = new LocalSessions({ tickTimeMs, nowMs: clock.now() });
    this.#handshakes = new Handshakes({
      host,
      leader: options.leader,
      syncs: options.syncs,
      clients: this.#clients,
      locals: this.#localSessions,
      ids: options.ids,
      clock,
      isAlone,
      localSessions: options.localSessions,
      minSessionTimeoutMs: options.minSessionTimeoutMs,
      maxSessionTimeoutMs: options.maxSessionTimeoutMs,
    });
    this.#readOnly = new ReadOnlyMode({
      host,
      handshakes: this.#handshakes,
      clients: this.#clients,
      clock,
      tickTimeMs,
      enabled: options.readOnlyMode,
      onBegun: () => this.#beginReadOnly(),
    });
  }

  get portCount(): number {
    return this.#clients.size;
  }

  get connections(): readonly ConnectionInfo[] {
    return this.#clients.ports.map(({ info }) => info);
  }

  portsOf(session: bigint): readonly ClientPort[] {
    return this.#clients.ports.filter(({ sessionId }) => sessionId === session);
  }

  /** Resets the traffic counts of every connection. */
  resetConnections(): void {
    for (const port of this.#clients.ports) port.resetTraffic();
  }

  /** Closes the chosen connections, and returns their number. */
  shedConnections(isChosen: () => boolean): number {
    const chosen = this.#clients.ports.filter(() => isChosen());
    for (const port of chosen) port.close();
    return chosen.length;
  }

  get localSessionCount(): number {
    return this.#localSessions.size;
  }

  /** True if the next tick has nothing to do for the clients, unless `onActivity` comes first. */
  get isQuiet(): boolean {
    return this.#clients.isQuiet && this.#localSessions.size === 0;
  }

  get isReadOnly(): boolean {
    return this.#readOnly.isOn;
  }

  accept(link: ClientLink): ClientPort {
    const port = new ClientPort(this.#portHost, link);
    if (this.#stopped) port.close();
    else this.#clients.add(port);
    return port;
  }

  /** Expires a local session. Returns false if this server has no such local session. */
  expireLocal(session: bigint): boolean {
    if (!this.#localSessions.end(session)) return false;
    this.#clients.disconnect(session);
    return true;
  }

  /** Returns the sessions that were active since the last call, to report to the leader. */
  takeTouched(): readonly ConnectedSession[] {
    return this.#clients.takeTouched();
  }

  /** Checks the timeouts of local sessions, handshakes, logins and read-only mode, every tick. */
  tick(): void {
    this.#clients.hearPaused();
    const { clock, counts } = this.#options;
    for (const session of this.#localSessions.expired(clock.now())) {
      counts.sessionsExpired++;
      this.#clients.disconnect(session);
    }
    counts.handshakesExpired += this.#clients.endHandshakes((port) => this.#handshakeTimeoutMs(port));
    this.#admission.logins.tick();
    this.#backups.tick();
    this.#writes.review();
    this.#readOnly.tick();
  }

  /** Closes every connection and refuses new ones. */
  stop(): void {
    this.#stopped = true;
    this.#leaderWait.end();
    this.#readOnly.stop();
    this.#changes.stop();
    this.#clients.closeAll();
  }

  /** Runs `task` without interruption: client messages wait until it returns. */
  during(task: () => void): void {
    this.#clients.begin();
    task();
    this.#clients.end();
  }

  // Changes of server state

  /** Closes the connections of all sessions, because the state they have seen was replaced. */
  onRestored(): void {
    for (const { port } of this.#clients.sessions) port.close();
  }

  /** Handles a status change. Must run before any other reaction to that change. */
  onStatus({ serving, state, sick }: Status): void {
    if (this.#readOnly.onStatus(state)) this.#clients.closeBegun();
    if (serving) return this.#leaderWait.end();
    if (sick === true) this.#leaderWait.skip();
    // During a hand-over or an epoch rollover, no other server could serve the clients either.
    if (state !== 'LOOKING') return;
    this.#leaderLost = true;
    this.#leaderWait.begin();
  }

  /** Resumes under a new leader, which may be this server. The new epoch's history is applied. */
  onTermBegun(): void {
    const { leader, syncs } = this.#options;
    // A write that is not in the history is lost. If the leader was lost too, the client may have
    // abandoned this connection, so the write must not be retried. Closing the connection tells the
    // client that the outcome is unknown.
    for (const session of this.#clients.sessions) {
      if ((this.#leaderLost && session.forwarded.length > 0) || this.#hasEnded(session)) session.port.close();
    }
    this.#leaderLost = false;
    leader.hold(this.#clients.sessions.filter(({ scope }) => scope === 'ENSEMBLE'));
    this.#revertUpgrades();
    for (const session of this.#clients.sessions) for (const pending of session.forwarded) this.#forward(session, pending);
    syncs.repeatRequests();
    this.#handshakes.restart();
  }

  /** Schedules every port to process its buffered messages. */
  runAll(): void {
    this.#clients.allLater();
  }

  // Results of requests

  get awaitsTransmission(): boolean {
    return this.#writes.isInUse;
  }

  /** Removes writes from the window once their txns are transmitted, and only wait for disks. */
  onTransmitted(payloads: readonly Uint8Array[]): void {
    for (const payload of payloads.toReversed()) {
      // The header of a txn begins with the session and the xid.
      const header = JuteReader.sharing(payload);
      const [session, xid] = [this.#clients.session(header.long()), header.int()];
      for (const write of session?.forwarded ?? []) if (write.xid === xid && isInWindow(write)) return this.#writes.onPassed(write);
    }
  }

  /** Replies to the request that produced an applied txn, if its client is connected here. */
  onApplied(header: TxnHeader, txn: Txn, result: TxnResult): void {
    const { clientId, zxid } = header;
    if (txn.type === OpCode.createSession) {
      this.#onSessionCreated(clientId, zxid);
      return;
    }
    const session = this.#clients.session(clientId);
    if (session === undefined) {
      this.#handshakes.onTxn(clientId, zxid);
      return;
    }
    const first = session.forwarded.peek();
    if (first === undefined || !isAnswerTo(first, header, txn)) {
      // The session has expired, or its client has moved to another server.
      session.port.close();
      return;
    }
    session.forwarded.shift();
    this.#writes.onPassed(first);
    const response = responseTo(first.request, txn, result);
    session.port.finish(first, zxid, result.err, response);
    this.#onWrite(clientId, first, { zxid, err: errorOf(result.err, response) });
  }

  /** Called after a run of txns has been applied. */
  onRunApplied(): void {
    this.#handshakes.onApplied();
  }

  /** Handles a session message from the leader. */
  onMessage(message: SessionMessage): void {
    if (message.type === 'renew' || message.type === 'hold') return;
    if (message.type === 'moved') {
      const session = this.#clients.session(message.session);
      if (session !== undefined && session.stamp <= message.stamp) session.port.close();
    }
    // A local session whose id collides with a global session must end.
    if (message.type === 'taken') this.expireLocal(message.session);
    this.#handshakes.onMessage(message);
  }

  #onSessionCreated(session: bigint, zxid: Zxid): void {
    // A new session gets a lower stamp than any move in its epoch.
    const stamp = makeZxid(epochOf(zxid), 0);
    this.#handshakes.onCreated(session, stamp);
    if (!this.#localSessions.onUpgraded(session)) return;
    const connected = this.#clients.session(session);
    if (connected === undefined) return;
    connected.scope = 'ENSEMBLE';
    connected.stamp = stamp;
  }

  /** Returns the address of a session's client; undefined if it is not connected here. */
  addressOf(session: bigint): string | undefined {
    return this.#clients.session(session)?.port.address || undefined;
  }

  #onWrite(session: bigint, { authIds, request }: PendingRequest, answer: WriteOutcome['answer']): void {
    if (request !== undefined) this.#options.onWrite?.({ session, authIds, request, answer });
  }

  /** Returns true if a global session is no longer in the replicated state. */
  #hasEnded({ id, scope }: ConnectedSession): boolean {
    return scope === 'ENSEMBLE' && !this.#options.host.database.sessions.has(id);
  }

  /** Reverts upgrades that were not committed. Forwarding the request again restarts them. */
  #revertUpgrades(): void {
    this.#localSessions.revertUpgrades(this.#options.clock.now());
    for (const session of this.#clients.sessions) if (session.scope === 'UPGRADING') session.scope = 'LOCAL';
  }

  #forward(session: ConnectedSession, pending: PendingRequest): void {
    const { xid, request } = pending;
    assert(request !== undefined && isWrite(request), 'only writes go to the leader');
    const authIds = forwardedIds(this.#options.host.database.tree, this.#options, pending, request);
    this.#options.leader.forward({ session: session.id, cxid: xid, authIds, request, local: this.#originOf(session, request) });
  }

  /** Describes a local session for the leader, and starts its upgrade if the request needs one. */
  #originOf(session: ConnectedSession, request: Request): LocalOrigin | undefined {
    if (session.scope !== 'LOCAL') return undefined;
    const { id, timeOut } = session;
    const upgrading = this.#options.localSessionsUpgrading && mayCreateEphemeral(request);
    if (upgrading) {
      session.scope = 'UPGRADING';
      this.#localSessions.beginUpgrade(id, timeOut);
    }
    return { timeOut, upgrading };
  }

  // Sessions

  /** True if client requests may be processed. */
  get #acceptsRequests(): boolean {
    return (this.#options.host.status.serving || this.#readOnly.isOn) && !this.#stopped;
  }

  /** Disconnects waiting clients once the wait for a leader has timed out. */
  #disconnectWaitingClients(): void {
    if (!this.#acceptsRequests) this.#clients.closeSpoken();
  }

  #beginReadOnly(): void {
    this.during(() => {
      this.#clients.closeBegun();
      this.#clients.allLater();
    });
    this.#options.onReadOnly();
  }

  #touch(session: ConnectedSession): void {
    const { id, scope } = session;
    if (scope === 'ENSEMBLE' || scope === 'UPGRADING') return this.#clients.touch(session);
    this.#localSessions.touch(id, this.#options.clock.now());
    if (scope === 'READ_ONLY') this.#readOnly.touch(id);
  }

  /** Ends a session that only this server knows. Returns false for any other session. */
  #endSession({ id, scope }: ConnectedSession): boolean {
    if (scope === 'ENSEMBLE' || scope === 'UPGRADING') return false;
    const began = this.#readOnly.end(id);
    return this.#localSessions.end(id) || began;
  }

  #onPortClosed(port: ClientPort): void {
    for (const pending of port.session?.forwarded ?? []) this.#onWrite(port.sessionId, pending, undefined);
    this.#clients.remove(port);
    this.#writes.remove(port, port.session?.forwarded ?? []);
    this.#admission.logins.remove(port);
    this.#backups.remove(port);
    this.#handshakes.onPortClosed(port);
    this.#options.watches.removeAll(port);
  }

  /** Returns how long a connection may remain without a session, in milliseconds. */
  #handshakeTimeoutMs(port: ClientPort): number {
    return this.#handshakes.timeOutOf(port) ?? this.#options.maxSessionTimeoutMs;
  }

  /** Returns an object without getters, because V8 keeps a literal with getters in a slow form. */
  #makePortHost({ bulkBytesMax }: HeapLimits): PortHost {
    return {
      isServing: () => this.#acceptsRequests,
      isRefusing: () => !this.#acceptsRequests && this.#leaderWait.isOver,
      isBusy: () => this.#clients.busy,
      lastZxid: () => this.#options.host.database.lastZxid,
      later: (port) => this.#clients.later(port),
      join: (port, connect) => {
        if (this.#readOnly.isOn) this.#readOnly.join(port, connect);
        else this.#handshakes.begin(port, connect);
      },
      forward: (session, pending) => {
        session.forwarded.push(pending);
        this.#forward(session, pending);
      },
      sync: (pending) => this.#options.syncs.add(pending),
      answer: (pending, request) => {
        if (readsChanges(request)) return this.#changes.answer(pending);
        const { host, watches, members, reports } = this.#options;
        const { tree, config } = host.database;
        const answer = answerLocally(tree, watches, pending, request, this.#options);
        if (answer.err === ErrorCode.NO_NODE)
          return (
            (reports &&
              (readVirtual(tree, reports, this.#options, pending, request) ?? this.#backups.answer(host.database, pending, request))) ??
            answer
          );
        return withMembers(answer, request, config === undefined ? members : undefined);
      },
      costOf: (request) => readCost(this.#options.host.database.tree, request),
      bulky: new BulkyRequests(this.#options.clock, bulkBytesMax),
      admission: this.#admission,
      changes: this.#changes,
      longLists: new LongLists(this.#options.clock, this.#options.onFailure),
      load: this.load,
      writes: this.#writes,
      traffic: this.traffic,
      counts: this.#options.counts,
      nowMs: () => this.#options.clock.now(),
      wallMs: () => this.#options.clock.wallNow(),
      admits: ({ sessionId }) => {
        const { counts, localSessions } = this.#options;
        const begins = localSessions ? 'local' : 'new';
        const admitted = this.gate?.admits(sessionId === 0n ? begins : 'renewed') ?? true;
        counts.connectionRequests++;
        if (sessionId !== 0n) counts.connectionRevalidations++;
        if (!admitted) counts.connectionsRejected++;
        else if (sessionId === 0n) counts.requested(OpCode.createSession);
        return admitted;
      },
      onPaused: (port, paused) => this.#clients.setPaused(port, paused),
      touch: (session) => this.#touch(session),
      endSession: (session) => this.#endSession(session),
      onPortClosed: (port) => this.#onPortClosed(port),
      fail: (error) => this.#options.onFailure(error),
    };
  }
}
