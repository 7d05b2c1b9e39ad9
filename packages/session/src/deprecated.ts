/** Released names that are not part of the documented API. They keep working. */

export {
  /**
   * @deprecated Pass ids of your own to `SessionTracker`: any positive bigint that is never reused.
   */
  SessionIds,
} from './session-ids.js';
export {
  /** @deprecated Compare a password of your own with `timingSafeEqual` of `node:crypto`. */
  passwordMatches,
  /** @deprecated Use `16`. */
  SESSION_PASSWORD_BYTES,
  /**
   * @deprecated Read the password from `Client.session` of `quorate/client`. For sessions of your
   * own, store `randomBytes(16)` of `node:crypto`.
   */
  sessionPassword,
} from './session-password.js';
