/**
 * Formats a session id as ZooKeeper does, in unsigned hexadecimal: `0x100000123456789`.
 *
 * Session ids are signed 64-bit integers, as in Java, so a sid above 127 makes them negative. `0n`
 * means no session.
 */
export function formatSessionId(sessionId: bigint): string {
  return `0x${BigInt.asUintN(64, sessionId).toString(16)}`;
}
