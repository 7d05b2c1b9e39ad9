import { adaptLogger, type Level, type Logger, withCause } from '../adapt-logger.js';
import { callOrElse } from '../call-or-else.js';
import { asError } from '../is-error.js';
import { printable } from '../printable.js';
import { platformWarning } from './platform-warning.js';

/**
 * Writes a line to a user's logger, if there is one. If the logger throws, the line becomes a
 * warning of the process, because most callers run in a timer or in the event of a socket.
 */
export function logTo(logger: Partial<Logger> | undefined, level: Level, fields: object, message: string): void {
  callOrElse(
    () => logger && adaptLogger(logger as Logger)[level](fields, message),
    (error) =>
      platformWarning(printable(`${withCause(message, fields)} (logger.${level}(fields, message) threw: ${asError(error).message})`)),
  );
}
