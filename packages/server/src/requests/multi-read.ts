/** Answers a multiRead. No read is done once a limit is reached (CVE-2026-100302). */
import { EncodedList, ErrorCode, type MultiReadRequest, OpCode, type ReadResult } from '@quorate/protocol/internal';
import { responseBytes } from '../messages/message-bytes.js';
import { LENGTH_BYTES, listEntryBytes, REPLY_BYTES_MAX } from '../messages/sizes.js';

/** The operator's limits. `ChosenOptions` describes them. */
export interface MultiReadLimits {
  readonly multiReadOpsMax?: number | undefined;
  readonly multiReadBytesMax?: number | undefined;
}

/** The size of a result's header and Stat, and the number for which any reply has room. */
const RESULT_BYTES = 81;
const RESULTS_FREE = 10_000;

const NO_ROOM: ReadResult = { type: OpCode.error, err: ErrorCode.BAD_ARGUMENTS };

/** Returns the results, or undefined if one of the operator's limits refuses the whole request. */
export function readAll(
  { ops }: MultiReadRequest,
  { multiReadOpsMax = Infinity, multiReadBytesMax }: MultiReadLimits,
  read: (op: MultiReadRequest['ops'][number]) => ReadResult,
): ReadResult[] | undefined {
  if (ops.length > multiReadOpsMax) return undefined;
  const results: ReadResult[] = [];
  let replyBytes = Math.max(0, ops.length - RESULTS_FREE) * RESULT_BYTES;
  let readBytes = 0;
  for (const op of ops) {
    const result = read(op);
    // Only a list that fits in no reply has this error. It has cost as much as a full reply.
    if (result.type === OpCode.error && result.err === ErrorCode.BAD_ARGUMENTS) break;
    if (multiReadBytesMax !== undefined && (readBytes += contentBytes(result)) > multiReadBytesMax) return undefined;
    if (result.type !== OpCode.error && (replyBytes += responseBytes(result)) > REPLY_BYTES_MAX) break;
    results.push(result);
  }
  while (results.length < ops.length) results.push(NO_ROOM);
  return results;
}

/** Returns the size of the data or of the names. */
function contentBytes(result: ReadResult): number {
  if (result.type === OpCode.error) return 0;
  if (result.type === OpCode.getData) return result.data?.length ?? 0;
  if (result instanceof EncodedList) return result.bytes - result.count * LENGTH_BYTES;
  return result.children.reduce((sum, name) => sum + listEntryBytes(name) - LENGTH_BYTES, 0);
}
