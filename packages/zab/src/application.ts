import type { Zxid } from '@quorate/protocol';
import type { Run } from './log.js';
import type { Sid } from './membership/config.js';
import type { ConfigReader } from './membership/config-history.js';

/** Any result but a promise. A method that is declared `void` would accept an async function. */
type NoPromise = ReturnType<() => void> | null | boolean | number | bigint | string | symbol | (object & { readonly then?: never });

/**
 * The replicated state machine on top of Zab. The driver calls its methods one at a time, and never
 * from inside a call to the driver. It waits for no promise, so it refuses an async `deliver`,
 * `snapshot` or `restore`.
 */
export interface Application {
  /**
   * Applies txns that are committed and durable. They arrive in zxid order, each exactly once since
   * the start or the last `restore`. This method must not fail. It may keep the payloads, but must
   * not change them: the log holds the same bytes. `payload.toString()` returns the text of one,
   * unless `copyBytes` is false.
   */
  deliver(run: Run): NoPromise;
  /**
   * Returns the whole state as of the last delivered txn, in pieces of any size. Pieces of about
   * 64 KiB keep the pauses short.
   *
   * The driver reads all pieces at once, unless `lazySnapshots` is true.
   */
  snapshot(): Iterable<Uint8Array>;
  /**
   * True if `snapshot` and `QuickRestart.localSnapshot` fix the state before their first piece, so
   * that no later txn shows in any piece. The driver then takes the first piece at once, and the
   * others while it delivers more txns. If it stops early, it calls `return` on the iterator.
   */
  readonly lazySnapshots?: boolean | undefined;
  /**
   * Replaces the whole state with a snapshot taken on this or another server. The bytes are those
   * that `snapshot` returned, but they may be split differently. An Apache leader sends its own
   * format, which begins with the header of its snapshot files.
   *
   * With `copyBytes`, pieces below 2 MiB are split alike on every replica, and a larger one may be
   * cut at any byte. A smaller piece of a multiple of 64 KiB counts as one with the next.
   *
   * @param zxid the last txn that the snapshot includes.
   */
  restore(pieces: readonly Uint8Array[], zxid: Zxid): NoPromise;
  /**
   * Reports this server's status, once the storage has been read and then on every change.
   *
   * If a LEADING server stops serving, it has paused. Next it serves in a new epoch, hands over
   * (FOLLOWING) or steps down (LOOKING). The driver holds back requests during the pause.
   */
  onStatus(status: Status): void;
  /** Receives, on the serving leader, a request that any server sent with `Replica.request`. */
  onRequest?(from: Sid, payload: Uint8Array): void;
  /** Receives a learner's `Replica.revalidate` on the leader, and the reply on the learner. */
  onRevalidate?(from: Sid, payload: Uint8Array): void;
  /** Returns the payload of a learner's reply to a heartbeat. By default the reply is empty. */
  heartbeat?(): Uint8Array;
  /**
   * Receives, on the leader, the payload of a learner's reply to a heartbeat. An empty reply causes
   * no call.
   */
  onHeartbeat?(from: Sid, payload: Uint8Array): void;
  /**
   * Completes `Replica.sync(tag)`: this server has delivered every txn that was committed anywhere
   * before that call.
   */
  onSynced?(tag: number): void;
  /**
   * Reports that `Replica.sync(tag)` will never complete, because this server has lost its leader
   * or its leadership. It follows that `onStatus`. Sync again once the server serves.
   */
  onSyncLost?(tag: number): void;
}

/**
 * An application's part in changing the members. A configuration is one of its txns, and its
 * snapshots keep the last one. The first such txn must repeat the configuration in force. Any later
 * one must wait for `Replica.isChanging` and `Replica.isQuorumReady`. The driver checks all that.
 *
 * The driver also gives each new snapshot to `inSnapshot`. Of lazy snapshots it checks only the
 * first after a restore or a change of members, because all pieces must be in memory for that.
 */
export interface Reconfiguration extends ConfigReader {
  /**
   * Proposes a txn that changes nothing. The leader needs one in each epoch. In a log, this txn
   * proves that the last change is complete. Its ACK proves that a joining server can vote.
   */
  proposeNoOp(): void;
}

/** An application's part in starting quickly, and in keeping the event loop free meanwhile. */
export interface QuickRestart {
  /**
   * Returns the state like `Application.snapshot`, for this server's own storage. No peer gets
   * these bytes, so they may have another format. With `lazySnapshots` they are not copied.
   */
  localSnapshot(): Iterable<Uint8Array>;
  /**
   * Takes the place of `Application.restore`, for snapshots of both kinds. The driver takes a few
   * steps in each turn, and calls no other method until the last step has replaced the state.
   *
   * @param free may be called with a piece of which no byte is needed any more, not even through a
   * view. The driver then frees its memory at once, unless something else may still read it.
   */
  restoreInSteps(pieces: readonly Uint8Array[], zxid: Zxid, free: (piece: Uint8Array) => void): Iterator<void>;
  /** The number of changes delivered so far beyond one for each txn. A start must repeat them. */
  readonly extraChanges: number;
}

/** The state of a server as ZooKeeper names it. */
export type ServerState = 'LOOKING' | 'FOLLOWING' | 'OBSERVING' | 'LEADING';

/** A server's current role in the ensemble. */
export interface Status {
  readonly state: ServerState;
  /** The elected leader, whether or not it has a quorum yet; undefined while LOOKING. */
  readonly leader: Sid | undefined;
  /** The established epoch while serving; otherwise the last epoch that this server joined. */
  readonly epoch: number;
  /** True if the server may accept requests: it is synchronized with an established leader. */
  readonly serving: boolean;
  /**
   * True if this server counts in elections and quorums. It is false for an observer. It is also
   * false for a voter whose store is new, wiped or damaged, until a leader restores its vote.
   */
  readonly votes: boolean;
  /**
   * Present while this server does not serve because its storage, or its link to the leader, is
   * much slower than that of a quorum. Send its clients to another server. It still delivers txns
   * as it stores them, and serves again once it keeps up.
   *
   * It probes its store by calling `saveCurrentEpoch` with the same epoch again.
   */
  readonly sick?: true;
}
