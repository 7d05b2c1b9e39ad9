/** The logger of a coordinator. */
import { inspect } from 'node:util';
import type { ClientLogger } from '@quorate/client';
import { isError, logTo, printable } from '@quorate/ports/internal';

type Level = keyof ClientLogger;

const toConsole =
  (level: Level) =>
  ({ err, reason }: { readonly err?: unknown; readonly reason?: unknown }, message: string): void =>
    console[level](
      'Quorate: %s',
      printable(typeof reason === 'string' ? `${message}: ${reason}` : message),
      ...(err === undefined ? [] : [shownError(err)]),
    );

/** The default, so that a failing job is never silent. */
const CONSOLE: ClientLogger = { info: () => {}, warn: toConsole('warn'), error: toConsole('error') };

/** Returns a logger that never throws. */
export function safeLogger(logger: ClientLogger = CONSOLE): ClientLogger {
  const at = (level: Level) => (fields: object, message: string) => logTo(logger, level, fields, printable(message));
  return { info: at('info'), warn: at('warn'), error: at('error') };
}

/** Returns the error itself, or its escaped text if it contains control characters. */
function shownError(err: unknown): unknown {
  if (typeof err === 'string') return printable(err);
  const text = inspect(err);
  const message = isError(err) ? String(err.message) : '';
  // The lines of a cause are indented, so they cannot pass for lines of the log.
  const shown = text.replace(message, printable).replace(/[^\n]+/g, printable);
  return shown === text ? err : shown;
}
