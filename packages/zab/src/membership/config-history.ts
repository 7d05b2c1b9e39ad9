/**
 * The configurations in a server's history (docs/decisions/elections.md#reconfiguration). They
 * follow from its snapshot and its log, so the store keeps nothing else about them.
 *
 * The first configuration repeats the one in force. So it overrides a server's options even before
 * that server knows that it is committed.
 */
import { epochOf, type Zxid } from '@quorate/protocol';
import type { Run } from '../log.js';
import type { Snapshot } from '../storage.js';
import { type Config, hasSameQuorums, type Sid } from './config.js';

/** Pure functions that find configurations in an application's payloads and snapshots. */
export interface ConfigReader {
  /** Returns the configuration that a txn sets, if any. It is called for every txn. */
  inTxn(payload: Uint8Array): Config | undefined;
  /** Returns the last configuration that a snapshot covers, with its txn's zxid as the version. */
  inSnapshot(snapshot: Snapshot): Config | undefined;
  /** @internal True if the log may come from Apache's servers, which record only changes. */
  readonly mayBeginWithChange?: boolean | undefined;
}

export interface ConfigHistory {
  /** The last configuration that is known to be committed; undefined if there is none. */
  readonly committed: Config | undefined;
  /** A later one that may not be committed. While it exists, a leader needs a quorum of both. */
  readonly pending: Config | undefined;
}

/** Returns the configurations of a history that consists of a snapshot and the runs above it. */
export function configsOf(reader: ConfigReader | undefined, snapshot: Snapshot | undefined, runs: readonly Run[]): ConfigHistory {
  const base: ConfigHistory = { committed: snapshot && reader?.inSnapshot(snapshot), pending: undefined };
  return runs.reduce((history, run) => afterAppend(history, reader, run), base);
}

/**
 * Returns the configuration that counts until the history proves a committed one. The first one in
 * a log repeats the configuration in force, so it overrides a given one that was edited since. A
 * log from Apache's servers may begin with a real change, which the store's mark reveals.
 *
 * @param markedVoters the voters in the store's mark; undefined if the log needs no such proof.
 */
export function initialConfig(given: Config, { committed, pending }: ConfigHistory, markedVoters: readonly Sid[] | undefined): Config {
  if (committed !== undefined || pending === undefined || hasSameQuorums(given, pending)) return given;
  const { voters } = pending;
  const isRepeat =
    markedVoters === undefined || (markedVoters.length === voters.length && voters.every((sid) => markedVoters.includes(sid)));
  return isRepeat ? { ...pending, version: given.version, ...(given.neverLead && { neverLead: given.neverLead }) } : given;
}

/** Returns the configurations after a run is appended; the same object if nothing changes. */
export function afterAppend(before: ConfigHistory, reader: ConfigReader | undefined, { zxid, payloads }: Run): ConfigHistory {
  if (reader === undefined) return before;
  let history = before;
  // A leader commits its whole history before it proposes the first txn of its epoch (rule 37).
  if (history.pending !== undefined && epochOf(zxid) > epochOf(history.pending.version as Zxid)) history = afterCommit(history, zxid);
  for (let i = 0; i < payloads.length; i++) {
    const config = reader.inTxn(payloads[i] as Uint8Array);
    // An Apache snapshot may already contain this txn.
    if (config === undefined || zxid + i <= (history.committed?.version ?? 0)) continue;
    // A leader proposes a change only after the one before it is committed.
    history = { committed: history.pending ?? history.committed, pending: { ...config, version: zxid + i } };
  }
  return history;
}

/** Returns the configurations once every txn up to `zxid` is committed. */
export function afterCommit(history: ConfigHistory, zxid: number): ConfigHistory {
  const { pending } = history;
  return pending !== undefined && pending.version <= zxid ? { committed: pending, pending: undefined } : history;
}

/** Returns the configurations after the txns above `zxid` are dropped (rule 36). */
export function afterTruncate(history: ConfigHistory, zxid: Zxid): ConfigHistory {
  const { committed, pending } = history;
  return pending !== undefined && pending.version > zxid ? { committed, pending: undefined } : history;
}
