/**
 * The memory of a call that waits, on 64-bit Node.
 * packages/service/test/waiting-memory.test.ts measures it.
 */
import { OPEN_ACL_UNSAFE, OpCode, type Request } from '@quorate/protocol/internal';

export const BYTES_OF = {
  /** A call with its promises and its request. */
  call: 850,
  operation: 260,
  aclEntry: 80,
  watcher: 250,
  /** The listener of a signal that no other call has. */
  signal: 1_000,
  /** A caller of `connected`. */
  connected: 1_700,
} as const;

/** @param requestBytes the length of the encoded request, which covers its paths and its data. */
export function memoryOfCall(request: Request, requestBytes: number, hasWatcher: boolean): number {
  return BYTES_OF.call + requestBytes + memoryOfParts(request) + (hasWatcher ? BYTES_OF.watcher : 0);
}

function memoryOfParts(request: Request): number {
  switch (request.type) {
    case OpCode.multi:
      return request.ops.reduce((sum, op) => sum + BYTES_OF.operation + memoryOfParts(op), 0);
    case OpCode.create2:
    case OpCode.create:
    case OpCode.createContainer:
    case OpCode.createTTL:
    case OpCode.setACL:
      return request.acl === OPEN_ACL_UNSAFE ? 0 : request.acl.length * BYTES_OF.aclEntry;
    default:
      return 0;
  }
}
