/** Finds out how much memory a machine needs, without opening it. */
import { isMachineError } from '@quorate/machine';
import { decodeUtf8, joinPath } from '@quorate/protocol/internal';
import { fieldsOf } from '@quorate/recipes/internal';
import type { Context } from '../context.js';

export interface ReportedSize {
  readonly footprintBytes: number;
  /** The memory limit that the state was built under. */
  readonly bytesMax: number;
  /** The txn that has written these figures. */
  readonly mzxid: number;
}

/** Reads the figures of the summary. Each is 0 if it is unknown. Never rejects. */
export async function reportedSize({ sessions }: Context, path: string): Promise<ReportedSize> {
  try {
    const { data, stat } = await sessions.run((client, signal) => client.getData(joinPath(path, 'summary'), { signal }));
    const { memory } = fieldsOf(decodeUtf8(data));
    const { footprintBytes, bytesMax } = Object(memory);
    return { footprintBytes: Number(footprintBytes) || 0, bytesMax: Number(bytesMax) || 0, mzxid: stat.mzxid };
  } catch {
    return { footprintBytes: 0, bytesMax: 0, mzxid: 0 };
  }
}

/**
 * Throws the error of an opening, or a more exact one. The replica has seen only as much of the log
 * as it could hold, but the summary has the size of the whole state.
 */
export async function throwWithWholeSize(context: Context, path: string, error: unknown): Promise<never> {
  if (!isMachineError(error, 'STATE_TOO_LARGE')) throw error;
  const { memory } = context;
  const { footprintBytes: bytes } = await reportedSize(context, path);
  const othersBytes = memory.use.footprints.bytes;
  throw bytes + othersBytes > memory.bytesMax ? memory.shortage({ bytes, othersBytes }) : error;
}
