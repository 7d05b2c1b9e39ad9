/** Reads a value of a coordinator. */
import type { Value } from '../answers.js';
import type { Reader } from '../reader.js';
import { textIn } from './fields.js';

/** The size of the largest value that a list fetches. */
const FETCHED_BYTES_MAX = 16_384;

/** Returns undefined if the value was never set. */
export async function readValue(reader: Reader, path: string, name: string): Promise<Value | undefined> {
  const stat = await reader.stat(path);
  if (stat === undefined || stat.dataLength === 0) return undefined;
  const found = stat.dataLength <= FETCHED_BYTES_MAX ? await reader.text(path) : undefined;
  const { dataLength: bytes, version, mtime: changedAtMs } = found?.stat ?? stat;
  return { name, path, text: textIn(found?.text), bytes, version, changedAtMs };
}
