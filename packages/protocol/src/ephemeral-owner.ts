/**
 * The encoding of `ephemeralOwner` in servers, snapshots and digests (`EphemeralType`). It is 0 for
 * a persistent znode and the session id for an ephemeral. Containers and TTL znodes use values that
 * no session has. A Stat sent to a client shows only session ids.
 */

/** The owner of every container. */
export const CONTAINER_OWNER = -(2n ** 63n);

/** The longest TTL, in milliseconds: 40 bits, 34.8 years. */
export const TTL_MS_MAX = 2 ** 40 - 1;

/**
 * The top 24 bits of a TTL owner: 0xff, which no server may use as its sid if TTLs are enabled,
 * then 16 bits for the extended type, which is 0 for a TTL.
 */
const TTL_TAG = 0xff_0000n;
const TTL_BITS = 40n;

/** Returns true if the number is a valid TTL. */
export function isTtl(ttlMs: number): boolean {
  return Number.isInteger(ttlMs) && ttlMs > 0 && ttlMs <= TTL_MS_MAX;
}

/** Returns the owner of a znode with this TTL. */
export function ttlOwner(ttlMs: number): bigint {
  return BigInt.asIntN(64, (TTL_TAG << TTL_BITS) | BigInt(ttlMs));
}

/** Returns the TTL of a znode with this owner, in milliseconds; undefined if it has none. */
export function ttlOf(owner: bigint): number | undefined {
  const bits = BigInt.asUintN(64, owner);
  if (bits >> TTL_BITS !== TTL_TAG) return undefined;
  const ttlMs = Number(BigInt.asUintN(Number(TTL_BITS), bits));
  return ttlMs > 0 ? ttlMs : undefined;
}

/** Returns the owner if it is a session id, and 0n otherwise. */
export function sessionOf(owner: bigint): bigint {
  // Nearly every owner is 0n or a positive session id, and neither needs bit operations.
  return owner >= 0n || (owner !== CONTAINER_OWNER && ttlOf(owner) === undefined) ? owner : 0n;
}
