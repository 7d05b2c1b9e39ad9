/** The replicated state of one server (tree and sessions) and its snapshots (`ZKDatabase`). */

import {
  CONFIG_LENGTH_MAX,
  CONFIG_PATH,
  decodeUtf8,
  finish,
  formatConfig,
  formatZxid,
  InvariantError,
  JuteReader,
  JuteWriter,
  OpCode,
  ProtocolError,
  refuseUnknown,
  type Steps,
  type Txn,
  type TxnDigest,
  type TxnHeader,
  type Zxid,
} from '@quorate/protocol/internal';
import { SessionTable } from '@quorate/session';
import {
  agree,
  type ChangeListener,
  DataTree,
  type DataTreeOptions,
  formatDigest,
  PieceReader,
  type TxnResult,
} from '@quorate/tree/internal';
import { type Config, readConfig, type Snapshot } from '@quorate/zab/internal';
import { readPayload } from '../messages/payload.js';
import { headOf, joined, piecesOf } from './pieces.js';

const FORMAT_VERSION = 2;

/** The same format, for a tree that is still fuzzy. */
const FORMAT_VERSION_FUZZY = 3;

/** The text of a recorded configuration, followed by one of the formats above. */
const FORMAT_VERSION_CONFIG = 4;

/** The versions 2 and 3 with the tree as pages. Only a server's own store has them. */
const FORMAT_VERSION_PAGES = 5;
const FORMAT_VERSION_PAGES_FUZZY = 6;

/** The most bytes that the version and the configuration take, at three bytes per character. */
const CONFIG_HEAD_BYTES_MAX = 8 + 3 * CONFIG_LENGTH_MAX;

/** The start of an Apache snapshot (`FileHeader`): "ZKSN", a version and an unused number. */
const APACHE_MAGIC = 0x5a4b534e;
const APACHE_VERSION = 2;

const SESSION_BYTES = 12;

export class Database {
  readonly tree: DataTree;
  readonly sessions: SessionTable;
  /**
   * The last configuration that the history has recorded, if any. Clear it if this state is to
   * begin another ensemble.
   */
  config: Config | undefined;

  /** True if the tree came from an Apache snapshot and may already contain parts of later txns. */
  #fuzzy: boolean;
  #disagreements = 0;

  constructor(tree = new DataTree(), sessions = new SessionTable(), { fuzzy }: { readonly fuzzy: boolean } = { fuzzy: false }) {
    this.tree = tree;
    this.sessions = sessions;
    this.#fuzzy = fuzzy;
    for (const [id] of sessions.entries()) tree.beginSession(id);
  }

  /** The last txn that was applied. */
  get lastZxid(): Zxid {
    return this.tree.lastZxid;
  }

  /**
   * The number of consecutive txns after which the digest differed from an Apache leader's. A few
   * are normal, because Apache predicts some digests wrongly. It is Infinity after `passOver`,
   * until the leader's snapshot replaces this state.
   */
  get disagreements(): number {
    return this.#disagreements;
  }

  /** Skips a txn from an Apache leader that cannot be applied. */
  passOver(zxid: Zxid): void {
    this.tree.lastZxid = zxid;
    this.#disagreements = Number.POSITIVE_INFINITY;
  }

  /** Fills in the ephemerals of a closeSession txn. A leader omits a list that is too long. */
  complete<T extends { readonly header: TxnHeader; readonly txn: Txn }>(decoded: T): T {
    const { header, txn } = decoded;
    if (txn.type !== OpCode.closeSession || txn.paths !== null) return decoded;
    return { ...decoded, txn: { ...txn, paths: this.tree.ephemeralsOf(header.clientId) } };
  }

  /**
   * Applies the next txn. This cannot fail, because `prepare` has validated it.
   *
   * @param fromApache true if an Apache leader made the txn, so that Apache's rules apply.
   */
  apply(header: TxnHeader, txn: Txn, onChange: ChangeListener, fromApache = false): TxnResult {
    const { tree, sessions } = this;
    const { clientId } = header;
    if (txn.type === OpCode.createSession) {
      sessions.add(clientId, txn.timeOut);
      tree.beginSession(clientId);
    }
    const result = this.#fuzzy || fromApache ? tree.replay(header, txn, onChange) : tree.apply(header, txn, onChange);
    if (txn.type === OpCode.closeSession) {
      sessions.remove(clientId);
      tree.endSession(clientId);
    }
    this.config = configOfTxn(txn) ?? this.config;
    return result;
  }

  /**
   * Compares the tree's digest with the one that the leader sent with the last txn. A server must
   * not serve from a tree that differs. Does nothing if either side keeps no digest.
   *
   * @param fromApache true if an Apache leader made the txn. A mismatch is then only counted.
   * @throws InvariantError if the digests differ.
   */
  checkDigest(expected: TxnDigest | undefined, fromApache = false): void {
    const { digest } = this.tree;
    if (expected === undefined || digest === undefined) return;
    const isSame = agree(expected, digest);
    if (this.#fuzzy) {
      // A matching digest shows that the tree has caught up and is no longer fuzzy.
      if (isSame && digest.version === expected.version) this.settle();
      return;
    }
    if (isSame || fromApache) {
      this.#disagreements = isSame ? 0 : this.#disagreements + 1;
      return;
    }
    throw new InvariantError(
      `after txn ${formatZxid(this.lastZxid)} the tree has the digest ${formatDigest(digest)}, and the leader said ${formatDigest(expected)}`,
    );
  }

  /** Ends the replay over a fuzzy snapshot, once all txns concurrent with it are applied. */
  settle(): void {
    if (!this.#fuzzy) return;
    this.#fuzzy = false;
    this.tree.recountQuotas();
  }

  /**
   * Returns the exact state at the current `lastZxid`, in pieces of at most 64 KiB. The pieces are
   * produced lazily, and txns may be applied in between.
   *
   * @param sessions the sessions to include; all by default. Every owner of ephemerals must be one.
   */
  snapshot(sessions = this.sessions): Iterable<Uint8Array> {
    return concat(this.#head(this.#fuzzy ? FORMAT_VERSION_FUZZY : FORMAT_VERSION, sessions), this.tree.snapshot());
  }

  /**
   * Returns the same state as `snapshot`, in the form that loads fastest. It is for this server's
   * own store, and must not be sent to a peer.
   *
   * @internal
   */
  localSnapshot(): Iterable<Uint8Array> {
    if (this.tree.isSparse) return this.snapshot();
    return concat(this.#head(this.#fuzzy ? FORMAT_VERSION_PAGES_FUZZY : FORMAT_VERSION_PAGES), this.tree.pages());
  }

  /** Returns all that comes before the tree. The tree's length is not known in advance. */
  #head(version: number, sessions = this.sessions): Uint8Array[] {
    const writer = new JuteWriter();
    if (this.config !== undefined) {
      writer.int(FORMAT_VERSION_CONFIG);
      writer.string(formatConfig(this.config));
    }
    writer.int(version);
    writer.buffer(sessions.serialize());
    return piecesOf(writer.finish());
  }

  /**
   * Reads a snapshot in Quorate's or Apache's format.
   *
   * @param zxid the last txn that the snapshot fully contains. Apache's format does not record it.
   * @throws ProtocolError if the bytes are in neither format.
   */
  static deserialize(bytes: Uint8Array, zxid: Zxid, options?: DataTreeOptions): Database {
    refuseUnknown('Database.deserialize', options, { digest: true, hashSeed: true, nativeCrc32: true });
    return finish(Database.load({ pieces: [bytes], zxid }, options));
  }

  /**
   * Does the work of `deserialize` in short steps. An Apache snapshot takes one long step. The
   * pieces must never change, because the tree may keep parts of them.
   *
   * @param trustsDigests true to take the digests of a local snapshot's znodes as they were stored.
   * @param free called with each piece that is needed no more.
   * @internal
   */
  static *load(
    { pieces, zxid }: Snapshot,
    options?: DataTreeOptions,
    trustsDigests = false,
    free?: (piece: Uint8Array) => void,
  ): Steps<Database> {
    const head = headOf(pieces, CONFIG_HEAD_BYTES_MAX);
    const reader = JuteReader.sharing(head);
    const { version, config } = readHead(reader);
    const input = new PieceReader(pieces, free);
    if (version === APACHE_MAGIC) return Database.readApache(JuteReader.sharing(yield* input.rest()), zxid, options);
    const hasPages = version === FORMAT_VERSION_PAGES || version === FORMAT_VERSION_PAGES_FUZZY;
    if (!hasPages && version !== FORMAT_VERSION && version !== FORMAT_VERSION_FUZZY)
      throw new ProtocolError('BAD_VALUE', `the snapshot has the unknown version ${version}`);
    input.bytes(head.length - reader.remaining);
    const sessionBytes = input.int();
    if (sessionBytes === -1) throw new ProtocolError('BAD_VALUE', 'the snapshot has no session table');
    const sessions = input.bytes(sessionBytes);
    const tree = yield* hasPages ? DataTree.readPages(input, options, trustsDigests) : DataTree.deserializeInSteps(input, options);
    const fuzzy = version === FORMAT_VERSION_FUZZY || version === FORMAT_VERSION_PAGES_FUZZY;
    const database = new Database(tree, SessionTable.deserialize(sessions), { fuzzy });
    database.config = config;
    return database;
  }

  /**
   * Returns the configuration that a snapshot records, if any.
   *
   * @param readsApache true to look into an Apache snapshot, which means reading its whole tree.
   * @throws ProtocolError if the snapshot is malformed.
   */
  static configOf({ pieces, zxid }: Snapshot, readsApache: boolean): Config | undefined {
    const { version, config } = readHead(JuteReader.sharing(headOf(pieces, CONFIG_HEAD_BYTES_MAX)));
    if (version !== APACHE_MAGIC || !readsApache) return config;
    const { tree } = Database.deserialize(joined(pieces), zxid, { digest: false });
    const node = tree.find(CONFIG_PATH);
    const found = node === undefined ? undefined : configOfData(tree.data(node));
    return found?.version === 0 ? undefined : found;
  }

  /**
   * Reads an Apache snapshot up to the end of its tree (`FileSnap`,
   * `SerializeUtils.deserializeSnapshot`).
   *
   * @param zxid the last txn that the snapshot fully contains.
   * @throws ProtocolError if the bytes are not an Apache snapshot.
   */
  static readApache(reader: JuteReader, zxid: Zxid, options?: DataTreeOptions): Database {
    refuseUnknown('Database.readApache', options, { digest: true, hashSeed: true, nativeCrc32: true });
    reader.acceptSurrogates();
    if (reader.int() !== APACHE_MAGIC) throw new ProtocolError('BAD_VALUE', 'an Apache snapshot must begin with ZKSN');
    const version = reader.int();
    if (version !== APACHE_VERSION)
      throw new ProtocolError('BAD_VALUE', `the Apache snapshot has version ${version}, not ${APACHE_VERSION}`);
    reader.long();
    const sessions = new SessionTable();
    for (const { id, timeOut } of reader.vector((from) => ({ id: from.long(), timeOut: from.int() }), SESSION_BYTES)) {
      if (id === 0n || timeOut < 0) throw new ProtocolError('BAD_VALUE', 'a session in a snapshot has the id 0 or a negative timeout');
      sessions.add(id, timeOut);
    }
    return new Database(DataTree.readApache(reader, zxid, options), sessions, { fuzzy: true });
  }
}

/** Returns the configuration that a txn sets, if any. */
export function configOfTxn(txn: Txn): Config | undefined {
  return txn.type === OpCode.setData && txn.isReconfig === true ? configOfData(txn.data) : undefined;
}

function configOfData(data: Uint8Array | null): Config | undefined {
  return data === null ? undefined : readPayload(data, (bytes) => readConfig(decodeUtf8(bytes)));
}

/** Reads a snapshot's configuration, if it has one, and the format of the rest. */
function readHead(reader: JuteReader): { readonly version: number; readonly config?: Config } {
  const version = reader.int();
  if (version !== FORMAT_VERSION_CONFIG) return { version };
  const config = readConfig(reader.string());
  if (config === undefined) throw new ProtocolError('BAD_VALUE', 'the configuration in the snapshot is malformed');
  return { version: reader.int(), config };
}

function* concat(first: Iterable<Uint8Array>, second: Iterable<Uint8Array>): Generator<Uint8Array> {
  yield* first;
  yield* second;
}
