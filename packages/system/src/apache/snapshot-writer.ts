/** Writes an Apache ZooKeeper snapshot file in pieces (`FileSnap.serialize`). */
import { JuteWriter, type TxnDigest } from '@quorate/protocol';
import { apacheState, type Database } from '@quorate/server/internal';
import { Adler32 } from './adler32.js';

const MAGIC = 0x5a4b_534e;
const VERSION = 2;
const NO_DATABASE = -1n;

/**
 * @param onZnodes called with the number of znodes written so far.
 * @param zxid the zxid in the name of the file.
 */
export function* apacheSnapshot(database: Database, onZnodes: (count: number) => void, zxid = database.lastZxid): Generator<Uint8Array> {
  const writer = new JuteWriter();
  const checksum = new Adler32();
  function* add(piece: Uint8Array): Generator<Uint8Array> {
    checksum.add(piece);
    yield piece;
  }
  function* seal(): Generator<Uint8Array> {
    writer.long(BigInt(checksum.value));
    writer.string('/');
    yield* add(writer.finish());
  }

  writer.int(MAGIC);
  writer.int(VERSION);
  writer.long(NO_DATABASE);
  yield* add(writer.finish());
  for (const piece of apacheState(database, onZnodes)) yield* add(piece);
  yield* seal();
  const digest = database.tree.digest as TxnDigest;
  writer.zxid(zxid);
  writer.int(digest.version);
  writer.int(digest.high);
  writer.int(digest.low);
  yield* add(writer.finish());
  yield* seal();
}
