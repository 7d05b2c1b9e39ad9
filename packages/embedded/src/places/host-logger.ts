/** The log of `file:` and `join`, in which the server is a part of the service. */
import type { ClientLogger } from '@quorate/client';
import { safeLogger } from '@quorate/system/internal';
import { isLocal, type ParsedWhere } from './where.js';

interface Fields {
  readonly state?: unknown;
  readonly serving?: unknown;
  readonly mode?: unknown;
}

/** A separate server logs single words, which programs read. A service gets sentences. */
const SENTENCES = new Map<string, (fields: Fields) => string>([
  ['listening', () => 'the server has started'],
  ['configuration', () => 'the server has learned who the members are'],
  ['status', ({ serving, mode }) => (serving === true ? `the server serves, in the mode ${mode}` : 'the server does not serve yet')],
  ['audit', () => 'the server has audited an operation'],
  ['closed', () => 'the server has stopped'],
]);

/** The beginnings of the lines that lack only their subject. */
const ACTIVITY = /^(?:joining|founding|changing|handing over) /;

/** Returns the logger for a place and its user. It never throws. */
export function placeLogger(where: ParsedWhere, logger: ClientLogger | undefined): ClientLogger {
  return isLocal(where) ? hostLogger(safeLogger(logger)) : safeLogger(logger);
}

function hostLogger(logger: ClientLogger): ClientLogger {
  return {
    info(fields, message) {
      logger.info(fields, SENTENCES.get(message)?.(fields) ?? (ACTIVITY.test(message) ? `this instance is ${message}` : message));
    },
    warn(fields: Fields, message) {
      // The host changes whenever its process ends. An outage that lasts has a warning of its own.
      if (fields.state === 'CONNECTING') logger.info(fields, 'the connection to the server has ended, and this process connects again');
      else logger.warn(fields, message);
    },
    error: (fields, message) => logger.error(fields, message),
  };
}
