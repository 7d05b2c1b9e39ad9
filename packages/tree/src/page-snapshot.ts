/**
 * Writes a tree as it lies in memory, for a server's own store. Blobs are copied chunk by chunk,
 * and a reader uses them where they lie. Equal trees may make different bytes.
 *
 * First come records in jute's encoding. They are gathered in blocks, each after its length:
 *
 *     head    long lastZxid, the digest as three ints, and the int counts of the next four kinds
 *     list    int number, ACL[]
 *     row     int  `Has` in the low byte, which is 0 for a free row. Then 12 signed bits each
 *                  for czxid and ctime, as differences from the previous znode
 *             int  nextSibling, content, digest
 *             and the fields that `Has` names, in its order
 *     owned   long owner, int znode
 *     length  int bytes of an array of blobs
 *
 * Then come the arrays, with only the blobs that are in use (blob-arena.ts). No part depends on the
 * byte order of the computer.
 *
 * Whatever follows from these fields is left out, and page-loader.ts computes it. That includes the
 * index of names, so the key of its hash is never stored.
 *
 * A tree whose rows are mostly unused is saved by tree-snapshot.ts instead, so that a restart frees
 * those rows.
 */
import { JuteWriter, writeAclList, type Zxid } from '@quorate/protocol/internal';
import { OPEN_ACL } from './acl-cache.js';
import { NO_ROW } from './row-pages.js';
import { type Moment, NO_DIGEST } from './tree-snapshot.js';
import { Int, Long, type NodeHandle, ROOT, type ZnodePages } from './znode-pages.js';
import type { StoreImage } from './znode-store.js';

/** The flags of a row, which say what it has. */
export const Has = {
  znode: 1,
  /** The longs czxid and ctime, because their differences are too great. */
  creation: 2,
  /** The longs mzxid and mtime, and the int version. */
  change: 4,
  /** The number of a list other than `OPEN_ACL`, an int. */
  acl: 8,
  /** The long pzxid, and the ints cversion, aversion and firstChild. */
  directory: 16,
} as const;

export const FLAG_BITS = 8;
export const DIFFERENCE_BITS = 12;
const DIFFERENCE_LIMIT = 1 << (DIFFERENCE_BITS - 1);
const DIFFERENCE_MASK = (1 << DIFFERENCE_BITS) - 1;

/** The length at which a block ends, in bytes. With its last row it still fits into 64 KiB. */
const BLOCK_BYTES = 63 * 1024;

/** Writes the image of a tree. Each piece is made when it is asked for. */
export function* encodePages(image: StoreImage, moment: Moment): Generator<Uint8Array> {
  const writer = new JuteWriter();
  const records = writeRecords(writer, image, moment);
  for (let isDone = false; !isDone;) {
    const lengthAt = writer.beginLength();
    isDone = records.next().done === true;
    writer.endLength(lengthAt);
    yield writer.finish();
  }
  yield* image.rows.blobs.pack();
}

/** Writes all records. Yields before a record if the writer has a whole block. */
function* writeRecords(writer: JuteWriter, { rows, acls, owners }: StoreImage, { lastZxid, digest = NO_DIGEST }: Moment): Generator<void> {
  const lengths = rows.blobs.packedLengths();
  const owned = owners.reduce((sum, { nodes }) => sum + nodes.size, 0);
  writer.zxid(lastZxid);
  for (const value of [digest.version, digest.high, digest.low, acls.length, rows.used, owned, lengths.length]) writer.int(value);
  for (const { number, acl } of acls) {
    if (writer.length >= BLOCK_BYTES) yield;
    writer.int(number);
    writeAclList(writer, acl);
  }
  const previous = { czxid: 0, ctime: 0 };
  for (let node = ROOT; node < rows.used; node++) {
    if (writer.length >= BLOCK_BYTES) yield;
    if (rows.isLive(node)) writeRow(writer, rows, node, previous);
    else writer.int(0);
  }
  for (const { owner, nodes } of owners)
    for (const node of nodes) {
      if (writer.length >= BLOCK_BYTES) yield;
      writer.long(owner);
      writer.int(node);
    }
  for (const length of lengths) {
    if (writer.length >= BLOCK_BYTES) yield;
    writer.int(length);
  }
}

/** Writes the row of a znode, and makes it the previous one. */
function writeRow(writer: JuteWriter, rows: ZnodePages, node: NodeHandle, previous: { czxid: number; ctime: number }): void {
  const czxid = rows.long(node, Long.czxid);
  const ctime = rows.long(node, Long.ctime);
  const mzxid = rows.long(node, Long.mzxid);
  const mtime = rows.long(node, Long.mtime);
  const version = rows.int(node, Int.version);
  const acl = rows.int(node, Int.acl);
  // Apache ZooKeeper has a few negative zxids, of which one is no safe integer.
  const isFar = czxid < 0 || Math.abs(czxid - previous.czxid) >= DIFFERENCE_LIMIT || Math.abs(ctime - previous.ctime) >= DIFFERENCE_LIMIT;
  const isChanged = mzxid !== czxid || mtime !== ctime || version !== 0;
  const isDirectory = rows.int(node, Int.directory) !== NO_ROW;
  const differences = isFar ? 0 : ((czxid - previous.czxid) << DIFFERENCE_BITS) | ((ctime - previous.ctime) & DIFFERENCE_MASK);
  const flags =
    (isFar ? Has.creation : 0) | (isChanged ? Has.change : 0) | (acl === OPEN_ACL ? 0 : Has.acl) | (isDirectory ? Has.directory : 0);
  previous.czxid = czxid;
  previous.ctime = ctime;
  writer.int((differences << FLAG_BITS) | flags | Has.znode);
  writer.int(rows.int(node, Int.nextSibling));
  writer.int(rows.int(node, Int.content));
  writer.int(rows.int(node, Int.digest));
  if (isFar) {
    writer.zxid(czxid as Zxid);
    writer.longNumber(ctime);
  }
  if (isChanged) {
    writer.zxid(mzxid as Zxid);
    writer.longNumber(mtime);
    writer.int(version);
  }
  if (acl !== OPEN_ACL) writer.int(acl);
  if (isDirectory) {
    writer.zxid(rows.long(node, Long.pzxid) as Zxid);
    writer.int(rows.int(node, Int.cversion));
    writer.int(rows.int(node, Int.aversion));
    writer.int(rows.int(node, Int.firstChild));
  }
}
