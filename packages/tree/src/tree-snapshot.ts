/**
 * Writes a tree as bytes and reads it back, exactly as it was at one zxid. The format is our own,
 * in jute's encoding:
 *
 *     int     format version, 2
 *     long    lastZxid
 *     ACL[][] the access control lists in use, OPEN_ACL_UNSAFE first
 *     int     count of znodes, then per znode, in pre-order, the root first and children in order
 *             of creation:
 *               int depth, string name, buffer data, int access control list,
 *               long czxid, mzxid, pzxid, ctime, mtime, int version, cversion, aversion
 *     int     count of owners, then per owner:
 *               long owner: a session, or the ephemeralOwner of containers or of a TTL
 *               int[] the positions of its znodes among all znodes, in order of creation
 *     int     version of the digest, 0 if there is none
 *     int     high half of the digest
 *     int     low half of the digest
 *
 * Format version 1 ends before the digest.
 *
 * A znode has its depth and name in place of its path. So writing and reading go from row to row
 * without recursion, however deep the tree is.
 */
import {
  type Acl,
  type JuteReader,
  JuteWriter,
  OPEN_ACL_UNSAFE,
  ProtocolError,
  readAclList,
  type Steps,
  sessionOf,
  type TxnDigest,
  writeAclList,
  type Zxid,
} from '@quorate/protocol/internal';
import { BUILT_IN_PATHS, isBuiltIn } from './built-in-znodes.js';
import { NO_OWNER } from './ephemeral-index.js';
import type { PieceWindow } from './piece-window.js';
import { endsStep } from './steps.js';
import { Int, Long, NO_NODE, type NodeHandle, ROOT, type ZnodePages } from './znode-pages.js';
import { type StoreImage, type StoreLayout, ZnodeStore } from './znode-store.js';

const FORMAT_VERSION = 2;
const FORMAT_VERSION_WITHOUT_DIGEST = 1;
export const NO_DIGEST: TxnDigest = { version: 0, high: 0, low: 0 };

/**
 * The length of the longest path. No request can name a longer one, because no frame is longer. So
 * none is read back either.
 */
export const PATH_LENGTH_MAX = 0xfffff;

/** The moment that a snapshot shows. */
export interface Moment {
  readonly lastZxid: Zxid;
  /**
   * The digest of the tree at that moment. It must be a copy, which does not change with the tree.
   */
  readonly digest: TxnDigest | undefined;
}

/**
 * Writes the image of a tree, step by step. Each piece has at most `pieceBytesMax` bytes. Each step
 * does work in proportion to its piece and to the largest znode in it.
 */
export function* encodePieces(image: StoreImage, moment: Moment, pieceBytesMax: number): Generator<Uint8Array> {
  // A step ends when a piece is half full, so that most znodes still fit. If the result is longer
  // than a piece, it is cut.
  const stepBytes = pieceBytesMax >> 1;
  const writer = new JuteWriter(pieceBytesMax);
  const steps = writeTree(writer, image, moment, stepBytes);
  while (steps.next().done !== true) {
    const written = writer.finish();
    for (let at = 0; at < written.length; at += pieceBytesMax) yield written.subarray(at, at + pieceBytesMax);
  }
}

/** A tree that was read, and the moment that its snapshot claims to show. */
export interface DecodedTree extends Moment {
  readonly store: ZnodeStore;
}

/**
 * Reads a tree that `encodePieces` has written. It checks that the znodes make a tree, but not the
 * digest.
 *
 * @throws ProtocolError if the bytes do not encode a tree.
 */
export function* decodeTree(input: PieceWindow, layout?: StoreLayout): Steps<DecodedTree> {
  const format = input.read(readInt);
  check(format === FORMAT_VERSION || format === FORMAT_VERSION_WITHOUT_DIGEST, 'its version is 1 or 2');
  const lastZxid = input.read((reader) => reader.zxid());
  check(lastZxid >= 0, 'the zxid of a snapshot is not negative');
  const lists = input.read((reader) => reader.vector(readAclList, 4));
  const store = yield* readZnodes(input, lists, layout);
  yield* readEphemerals(input, store);
  const digest = format === FORMAT_VERSION ? input.read(readDigest) : undefined;
  input.finish();
  return { store, lastZxid, digest };
}

function readInt(reader: JuteReader): number {
  return reader.int();
}

/** Reads the digest of a tree; undefined if the tree kept none. */
export function readDigest(reader: JuteReader): TxnDigest | undefined {
  const digest = { version: reader.int(), high: reader.int() >>> 0, low: reader.int() >>> 0 };
  return digest.version === NO_DIGEST.version ? undefined : digest;
}

/** Writes a tree. Yields each time that `stepBytes` are in the writer, and at the end. */
function* writeTree(writer: JuteWriter, image: StoreImage, { lastZxid, digest = NO_DIGEST }: Moment, stepBytes: number): Generator<void> {
  writer.int(FORMAT_VERSION);
  writer.zxid(lastZxid);
  const listPositions = yield* writeLists(writer, image, stepBytes);
  const ephemeralPositions = yield* writeZnodes(writer, image.rows, listPositions, stepBytes);
  yield* writeEphemerals(writer, image, ephemeralPositions, stepBytes);
  writer.int(digest.version);
  writer.int(digest.high);
  writer.int(digest.low);
  yield;
}

/** Writes the access control lists. Returns the position of each list by its number. */
function* writeLists(writer: JuteWriter, { acls }: StoreImage, stepBytes: number): Generator<void, ReadonlyMap<number, number>> {
  const positions = new Map<number, number>();
  writer.int(acls.length);
  for (const { number, acl } of acls) {
    positions.set(number, positions.size);
    writeAclList(writer, acl);
    if (writer.length >= stepBytes) yield;
  }
  return positions;
}

/** Writes all znodes. Returns the position of each ephemeral among them. */
function* writeZnodes(
  writer: JuteWriter,
  rows: ZnodePages,
  listPositions: ReadonlyMap<number, number>,
  stepBytes: number,
): Generator<void, Map<NodeHandle, number>> {
  const ephemeralPositions = new Map<NodeHandle, number>();
  writer.int(rows.count);
  let position = 0;
  let depth = 0;
  for (let node = ROOT; ;) {
    writeZnode(writer, rows, node, depth, listPositions.get(rows.int(node, Int.acl)) as number);
    if (rows.int(node, Int.owner) !== NO_OWNER) ephemeralPositions.set(node, position);
    if (writer.length >= stepBytes) yield;
    position++;
    const child = rows.int(node, Int.firstChild) as NodeHandle;
    if (child !== NO_NODE) {
      node = child;
      depth++;
      continue;
    }
    while (node !== ROOT && rows.int(node, Int.nextSibling) === NO_NODE) {
      node = rows.int(node, Int.parent) as NodeHandle;
      depth--;
    }
    if (node === ROOT) return ephemeralPositions;
    node = rows.int(node, Int.nextSibling) as NodeHandle;
  }
}

function writeZnode(writer: JuteWriter, rows: ZnodePages, node: NodeHandle, depth: number, list: number): void {
  writer.int(depth);
  // A string is written as its length and its bytes, like a buffer. The rows have the bytes.
  writer.buffer(rows.nameBytes(node));
  writer.buffer(rows.data(node));
  writer.int(list);
  writer.zxid(rows.long(node, Long.czxid) as Zxid);
  writer.zxid(rows.long(node, Long.mzxid) as Zxid);
  writer.zxid(rows.long(node, Long.pzxid) as Zxid);
  writer.longNumber(rows.long(node, Long.ctime));
  writer.longNumber(rows.long(node, Long.mtime));
  writer.int(rows.int(node, Int.version));
  writer.int(rows.int(node, Int.cversion));
  writer.int(rows.int(node, Int.aversion));
}

function* writeEphemerals(
  writer: JuteWriter,
  { owners }: StoreImage,
  positions: ReadonlyMap<NodeHandle, number>,
  stepBytes: number,
): Generator<void> {
  writer.int(owners.length);
  for (const { owner, nodes } of owners) {
    writer.long(owner);
    writer.int(nodes.size);
    for (const node of nodes) {
      writer.int(positions.get(node) as number);
      if (writer.length >= stepBytes) yield;
    }
  }
}

/**
 * Reads all znodes. A new store takes its rows in order, so the handle of a znode is its position.
 */
function* readZnodes(input: PieceWindow, lists: readonly (readonly Acl[])[], layout: StoreLayout | undefined): Steps<ZnodeStore> {
  const store = new ZnodeStore(OPEN_ACL_UNSAFE, layout);
  const { rows } = store;
  const count = input.read(readInt);
  let previous = ROOT;
  let previousDepth = 0;
  /**
   * The lengths of the paths from the root to the last znode, by depth. The root counts as 0,
   * because the path of its child has only one slash.
   */
  const pathLengths = [0];
  for (let position = 0; position < count; position++) {
    // The store copies the data before the next read.
    const { depth, name, data, list } = input.read(readZnodeHead);
    const acl = lists[list];
    check(acl !== undefined, 'a znode names a list of the snapshot');
    let node = ROOT;
    if (position === 0) {
      check(depth === 0 && name === '', 'the root comes first');
      store.setData(ROOT, data);
      store.setAcl(ROOT, acl);
    } else {
      check(depth >= 1 && depth <= previousDepth + 1, 'a znode follows its parent');
      let parent = previous;
      for (let level = previousDepth; level >= depth; level--) parent = rows.int(parent, Int.parent) as NodeHandle;
      const pathLength = (pathLengths[depth - 1] as number) + 1 + name.length;
      pathLengths[depth] = pathLength;
      check(name !== '' && !name.includes('/'), 'a name is not empty and has no slash');
      check(pathLength <= PATH_LENGTH_MAX, 'a path is no longer than a frame');
      check(store.findChild(parent, name) === undefined, 'a path occurs once');
      node = store.insertChild(parent, { path: name, nameAt: 0, pathLength, data, acl });
    }
    input.read((reader) => readNumbers(reader, rows, node));
    previous = node;
    previousDepth = depth;
    if (endsStep(position + 1)) yield;
  }
  for (const path of BUILT_IN_PATHS) check(store.find(path) !== undefined, 'a tree has its built-in znodes');
  return store;
}

function readZnodeHead(reader: JuteReader): { depth: number; name: string; data: Uint8Array | null; list: number } {
  return { depth: reader.int(), name: reader.string(), data: reader.buffer(), list: reader.int() };
}

function readNumbers(reader: JuteReader, rows: ZnodePages, node: NodeHandle): void {
  rows.setLong(node, Long.czxid, reader.zxid());
  rows.setLong(node, Long.mzxid, reader.zxid());
  rows.setLong(node, Long.pzxid, reader.zxid());
  rows.setLong(node, Long.ctime, reader.longNumber());
  rows.setLong(node, Long.mtime, reader.longNumber());
  rows.setInt(node, Int.version, reader.int());
  rows.setInt(node, Int.cversion, reader.int());
  rows.setInt(node, Int.aversion, reader.int());
}

function* readEphemerals(input: PieceWindow, store: ZnodeStore): Steps<void> {
  const owners = input.read(readInt);
  check(owners >= 0, 'a count is not negative');
  let count = 0;
  for (let index = 0; index < owners; index++) {
    const owner = input.read((reader) => reader.long());
    check(owner !== 0n && store.ephemerals.nodesOf(owner) === undefined, 'an owner occurs once');
    const positions = input.read((reader) => reader.vector(readInt, 4));
    check(positions.length > 0, 'an owner in the list has an ephemeral');
    for (const position of positions) {
      ownChecked(store, position as NodeHandle, owner);
      if (endsStep(++count)) yield;
    }
  }
}

/** Gives a znode the owner that a snapshot names. */
export function ownChecked(store: ZnodeStore, node: NodeHandle, owner: bigint): void {
  const { rows } = store;
  check(rows.isLive(node), 'an ephemeral is one of the znodes');
  check(!isBuiltIn(rows.path(node)), 'a built-in znode is not ephemeral');
  check(sessionOf(owner) === 0n || rows.int(node, Int.childCount) === 0, 'an ephemeral has no children');
  check(owner !== 0n && rows.int(node, Int.owner) === NO_OWNER, 'an ephemeral has one owner');
  store.own(node, owner);
}

export function check(condition: boolean, rule: string): asserts condition {
  if (!condition) throw new ProtocolError('BAD_VALUE', `the snapshot of a tree breaks a rule: ${rule}`);
}
