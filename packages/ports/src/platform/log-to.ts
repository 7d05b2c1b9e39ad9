import { callOrElse } from '../call-or-else.js';
import type { Level, Logger } from '../logger.js';
import { platformWarning } from './platform-warning.js';

/**
 * Writes a line to a user's logger, if there is one. It never throws, because most callers run in a
 * timer or in the event of a socket. The warning quotes neither the line nor the logger's error,
 * because they may hold a secret that the logger would have masked.
 */
export function logTo<L extends Level>(logger: Pick<Logger, L> | undefined, level: L, fields: object, message: string): void {
  callOrElse(
    () => logger?.[level](fields, message),
    () => platformWarning(`Quorate has dropped a line, because your logger.${level} has thrown. Catch the error there to see it`),
  );
}
