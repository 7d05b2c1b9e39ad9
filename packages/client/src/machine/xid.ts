/**
 * Returns the next xid, a positive int32 that wraps to 1 (ZOOKEEPER-1485). Pass 0 for the first.
 */
export function nextXid(xid: number): number {
  return xid === 0x7fff_ffff ? 1 : xid + 1;
}
