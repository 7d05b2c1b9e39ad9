/**
 * The limits on the log since the last snapshot. The first one that is reached starts a snapshot.
 * Most limits grow with the state. Otherwise the cost of snapshots per txn would have no bound.
 *
 * A store may add limits by `wantsSnapshot`. `LogStorage` has two, in packages/log/src/space.ts,
 * because only it knows its volume. The manual has all of them in one table
 * (docs/reference/servers.md, "Snapshots and log compaction").
 *
 * While a follower catches up, its leader keeps all further txns in memory, and postpones its
 * snapshot. While a voter is away, all servers keep what it misses, until that outweighs a
 * snapshot. The limit for a store in memory does not apply then.
 */

const MIB = 1024 * 1024;

export interface LimitFacts {
  /** A fixed limit on the number of txns, which replaces the default limit on changes. */
  readonly snapshotEvery?: number | undefined;
  readonly memoryBytes?: number | undefined;
  /** True if the process needs its memory for other work too. */
  readonly sharesMemory?: boolean | undefined;
  readonly isStoreInMemory?: boolean;
  /** The size of the last snapshot. */
  readonly snapshotBytes: number;
  /** True while a learner needs the log to catch up (`log-retention.ts`). A snapshot frees it. */
  readonly isLogNeeded: boolean;
}

/** A length of the log. Each operation of a multi is a change. */
export interface LogLength {
  readonly txns: number;
  readonly changes: number;
  readonly bytes: number;
}

/** Each function returns its limit, in the unit that its name ends in. */
const LIMITS = {
  /** The user has chosen it, as by `snapCount`. */
  chosenTxns: ({ snapshotEvery = Infinity }) => snapshotEvery,

  /** A start must replay each change. Each ephemeral of a closed session is one. */
  replayedChanges: ({ snapshotBytes }) => Math.max(100_000, snapshotBytes / 1024),

  /** A start must read each byte. */
  readBytes: ({ snapshotBytes }) => Math.max(256 * MIB, snapshotBytes),

  /**
   * A start needs twice the log in memory. While a learner needs the log, it stays there anyway.
   * The floor keeps a small process from writing over four bytes of snapshots for a byte of txns.
   */
  heldBytes: ({ memoryBytes = Infinity, snapshotBytes, isLogNeeded, sharesMemory }) =>
    Math.max(memoryBytes / (isLogNeeded && !sharesMemory ? 4 : 32), snapshotBytes / 4),

  /** A store in memory holds its whole log there. A test with `snapshotEvery` wants no others. */
  storedBytes: ({ isStoreInMemory, snapshotEvery, isLogNeeded, snapshotBytes }) =>
    isStoreInMemory && snapshotEvery === undefined && !isLogNeeded ? Math.max(16 * MIB, snapshotBytes) : Infinity,
} satisfies Record<string, (facts: LimitFacts) => number>;

/** The part of a limit that is worth a snapshot which delays no write. */
const EARLY_SHARE = 1 / 10;

/** Returns the length of the log at which a snapshot is due. */
export function dueLength(facts: LimitFacts): LogLength {
  return {
    txns: LIMITS.chosenTxns(facts),
    changes: facts.snapshotEvery === undefined ? LIMITS.replayedChanges(facts) : Infinity,
    bytes: Math.min(LIMITS.readBytes(facts), LIMITS.heldBytes(facts), LIMITS.storedBytes(facts)),
  };
}

/**
 * Returns that length for a server that is idle or about to stop. Only its next start counts. A
 * stop saves no such snapshot above 512 MiB of data.
 */
export function earlyLength(facts: LimitFacts, changes = EARLY_SHARE * LIMITS.replayedChanges(facts)): LogLength {
  return { txns: Infinity, changes, bytes: EARLY_SHARE * LIMITS.readBytes(facts) };
}
