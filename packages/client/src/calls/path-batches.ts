/** Splits the work on many znodes by its bytes, because a path may be as long as a request. */
import { encodeUtf8, FRAME_BYTES_MAX } from '@quorate/protocol/internal';
import { multiRequest, type Operation } from './multi.js';
import { requestBytesAtMost } from './requests.js';

/** The bytes of a delete in a multi, besides its path: a header, a length and a version. */
const DELETE_BYTES = 17;

interface Sender {
  readonly chroot: string;
  readonly requestBytesMax: number;
}

/**
 * Yields the paths in batches of up to `countMax`. The deletes of a batch fit into one multi,
 * together with the operations `beside`. A path that is too long for that comes alone.
 */
export function* pathBatches(
  client: Sender,
  paths: Iterable<string>,
  countMax: number,
  beside: readonly Operation[] = [],
): Generator<string[], void> {
  const chrootBytes = client.chroot === '/' ? 0 : encodeUtf8(client.chroot).length;
  const room = Math.min(client.requestBytesMax, FRAME_BYTES_MAX) - requestBytesAtMost(multiRequest(beside)) - beside.length * chrootBytes;
  let batch: string[] = [];
  let bytes = 0;
  for (const path of paths) {
    const pathBytes = DELETE_BYTES + chrootBytes + encodeUtf8(path).length;
    if (batch.length === countMax || (batch.length > 0 && bytes + pathBytes > room)) {
      yield batch;
      batch = [];
      bytes = 0;
    }
    batch.push(path);
    bytes += pathBytes;
  }
  if (batch.length > 0) yield batch;
}
