/**
 * The requests by which a client sets its watches again after a reconnection (ZooKeeper:
 * `SendThread.primeConnection`): setWatches2 if there are persistent watches, and otherwise
 * setWatches, which servers before 3.6 know too.
 *
 * Many watches make several requests. A request that is longer than the longest frame would end the
 * connection, and every later connection too (ZOOKEEPER-706). Persistent watches come last. So
 * one-shot watches get the events that they have missed before the persistent ones are armed.
 */
import { OpCode, type SetWatches2Request, type SetWatchesRequest, type Zxid } from '@quorate/protocol';
import type { WatchKind, WatchRegistry } from './watch-registry.js';

/**
 * The length of the longest body of such a request, in bytes, as in ZooKeeper. A single path that
 * is longer is sent alone.
 */
export const SET_WATCHES_BYTES_MAX = 128 * 1024;

/** The length of the header, the zxid and the five counts, in bytes. */
const FIXED_BYTES = 36;

/**
 * Returns requests that together name every registered watch; none if there are no watches.
 *
 * @param relativeZxid the server at once fires the watches for changes after this zxid.
 * @param pathPrefixBytes the length of the prefix that each path gets on its way to the server, in
 * bytes.
 */
export function rearm(registry: WatchRegistry, relativeZxid: Zxid, pathPrefixBytes: number): (SetWatchesRequest | SetWatches2Request)[] {
  const batches: Batch[] = [];
  let batch: Batch | undefined;
  let bytes = 0;
  for (const [kind, paths] of registry.paths) {
    for (const path of paths) {
      const pathBytes = 4 + pathPrefixBytes + utf8LengthMax(path);
      if (batch === undefined || bytes + pathBytes > SET_WATCHES_BYTES_MAX) {
        batch = { dataWatches: [], existWatches: [], childWatches: [], persistentWatches: [], persistentRecursiveWatches: [] };
        bytes = FIXED_BYTES;
        batches.push(batch);
      }
      batch[kind].push(path);
      bytes += pathBytes;
    }
  }
  return batches.map((one) => requestOf(one, relativeZxid));
}

type Batch = Record<WatchKind, string[]>;

function requestOf(batch: Batch, relativeZxid: Zxid): SetWatchesRequest | SetWatches2Request {
  const { dataWatches, existWatches, childWatches, persistentWatches, persistentRecursiveWatches } = batch;
  if (persistentWatches.length + persistentRecursiveWatches.length > 0) return { type: OpCode.setWatches2, relativeZxid, ...batch };
  return { type: OpCode.setWatches, relativeZxid, dataWatches, existWatches, childWatches };
}

/** Returns an upper limit for the length of a text in UTF-8. It is exact for ASCII. */
function utf8LengthMax(text: string): number {
  let bytes = text.length;
  for (let index = 0; index < text.length; index++) if (text.charCodeAt(index) >= 0x80) bytes += 2;
  return bytes;
}
