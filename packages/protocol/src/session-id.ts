import { refuse } from './validator.js';

/**
 * Formats a session id as ZooKeeper does, in unsigned hexadecimal: `0x100000123456789`.
 *
 * Session ids are signed 64-bit integers, as in Java, so a sid above 127 makes them negative. `0n`
 * means no session.
 */
export function formatSessionId(sessionId: bigint): string {
  return `0x${BigInt.asUintN(64, sessionId).toString(16)}`;
}

/** Refuses an id that a snapshot or a payload would not give back unchanged. */
export function checkSessionId(name: string, id: bigint): void {
  if (typeof id !== 'bigint' || BigInt.asIntN(64, id) !== id) refuse(name, 'a bigint from -(2 ** 63) to 2 ** 63 - 1', id);
}
