import { adaptLogger, printable } from '@quorate/ports/internal';

/** A pino-style logger: fields first, then the message. */
export interface Logger {
  info(fields: object, message: string): void;
  warn(fields: object, message: string): void;
  error(fields: object, message: string): void;
}

export const silent: Logger = { info() {}, warn() {}, error() {} };

/** Options with a logger under either of its names. */
export interface LoggerOptions {
  readonly logger?: Logger | undefined;
  readonly log?: Logger | undefined;
}

/** Returns the logger of the options, with printable messages. The default logs nothing. */
export function loggerOf({ log, logger }: LoggerOptions): Logger {
  const adapted = adaptLogger(log ?? logger ?? silent);
  if (adapted === silent) return silent;
  const at = (level: keyof Logger) => (fields: object, message: string) => adapted[level](fields, printable(message));
  return { info: at('info'), warn: at('warn'), error: at('error') };
}
