/** The contract of a logger: pino's call, `logger[level](fields, message)`. */

export type Level = 'info' | 'warn' | 'error';
export type Logger = Record<Level, (fields: object, message: string) => void>;

const LEVELS: readonly Level[] = ['info', 'warn', 'error'];

/**
 * Refuses what is no logger, and the known loggers that would lose a part of each line.
 *
 * @param levels the methods that the caller uses.
 * @throws TypeError that shows the line to write.
 */
export function checkLogger(name: string, value: unknown, levels = LEVELS): void {
  const logger = Object(value);
  const refuse = (cause: string, adapter: string): never => {
    throw new TypeError(`${name} ${cause}. Write ${name}: ${adapter}(yourLogger), with import { ${adapter} } from 'quorate'`);
  };
  // Egg's logger has `transports` too, but no `add`.
  if (typeof logger.transports === 'object' && typeof logger.add === 'function')
    refuse("is winston's, which takes the text first", 'fromWinston');
  if (Array.isArray(logger.streams) && typeof logger.addSerializers === 'function' && logger.serializers?.err === undefined)
    refuse("is bunyan's without a serializer for err, so it would write each error as {}", 'fromBunyan');
  if (logger.info === undefined && [logger.log, logger.warn, logger.error].every((method) => typeof method === 'function'))
    refuse("has log instead of info, like Nest's, which takes the text first", 'fromNest');
  if (levels.some((level) => typeof logger[level] !== 'function'))
    throw new TypeError(
      `${name} must have the ${levels.length === 1 ? 'method' : 'methods'} ${levels.join(', ').replace(/, (\w+)$/, ' and $1')}, like a logger of pino. Adapt yours like { ${levels[0]}: (fields, message) => yours.log(message, fields), … }`,
    );
}
