/** The logger of a coordinator. */
import { type AnyLogger, type ClientLogger } from '@quorate/client';
import { adaptLogger } from '@quorate/ports/internal';

type Level = keyof ClientLogger;

const toConsole =
  (level: Level) =>
  ({ err, reason }: { readonly err?: unknown; readonly reason?: unknown }, message: string): void =>
    console[level]('Quorate: %s', typeof reason === 'string' ? `${message}: ${reason}` : message, ...(err === undefined ? [] : [err]));

/** The default, so that a failing job is never silent. */
const CONSOLE: ClientLogger = { info: () => {}, warn: toConsole('warn'), error: toConsole('error') };

/** Returns a logger that never throws. If the given one does, the console gets the line. */
export function safeLogger(given: AnyLogger = CONSOLE): ClientLogger {
  const logger = adaptLogger(given);
  const at = (level: Level) => (fields: object, message: string) => {
    try {
      logger[level](fields, message);
    } catch {
      CONSOLE[level](fields, message);
    }
  };
  return { info: at('info'), warn: at('warn'), error: at('error') };
}
