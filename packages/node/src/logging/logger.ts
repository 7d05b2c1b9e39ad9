/**
 * A pino-style logger: fields first, then the message. `console` does not fit, because it treats
 * the fields as the message.
 */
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

/** Returns the logger of the options. The default logs nothing. */
export function loggerOf({ log, logger }: LoggerOptions): Logger {
  return log ?? logger ?? silent;
}

export function checkLogger(name: string, value: unknown): void {
  if (!Object.keys(silent).every((level) => typeof Object(value)[level] === 'function'))
    throw new TypeError(`${name} must have the methods info, warn and error, like a logger of pino`);
}
