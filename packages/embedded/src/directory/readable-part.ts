/** Splits a damaged store into the history that can be used, and what is known of the rest. */
import { describeDamage, type Inspection } from '@quorate/log';
import { decodeTxn, isProtocolError, NO_ZXID, OpCode, type Txn, type Zxid } from '@quorate/protocol/internal';
import type { Database, StoredImage } from '@quorate/server';
import { databaseOf, TxnError } from '@quorate/system/internal';

type Runs = StoredImage['runs'];

export interface ReadablePart {
  /** The reason why no server can start with the store; undefined if one can. */
  readonly fault: string | undefined;
  /** The state before the damage; undefined if nothing is left. */
  readonly database: Database | undefined;
  readonly loss: Loss;
}

export interface Loss {
  /** The wall-clock time of the last txn that is kept; undefined if only a snapshot is. */
  readonly sinceMs: number | undefined;
  /** The number of later txns that can be read. They build on a lost one, so they are lost too. */
  readonly txns: number;
  /** The time of the last of them. */
  readonly untilMs: number | undefined;
  /** The persistent znodes that they wrote, in order of their paths. */
  readonly paths: readonly string[];
}

export function readablePart({ image, damage }: Inspection): ReadablePart {
  const { database, failure, kept, dropped } = replay(image);
  const hasData = image.snapshot !== undefined || image.runs.length > 0;
  const unmarked = hasData && image.mark === undefined ? 'its manifest does not say that it is complete' : undefined;
  const lost = [...dropped, ...(image.salvage?.runs ?? [])].flatMap(({ payloads }) => payloads);
  const paths = new Set(database === undefined ? [] : lost.flatMap((payload) => persistentPaths(decoded(payload)?.txn, database)));
  return {
    fault: damage === undefined ? (failure ?? unmarked) : describeDamage(damage),
    database: database?.lastZxid === NO_ZXID ? undefined : database,
    loss: { sinceMs: timeOf(kept.at(-1)?.payloads.at(-1)), txns: lost.length, untilMs: timeOf(lost.at(-1)), paths: [...paths].sort() },
  };
}

/** Applies the log up to the first txn that fails. */
function replay({ snapshot, runs }: StoredImage): { database?: Database; failure?: string; kept: Runs; dropped: Runs } {
  try {
    return { database: databaseOf({ snapshot, runs }), kept: runs, dropped: [] };
  } catch (error) {
    const failure = (error as Error).message;
    if (!(error instanceof TxnError)) return { failure, kept: [], dropped: runs };
    const [kept, dropped] = splitAt(runs, error.zxid);
    return { database: databaseOf({ snapshot, runs: kept }), failure, kept, dropped };
  }
}

/** Returns the txns before a zxid, and the others. */
function splitAt(runs: Runs, at: Zxid): [Runs, Runs] {
  const before = runs.filter(({ zxid }) => zxid < at).map(({ zxid, payloads }) => ({ zxid, payloads: payloads.slice(0, at - zxid) }));
  const rest = runs.map(({ zxid, payloads }) => ({ zxid: Math.max(zxid, at) as Zxid, payloads: payloads.slice(Math.max(0, at - zxid)) }));
  return [before, rest];
}

/** Returns the paths that a txn writes, without the ephemerals and containers of locks. */
function persistentPaths(txn: Txn | undefined, database: Database): string[] {
  if (txn?.type === OpCode.multi) return txn.txns.flatMap((part) => persistentPaths(part, database));
  if (txn === undefined || !('path' in txn) || txn.type === OpCode.check) return [];
  if ('ephemeral' in txn) return txn.ephemeral ? [] : [txn.path];
  const { tree } = database;
  const node = tree.find(txn.path);
  return node !== undefined && tree.stat(node).ephemeralOwner === 0n ? [txn.path] : [];
}

function timeOf(payload: Uint8Array | undefined): number | undefined {
  return payload && decoded(payload)?.header.time;
}

function decoded(payload: Uint8Array): ReturnType<typeof decodeTxn> | undefined {
  try {
    return decodeTxn(payload);
  } catch (error) {
    if (isProtocolError(error)) return undefined;
    throw error;
  }
}
