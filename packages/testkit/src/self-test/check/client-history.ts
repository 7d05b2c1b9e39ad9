/**
 * The connections, sessions and requests of all clients of a run, as seen on the wire. An "index"
 * is a position in the committed log, `ReferenceHistory.committed`.
 */

import type { ReplyMessage, Request, Txn, TxnHeader } from '@quorate/protocol';
import type { Sid } from '@quorate/zab';
import type { ProposedTxn, ReferenceHistory } from '../../check/reference-history.js';
import type { Sometimes } from '../../check/sometimes.js';
import { getOrAdd } from '../../get-or-add.js';
import { NOBODY, type ProvedIds } from './identities.js';
import { ZnodeHistory } from './znode-history.js';

/** A request that was sent. */
export interface SentRequest {
  readonly connection: WireConnection;
  readonly xid: number;
  readonly request: Request;
  /** The ids that the connection had authenticated as before this request. */
  readonly proved: ProvedIds;
  /** The highest index that any client had seen when the request was sent. */
  readonly shownBefore: number;
  reply: ReplyMessage | undefined;
}

/** One connection of a client to a server. */
export class WireConnection {
  readonly ordinal: number;
  readonly client: number;
  readonly server: Sid;
  /** True if the connection was opened for a session that belongs to another client. */
  readonly isForeign: boolean;
  session: SessionHistory | undefined;
  /** True if the server reported read-only mode in the handshake. */
  isReadOnly = false;
  /** The ids of the auth requests that were sent (`claimed`) and answered (`proved`). */
  claimed: ProvedIds = NOBODY;
  proved: ProvedIds = NOBODY;
  /** True if the client's end is open. */
  isOpen = true;
  /** The server's end, once the first message has arrived there. */
  serverEnd: { readonly isOpen: boolean } | undefined;
  /** The pending requests, oldest first. */
  readonly unanswered: SentRequest[] = [];

  constructor(ordinal: number, ends: { readonly client: number; readonly server: Sid; readonly isForeign: boolean }) {
    this.ordinal = ordinal;
    this.client = ends.client;
    this.server = ends.server;
    this.isForeign = ends.isForeign;
  }
}

/** One session, from its first mention. */
export class SessionHistory {
  readonly id: bigint;
  /** The password from the first handshake reply. */
  password: Uint8Array | undefined;
  timeoutMs = 0;
  createdIndex = -1;
  closedIndex = -1;
  /** The server incarnation that owns this session while it is local. */
  home: number | undefined;
  /** True if that server has closed the local session. */
  isOverAtHome = false;
  /** The requests, and the indexes of their txns, by xid. */
  readonly sent = new Map<number, SentRequest>();
  readonly txns = new Map<number, number>();
  lastCxid = 0;
  /** The highest index that the client has seen. */
  shown = 0;
  /** The connection of the session's latest successful handshake. */
  established: WireConnection | undefined;
  /**
   * The times at which each server learned that the client was active, directly or from a learner.
   * They ascend, and are on that server's clock.
   */
  readonly heardAtMs = new Map<Sid, number[]>();

  constructor(id: bigint) {
    this.id = id;
  }

  hear(server: Sid, nowMs: number): void {
    getOrAdd(this.heardAtMs, server, () => []).push(nowMs);
  }

  /**
   * Returns the last time before `atMs` at which the server learned that the client was active, or
   * 0. `atMs` itself is excluded, because the order of events at one instant is unknown.
   */
  lastHeard(server: Sid, atMs: number): number {
    return this.heardAtMs.get(server)?.findLast((heardMs) => heardMs < atMs) ?? 0;
  }
}

/** A committed txn, decoded. */
export interface CommittedTxn {
  readonly entry: ProposedTxn;
  readonly header: TxnHeader;
  readonly txn: Txn;
}

/** The server settings that affect which replies are correct. */
export interface Rules {
  /** True if a new session is known only to the server that created it. */
  readonly localSessions: boolean;
  readonly enforcesQuotas: boolean;
}

export class ClientHistory {
  readonly reference: ReferenceHistory;
  readonly rules: Rules;
  readonly sometimes: Sometimes;
  readonly znodes = new ZnodeHistory();
  readonly sessions = new Map<bigint, SessionHistory>();
  /** The committed txns, by index. */
  readonly txns: (CommittedTxn | undefined)[] = [undefined];
  /** The highest index that any client has seen. */
  shown = 0;
  /** For each server: the end of each of its pauses, by its beginning, on the server's clock. */
  readonly stalls = new Map<Sid, Map<number, number>>();

  constructor(reference: ReferenceHistory, sometimes: Sometimes, rules: Rules) {
    this.reference = reference;
    this.rules = rules;
    this.sometimes = sometimes;
  }

  session(id: bigint): SessionHistory {
    return getOrAdd(this.sessions, id, () => new SessionHistory(id));
  }

  /** Reports a violation. */
  fail(property: string, message: string, rule?: number): void {
    this.reference.fail(property, message, rule);
  }
}

/** Names a session in the message of a violation. */
export function nameOf(session: SessionHistory | undefined): string {
  return session === undefined ? 'no session' : `session 0x${session.id.toString(16)}`;
}
