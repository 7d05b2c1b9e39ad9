import type { Fifo } from '@quorate/protocol/internal';
import type { Connection, PendingRequest } from '../messages/pending-request.js';
import type { OwnerStamp } from '../messages/session-messages.js';

/**
 * The scope of a session.
 *
 * - `ENSEMBLE`: a global session. All servers know it, and the leader expires it.
 * - `LOCAL`: only this server knows it and expires it.
 * - `UPGRADING`: a local session that the leader has been asked to make global.
 * - `READ_ONLY`: connected in read-only mode. This server cannot tell if the ensemble knows it.
 */
type SessionScope = 'ENSEMBLE' | 'LOCAL' | 'UPGRADING' | 'READ_ONLY';

/** A session on this server, from the handshake reply until the connection closes. */
export interface ConnectedSession {
  readonly id: bigint;
  /** The timeout negotiated on this connection, in milliseconds. */
  readonly timeOut: number;
  readonly port: Connection;
  scope: SessionScope;
  /** The stamp of the session's arrival at this server. Only global sessions use it. */
  stamp: OwnerStamp;
  /**
   * Forwarded writes that await their txns, in order. Each becomes exactly one txn, so the
   * session's next txn must match the first write. If it does not, it came through another server,
   * and the client has abandoned this connection.
   */
  readonly forwarded: Fifo<PendingRequest>;
  /** True if the client has been active since the last report to the leader. */
  touched: boolean;
}
