/** Released names that are not part of the documented API. They keep working. */

export { /** @deprecated */ SessionIds } from './session-ids.js';
export {
  /** @deprecated */ passwordMatches,
  /** @deprecated */ SESSION_PASSWORD_BYTES,
  /** @deprecated */ sessionPassword,
} from './session-password.js';
