/** The events of an audit log (`AuditHelper`, `ZKAuditProvider`). */
import { ErrorCode, OpCode, type Request, type Response, type Zxid } from '@quorate/protocol';
import type { AuthIds } from '../messages/auth-ids.js';

/** The outcome of a write, reported by the server that the client is connected to. */
export interface WriteOutcome {
  readonly session: bigint;
  /** The connection's ids when the request arrived. Do not log the hash in a `digest` id. */
  readonly authIds: AuthIds;
  readonly request: Request;
  /** The result; undefined if the connection closed first, so that the outcome is unknown. */
  readonly answer: { readonly zxid: Zxid; readonly err: number } | undefined;
}

/** The end of a session, with the ephemerals that it deleted. Only the leader reports it. */
export interface SessionEnd {
  readonly session: bigint;
  readonly zxid: Zxid;
  readonly ephemerals: readonly string[];
}

/** Returns the error code of a write. A multi carries its error in its results. */
export function errorOf(err: number, response: Response | undefined): number {
  if (err !== ErrorCode.OK || response?.type !== OpCode.multi) return err;
  for (const result of response.results) if (result.type === OpCode.error && result.err !== ErrorCode.OK) return result.err;
  return ErrorCode.OK;
}
