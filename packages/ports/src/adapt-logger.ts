/**
 * Fits the loggers that people use to the calls of this library, which are pino's. Those that print
 * all their arguments, like the console, need no change.
 */
import { isError } from './is-error.js';
import { printable } from './printable.js';

type Level = 'info' | 'warn' | 'error';
type Logger = Record<Level, (fields: object, message: string) => void>;

/** The properties by which the libraries differ. */
interface Library extends Record<Level | 'log', (...args: unknown[]) => void> {
  readonly transports?: unknown;
  readonly addSerializers?: unknown;
  readonly serializers?: { readonly err?: unknown } | null;
}

const LEVELS: readonly Level[] = ['info', 'warn', 'error'];

/** The number of causes that are logged with an error. */
const CAUSES_MAX = 8;

/** @throws TypeError that shows how to adapt the value, unless it is a logger. */
export function checkLogger(name: string, value: unknown): void {
  const logger = Object(value) as Library;
  if (![logger.info ?? logger.log, logger.warn, logger.error].every((method) => typeof method === 'function'))
    throw new TypeError(
      `${name} must have the methods info, warn and error, like a logger of pino. Adapt yours like { info: (fields, message) => yours.log(message, fields), warn: …, error: … }`,
    );
}

/** Returns a logger that takes the fields first. It is the given one if that does so already. */
export function adaptLogger<Given extends Partial<Logger>>(given: Given): Given;
export function adaptLogger(given: object): object {
  const write = writerFor(given as Library);
  if (write === undefined) return given;
  return Object.fromEntries(LEVELS.map((level) => [level, (fields: object, message: string) => write(level, fields, message)]));
}

function writerFor(logger: Library): ((level: Level, fields: object, message: string) => void) | undefined {
  // Without a serializer, bunyan writes an error as `{}`.
  if (typeof logger.addSerializers === 'function' && logger.serializers?.err === undefined)
    return (level, fields, message) => logger[level](plainFields(fields), message);
  if (typeof logger.log !== 'function') return undefined;
  // With a second argument, winston would drop the fields of a message that has a `%`.
  if (logger.transports !== undefined)
    return (level, fields, message) => logger.log({ ...plainFields(fields), level, message: withCause(message, fields) });
  if (logger.info !== undefined) return undefined;
  // Nest takes a second argument for a context, a stack or a further line.
  return (level, fields, message) =>
    logger[level === 'info' ? 'log' : level](printable(`${message} ${JSON.stringify(plainFields(fields), withBigInts)}`));
}

/** Adds the cause to a message, because many formats print no fields. */
function withCause(message: string, { err, reason }: { readonly err?: unknown; readonly reason?: unknown }): string {
  const cause = isError(err) ? err.message : (err ?? reason);
  const text = typeof cause === 'string' ? printable(cause) : '';
  return message.includes(text) ? message : `${message}: ${text}`;
}

function plainFields(fields: object): object {
  return Object.fromEntries(Object.entries(fields).map(([name, value]) => [name, isError(value) ? plainError(value, CAUSES_MAX) : value]));
}

/** Returns the parts of an error as properties that JSON keeps. */
function plainError({ name, message, code, stack, cause }: Error & { readonly code?: unknown }, causesMax: number): object {
  return { name, message, code, stack, ...(isError(cause) && causesMax > 0 && { cause: plainError(cause, causesMax - 1) }) };
}

function withBigInts(_key: string, value: unknown): unknown {
  return typeof value === 'bigint' ? String(value) : value;
}
