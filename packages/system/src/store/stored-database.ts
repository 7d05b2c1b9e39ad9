/** Reads the database of a store outside a server, and detaches it from its ensemble. */
import {
  CONFIG_PATH,
  decodeTxn,
  type EnsembleConfig,
  formatZxid,
  isApacheTxn,
  OpCode,
  parseConfig,
  type Txn,
  type TxnHeader,
  type Zxid,
} from '@quorate/protocol/internal';
import { Database, type StoredImage } from '@quorate/server/internal';

/**
 * Rebuilds the database from the snapshot and the log of a store. `runs` are the txns of the log,
 * in groups with consecutive zxids.
 *
 * @throws ProtocolError, InvariantError or TxnError if the bytes are intact but not valid server
 * data.
 */
export function databaseOf({ snapshot, runs }: Pick<StoredImage, 'snapshot' | 'runs'>): Database {
  const database = snapshot === undefined ? new Database() : Database.deserialize(Buffer.concat(snapshot.pieces), snapshot.zxid);
  for (const { zxid, payloads } of runs)
    for (const [i, payload] of payloads.entries()) {
      try {
        const { header, txn, digest, fromApache } = database.complete(decodeTxn(payload));
        database.apply(header, txn, () => {}, fromApache);
        database.checkDigest(digest, fromApache);
      } catch (error) {
        // A server also skips a txn from an Apache leader if it cannot apply it.
        if (!isApacheTxn(payload)) throw new TxnError((zxid + i) as Zxid, error as Error);
        database.passOver((zxid + i) as Zxid);
      }
    }
  return database;
}

/** An intact txn in the log cannot be applied. It crashes the server at every start. */
export class TxnError extends Error {
  override readonly name = 'TxnError';
  readonly zxid: Zxid;

  constructor(zxid: Zxid, cause: Error) {
    super(`txn ${formatZxid(zxid)} cannot be applied: ${cause.message}`, { cause });
    this.zxid = zxid;
  }
}

/** Returns the members that `/zookeeper/config` lists; undefined if it is empty or malformed. */
export function membersIn({ tree }: Database): EnsembleConfig | undefined {
  const node = tree.find(CONFIG_PATH);
  if (node === undefined || tree.dataLength(node) === 0) return undefined;
  try {
    return parseConfig(new TextDecoder().decode(tree.data(node) ?? undefined));
  } catch (error) {
    // A client with the right ACL may have written anything there.
    if (error instanceof RangeError) return undefined;
    throw error;
  }
}

/**
 * Drops the recorded configuration and empties `/zookeeper/config`. Servers and clients of a new
 * ensemble would otherwise go back to the old one. Returns true if anything has changed.
 */
export function forgetMembers(database: Database): boolean {
  const { tree, config } = database;
  database.config = undefined;
  const node = tree.find(CONFIG_PATH);
  if (node === undefined || tree.dataLength(node) === 0) return config !== undefined;
  const txn = { type: OpCode.setData, path: CONFIG_PATH, data: new Uint8Array(0), version: tree.version(node) } as const;
  amend(database, { clientId: 0n, time: tree.stat(node).mtime }, txn);
  return true;
}

/**
 * Deletes the ephemerals whose session has ended, as Apache does when it begins to lead
 * (`ZooKeeperServer.loadData`). Its files can have such znodes, and nothing else would delete them.
 * A znode with a negative owner stays, because ZooKeeper 3.5.3 has encoded TTLs that way.
 */
export function closeEndedSessions(database: Database): void {
  const ended = new Set<bigint>();
  for (const [owner] of database.tree.ephemerals()) if (owner > 0n && !database.sessions.has(owner)) ended.add(owner);
  for (const clientId of ended) amend(database, { clientId, time: 0 }, { type: OpCode.closeSession, paths: null });
}

/** Applies a txn under the last zxid, so that the history gets no new txn. */
function amend(database: Database, { clientId, time }: Pick<TxnHeader, 'clientId' | 'time'>, txn: Txn): void {
  const { tree, lastZxid } = database;
  tree.lastZxid = (lastZxid - 1) as Zxid;
  // `true` applies the txn as a replay, by Apache's rules.
  database.apply({ clientId, cxid: 0, zxid: lastZxid, time, type: txn.type }, txn, () => {}, true);
}
