/** Reports the errors of a user's medium. */
import { realClock } from '@quorate/ports';
import { onceAMinute, type Sid, warnOfMediumError } from '@quorate/zab/internal';
import { type Logger, silent } from './logger.js';

/** Returns a function that logs each error once a minute. Without a logger, it warns. */
export function mediumErrorLog(sid: Sid, logOf: () => Logger): (error: Error) => void {
  return onceAMinute(realClock, (error) => {
    const log = logOf();
    if (log === silent) warnOfMediumError(error);
    else log.warn({ sid, ...(error.cause !== undefined && { err: error.cause }) }, error.message);
  });
}
