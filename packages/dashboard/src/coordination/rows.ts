/** Reads the thing that an entry of a catalog names. */
import { baseNameOf, joinPath, parentOf } from '@quorate/protocol';
import type { Line, Queue, Row, Value } from '../answers/coordination.js';
import type { Reader } from '../reader.js';
import { byPath, type Entry, type Kind } from './catalog.js';
import { textIn } from './fields.js';
import { readJob, requestedAtMs } from './jobs.js';
import { readLine } from './lines.js';
import { readMachine } from './machines.js';
import { readPartitions } from './partitions.js';
import { readLimiter, readTaskQueue } from './summaries.js';

/** The number of things of each kind that are read in full for a search, or for a script. */
export const READ_MAX = 200;

/** The size of the largest value that a list fetches. */
const FETCHED_BYTES_MAX = 16_384;

/** Each returns undefined if the thing is gone or not in use. */
export const READERS = {
  locks: readLine,
  leaders: readLine,
  async jobs(reader, { path, name, isRequested }) {
    const job = await readJob(reader, path, name);
    return job && isRequested ? { ...job, requestedAtMs: await requestedAtMs(reader, path) } : job;
  },
  values: readValue,
  machines: (reader, { path, name }) => readMachine(reader, path, name),
  queues: (reader, { path }) => readTaskQueue(reader, path),
  limiters: (reader, { path }) => readLimiter(reader, path),
  partitions: (reader, { path, name }) => readPartitions(reader, path, name),
  recipeQueues: readQueue,
} satisfies Record<Kind, (reader: Reader, entry: Entry) => Promise<Row | undefined>>;

/** Puts locks with waiters first, and then those that are held longest. */
export function byUrgency(a: Line, b: Line): number {
  const heldSince = ({ holders }: Line): number => holders[0]?.sinceAtMs ?? Number.MAX_SAFE_INTEGER;
  return Number(b.waiterCount > 0) - Number(a.waiterCount > 0) || heldSince(a) - heldSince(b) || byPath(a, b);
}

async function readQueue(reader: Reader, { path: items }: Entry): Promise<Queue | undefined> {
  const stat = await reader.stat(items);
  if (stat === undefined || baseNameOf(items) !== 'items') return stat && { path: items, length: stat.numChildren };
  const path = parentOf(items);
  return { path, length: stat.numChildren, claimed: (await reader.stat(joinPath(path, 'claims')))?.numChildren };
}

/** Returns undefined if the value was never set. */
async function readValue(reader: Reader, { path, name }: Entry): Promise<Value | undefined> {
  const stat = await reader.stat(path);
  if (stat === undefined || stat.dataLength === 0) return undefined;
  const found = stat.dataLength <= FETCHED_BYTES_MAX ? await reader.text(path) : undefined;
  const { dataLength: bytes, version, mtime: changedAtMs } = found?.stat ?? stat;
  return { name, path, text: textIn(found?.text), bytes, version, changedAtMs };
}
