/** Finds out how much memory a machine needs that this process could not open. */
import { isMachineError } from '@quorate/machine';
import { decodeUtf8, joinPath } from '@quorate/protocol/internal';
import type { Context } from '../context.js';

/**
 * Throws the error of an opening, or a more exact one. The replica has seen only as much of the log
 * as it could hold, but the summary has the size of the whole state.
 */
export async function throwWithWholeSize({ sessions, memory }: Context, path: string, error: unknown): Promise<never> {
  if (!isMachineError(error, 'STATE_TOO_LARGE')) throw error;
  const bytes = await sessions.client
    .getData(joinPath(path, 'summary'))
    .then(({ data }) => Number(JSON.parse(decodeUtf8(data)).memory.footprintBytes))
    .catch(() => 0);
  const othersBytes = memory.use.footprints.bytes;
  throw bytes + othersBytes > memory.bytesMax ? memory.shortage({ bytes, othersBytes }) : error;
}
