/**
 * Checks what must happen during a calm, which is a period without faults. Requests are answered,
 * sessions of silent clients expire, and no server keeps watches for clients that are gone.
 *
 * The caller guarantees the calm from `begin` to the last check: links, disks and clocks are
 * healthy, no delayed work is left over, and no server stops serving.
 */
import { OpCode, type Zxid } from '@quorate/protocol';
import type { Sid } from '@quorate/zab';
import type { ProposedTxn } from '../../check/reference-history.js';
import { type ClientHistory, nameOf, type SentRequest, type SessionHistory, type WireConnection } from './client-history.js';
import type { Znode } from './znode-history.js';

/**
 * The deadline for a reply. Six hops (at most a sixteenth of a tick each) and two flushes on each
 * of two servers (a quarter of a tick each) take less than two ticks. A client waits at least two
 * thirds of eight ticks before it gives up.
 */
export const TICKS_TO_ANSWER = 4;

/**
 * The time by which the session of a silent client may outlive its timeout. It takes a tick for the
 * last request to be reported to the leader, one to round up the expiry time, one until the
 * leader's next check, and two to commit the closeSession txn.
 */
export const TICKS_TO_EXPIRE = 6;

/**
 * The time by which an expired container or TTL znode may outlive the sweep interval. It covers the
 * sweep itself and two ticks to commit the deletion.
 */
export const TICKS_TO_SWEEP = 4;

/** A server's own view of its connections, watches and last txn. */
export interface ServerAccount {
  readonly sid: Sid;
  /** The connections that are open at the server and have delivered a message to it. */
  readonly connections: Iterable<WireConnection>;
  readonly watchCount: number;
  readonly lastZxid: Zxid;
}

export class CalmChecker {
  readonly #history: ClientHistory;
  /** The newest unanswered request of each connection when the calm began. */
  readonly #due = new Map<WireConnection, SentRequest>();
  /** The sessions that existed when the calm began and have been silent since. */
  readonly #silent = new Set<SessionHistory>();
  /** The connections that had a session when the calm began, and no request that closes them. */
  readonly #open = new Set<WireConnection>();
  /** The sessions that another client may take over, each with its previous connection. */
  readonly #taken = new Map<SessionHistory, WireConnection>();
  /** The containers and TTL znodes that had expired when the calm began. */
  #expired: readonly (readonly [path: string, znode: Znode])[] = [];
  /** The last index of the committed log when the calm began. */
  #committed = 0;
  /**
   * The broken servers that did not serve when the calm began, because they were degraded. Such a
   * server can resume without a word from its leader, so it may be cut off and not know that yet.
   */
  #sick: readonly Sid[] = [];

  constructor(history: ClientHistory) {
    this.#history = history;
  }

  /** Begins a calm. `servers` are all servers that serve. */
  begin(servers: Iterable<ServerAccount>, sick: readonly Sid[] = []): void {
    this.#sick = sick;
    this.#due.clear();
    this.#silent.clear();
    this.#open.clear();
    const { reference, znodes, txns } = this.#history;
    this.#committed = reference.committed.length - 1;
    this.#expired = znodes.overBy(txns[this.#committed]?.header.time ?? 0);
    for (const { connections } of servers) {
      for (const connection of connections) {
        if (connection.session !== undefined && connection.isOpen && !isEnding(connection)) this.#open.add(connection);
        const youngest = connection.unanswered[connection.unanswered.length - 1];
        if (connection.session !== undefined && youngest !== undefined) this.#due.set(connection, youngest);
      }
    }
    for (const session of this.#history.sessions.values())
      if (session.createdIndex !== -1 && session.closedIndex === -1) this.#silent.add(session);
  }

  onHeard(session: SessionHistory): void {
    this.#silent.delete(session);
  }

  /** Checks, after TICKS_TO_ANSWER, that connections stayed open and requests were answered. */
  checkAnswered(servers: Iterable<ServerAccount>): void {
    for (const { server, session, isOpen } of this.#open)
      if (!isOpen)
        this.#history.fail('Undisturbed', `server ${server} closed the connection of ${nameOf(session)} although there was no fault`);
    const { committed } = this.#history.reference;
    for (const { sid, lastZxid } of servers)
      if (lastZxid < (committed[this.#committed] as ProposedTxn).zxid && !this.#sick.includes(sid))
        this.#history.fail(
          'Timeliness',
          `server ${sid} lacks a transaction that was committed ${TICKS_TO_ANSWER} ticks ago, although there was no fault`,
        );
    for (const [connection, { reply, xid }] of this.#due) {
      if (!connection.isOpen || connection.serverEnd?.isOpen !== true) continue;
      this.#history.sometimes.note('answered while all is well');
      if (reply === undefined)
        this.#history.fail(
          'Answered',
          `server ${connection.server} did not answer request ${xid} of ${nameOf(connection.session)} within ${TICKS_TO_ANSWER} ticks, although there was no fault`,
        );
    }
  }

  /** Checks, after the session timeout and TICKS_TO_EXPIRE, that silent sessions have expired. */
  checkExpired(): void {
    for (const session of this.#silent) {
      if (session.closedIndex !== -1) this.#history.sometimes.note('expired while all is well');
      else
        this.#history.fail(
          'Expiry',
          `${nameOf(session)} did not expire although its client was silent for longer than the session timeout`,
        );
    }
  }

  /** Records each session's connection before another client takes a session over. */
  beginTakeover(): void {
    this.#taken.clear();
    for (const { session, isOpen, ordinal } of this.#open)
      if (isOpen && session?.established?.ordinal === ordinal) this.#taken.set(session, session.established);
  }

  /** Forgets, after TICKS_TO_ANSWER, the sessions that have not moved to a new connection. */
  noteTaken(): void {
    for (const [session, connection] of this.#taken) if (session.established === connection) this.#taken.delete(session);
  }

  /** Checks, after another TICKS_TO_ANSWER, that the old connections are closed. */
  checkTaken(): void {
    for (const [session, { server, isOpen }] of this.#taken) {
      this.#history.sometimes.note('taken over while all is well');
      if (isOpen)
        this.#history.fail(
          'SessionExclusivity',
          `${nameOf(session)} moved to a new connection, but its old connection to server ${server} is still open`,
        );
    }
  }

  /**
   * Checks, after the sweep interval and TICKS_TO_SWEEP, that every expired znode was deleted or
   * has changed.
   */
  checkSwept(): void {
    const { znodes, reference, sometimes } = this.#history;
    for (const [path, znode] of this.#expired) {
      sometimes.note('over while all is well');
      if (znodes.at(path, reference.committed.length) === znode)
        this.#history.fail('Sweep', `${path} is an expired container or TTL znode, but was not deleted in time`);
    }
  }

  /** Checks that a server has no more watches than its connected clients hold or have requested. */
  checkWatches({ sid, connections, watchCount }: ServerAccount, known: (session: SessionHistory) => number): void {
    let max = 0;
    for (const { isOpen, session, unanswered } of connections) {
      // The client is gone, but the server does not know that yet.
      if (!isOpen) return;
      if (session === undefined) continue;
      max += known(session);
      for (const { request } of unanswered) if (request.type === OpCode.addWatch || ('watch' in request && request.watch)) max++;
    }
    this.#history.sometimes.note('watches counted');
    if (watchCount > max) this.#history.fail('WatchLeak', `server ${sid} keeps ${watchCount} watches, but its clients have at most ${max}`);
  }
}

/** Returns true if a pending request may close the connection. */
function isEnding({ unanswered }: WireConnection): boolean {
  return unanswered.some(({ request }) => request.type === OpCode.closeSession || request.type === OpCode.auth);
}
