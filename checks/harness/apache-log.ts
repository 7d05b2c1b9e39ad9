/** Reads the txn log of Apache ZooKeeper, as its class `FileTxnLog` writes it. */
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { type DecodedTxn, decodeTxn } from '@quorate/protocol';

const MAGIC = 0x5a4b_4c47;
const HEADER_BYTES = 16;
const CHECKSUM_BYTES = 8;
const END_OF_RECORD = 0x42;

/** Returns all txns in the logs of a `version-2` folder, in order. */
export async function readLogs(folder: string): Promise<DecodedTxn[]> {
  const names = (await readdir(folder)).filter((name) => name.startsWith('log.'));
  names.sort((one, other) => Number.parseInt(one.slice(4), 16) - Number.parseInt(other.slice(4), 16));
  const logs = await Promise.all(names.map((name) => readFile(join(folder, name))));
  return logs.flatMap((log) => [...recordsOf(log)].map(decodeTxn));
}

/**
 * Yields the records of a file. Each has a checksum, a length, a body and the letter B. The
 * unwritten rest of the file is zero. A running server may not have finished the header or the
 * last record.
 */
function* recordsOf(log: Buffer): Generator<Uint8Array> {
  if (log.length < HEADER_BYTES) return;
  if (log.readInt32BE(0) !== MAGIC) throw new Error('a log begins with ZKLG');
  let at = HEADER_BYTES;
  while (at + CHECKSUM_BYTES + 4 < log.length) {
    const length = log.readInt32BE(at + CHECKSUM_BYTES);
    if (length === 0) return;
    const start = at + CHECKSUM_BYTES + 4;
    at = start + length + 1;
    if (log[at - 1] === 0 || at > log.length) return;
    if (log[at - 1] !== END_OF_RECORD) throw new Error('a record of a log ends with a B');
    yield new Uint8Array(log.subarray(start, start + length));
  }
}
