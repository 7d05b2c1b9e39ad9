import { checkLogger, logTo, printable } from '@quorate/ports/internal';

/** A pino-style logger: fields first, then the message. */
export interface Logger {
  info(fields: object, message: string): void;
  warn(fields: object, message: string): void;
  error(fields: object, message: string): void;
}

export const silent: Logger = { info() {}, warn() {}, error() {} };

export interface LoggerOptions {
  readonly logger?: Logger | undefined;
}

/** @throws TypeError if the options have a logger that Quorate cannot call. */
export function checkLoggerOption(options: unknown): void {
  const { logger }: LoggerOptions = Object(options);
  if (logger !== undefined) checkLogger('logger', logger);
}

/**
 * Returns the logger of the options, which escapes control characters in a message, and leaves the
 * fields exact. It never throws. The default logs nothing.
 */
export function loggerOf({ logger: given = silent }: LoggerOptions): Logger {
  if (given === silent) return silent;
  const at = (level: keyof Logger) => (fields: object, message: string) => logTo(given, level, fields, printable(message));
  return { info: at('info'), warn: at('warn'), error: at('error') };
}

/** Logs a warning that nobody may miss. Without a logger, it becomes a warning of the process. */
export function warnAloud(log: Logger, fields: object, message: string): void {
  if (log === silent) process.emitWarning(`Quorate: ${printable(message)}`);
  else log.warn(fields, message);
}
