import { adaptLogger, droppedLine, type Level, type Logger } from '../adapt-logger.js';
import { callOrElse } from '../call-or-else.js';
import { platformWarning } from './platform-warning.js';

/**
 * Writes a line to a user's logger, if there is one. It never throws, because most callers run in a
 * timer or in the event of a socket. Nothing else gets the line, because the logger may mask it.
 */
export function logTo(logger: Partial<Logger> | undefined, level: Level, fields: object, message: string): void {
  const write = (given: object, text: string) => () => logger && adaptLogger(logger as Logger)[level](given, text);
  const drop = (): void => platformWarning(droppedLine(level));
  // The fields may hold a user's error with a cycle or a bigint, at which `JSON.stringify` throws.
  const writeText = (): void => callOrElse(write({}, `${message} (without its fields, because your logger.${level} has thrown)`), drop);
  callOrElse(write(fields, message), writeText);
}
