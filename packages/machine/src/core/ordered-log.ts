/**
 * The port below a machine: a log of opaque entries that all replicas read in the same order.
 *
 * An adapter promises little. An appended entry may be lost, repeated, or overtaken by a later one,
 * and a `sync` may stay unanswered. The machine repeats both, and applies each command once. An
 * adapter may call its handler at any time after `start`, also from inside a method.
 */
export interface OrderedLog {
  /** The name of this replica. No two running replicas have the same; a restart may keep it. */
  readonly replica: string;
  /** The size of the largest entry that `append` takes, at least 4 KiB. */
  readonly entryBytesMax: number;
  /** The number of entries with commands that a replica keeps on their way. Later ones grow. */
  readonly appendsMax: number;
  /**
   * The names of all replicas, as far as this one knows, in an order that all share. A machine
   * begins once one of them has opened it, and a new version once they all have it. Their majority
   * decides who has diverged.
   */
  readonly replicas: readonly string[];
  /** The reason why the log is out of reach, for the message of a timeout. */
  readonly obstacle?: string | undefined;
  /** Starts to report to the handler. Called once, before any other method. */
  start(handler: LogHandler): void;
  /** Tries to add an entry, whose bytes never change. Called only while the log is connected. */
  append(entry: Uint8Array): void;
  /**
   * Calls `onSynced(tag)` after the delivery of every entry that any replica had received before
   * this call. Called only while the log is connected. Tags ascend.
   */
  sync(tag: number): void;
  /**
   * Reports that the replica has applied the beginning of a version. Later code may lack the
   * earlier ones, so the log should store a snapshot, and give no replica the entries before it.
   */
  onUpgraded?(): void;
  /** @internal Reports that `isLagging` of the handler has changed. */
  onLagging?(): void;
  /** @internal Tries to bring an answer to a caller. Called only while the log is connected. */
  answer?(caller: string, answer: Uint8Array): void;
}

/** The machine, as its log sees it. No method throws, and none runs the user's code. */
export interface LogHandler {
  /**
   * Receives the next entry, which must be durable. Its bytes must never change.
   *
   * @param timeMs the wall-clock time at which the log took the entry, the same at every replica.
   */
  deliver(entry: Uint8Array, timeMs: number): void;
  /**
   * Replaces everything with a snapshot of any replica. The entries after it follow. The pieces may
   * be split anywhere, and must never change.
   */
  restore(pieces: readonly Uint8Array[]): void;
  /**
   * Returns the machine as of the last delivered entry, in pieces of at most 64 KiB.
   *
   * The pieces may be read at any pace while more entries are delivered. They are made in the
   * background. If the next one is not ready, reading works on it for a few milliseconds, and may
   * yield an empty piece. So read a few in a turn, or wait for `afterBacklog`. If the replica
   * stops, reading throws its error. Call `return` on an iterator that is abandoned.
   */
  snapshot(): Iterable<Uint8Array>;
  /**
   * True if this replica's last snapshot is worth replacing: the entries since then outweigh it, or
   * a new version has begun.
   */
  readonly wantsSnapshot: boolean;
  /** The version of the machine that is in force, as of the entries that have been applied. */
  readonly version: number;
  /** The size of the state, when it was last measured. */
  readonly stateBytes: number;
  /** The size of the entries that wait to be applied. Read no further while it is large. */
  readonly backlogBytes: number;
  /**
   * Calls a task once the entries so far are applied, and the snapshots so far are made. It never
   * does if the replica stops first.
   */
  afterBacklog(task: () => void): void;
  /** @internal True if `stateBytes` follows each command. */
  readonly isSizeCurrent?: boolean;
  /** @internal The size of a log that needs no snapshot yet; undefined unless `isSizeCurrent`. */
  readonly toleratedLogBytes?: number | undefined;
  /** @internal Throws a MachineError if the process cannot hold a snapshot of this size. */
  beforeFetch?(bytes: number): void;
  /** @internal */
  readonly isLagging?: boolean;
  /** @internal Reports since when the log knows of undelivered entries, if it does. */
  onUnread?(sinceMs: number | undefined): void;
  onSynced(tag: number): void;
  /** Reports that `append` and `sync` work, and that earlier ones may be lost. It may repeat. */
  onConnected(): void;
  /** Reports that `append` and `sync` are useless until the next `onConnected`. */
  onDisconnected(): void;
  /** Reports that `replicas` has changed. */
  onReplicas(): void;
  /** Stops the replica, because the log has failed permanently. */
  onFailure(error: Error): void;
}
