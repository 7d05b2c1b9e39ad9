import type { Zxid } from '@quorate/protocol';
import type { Sid } from '@quorate/zab';

/**
 * The part of Zab that a server uses: a `Replica`, or a test double that commits by itself. It
 * never calls back from inside a call.
 */
export interface Broadcast {
  /** The zxid of the next `propose`. Only valid on a serving leader. */
  readonly nextZxid: Zxid;
  /** Proposes a txn. Only valid on a serving leader. */
  propose(payload: Uint8Array): Zxid;
  /** Sends a request from a serving learner to the leader, in order with `revalidate`. */
  request(payload: Uint8Array): void;
  /** Sends a session message from a serving learner to the leader. */
  revalidate(payload: Uint8Array): void;
  /** Sends a session message from the leader to a learner. */
  answerRevalidate(to: Sid, payload: Uint8Array): void;
  /** Calls `onSynced(tag)` once every txn committed so far is applied on this serving server. */
  sync(tag: number): void;
  /** Replaces the state of a serving learner with a snapshot from the leader (`restore`). */
  renew(): void;
}
