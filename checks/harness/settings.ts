/** The settings that Apache and Quorate share, so that they can be compared. */
import { createHash } from 'node:crypto';

export const TICK_TIME_MS = 50;

/** The initLimit and syncLimit. A busy machine must not make an ensemble lose its leader. */
export const PEER_LIMIT_TICKS = 200;

/** The timeout of a session that a step lets expire. Other sessions get far longer timeouts. */
export const SESSION_TIMEOUT_MIN_MS = 200;
export const SESSION_TIMEOUT_MAX_MS = 60_000;

/**
 * Long enough that no sweep of containers and TTLs occurs during a run. The two sides would sweep
 * at different times, and those txns would disturb the order of zxids.
 */
export const CONTAINER_CHECK_INTERVAL_MS = 24 * 60 * 60 * 1_000;

/** The credentials of the superuser. */
export const SUPER_PROOF = 'super:secret';
export const SUPER_DIGEST = digestOf(SUPER_PROOF);

/** Returns the id that the scheme `digest` derives from "user:password". */
export function digestOf(proof: string): string {
  return `${proof.split(':')[0]}:${createHash('sha1').update(proof).digest('base64')}`;
}
