/** Adapters for the loggers that cannot take pino's call as it is. */
import { isError, printable } from '@quorate/ports/internal';
import { checkFunction } from '@quorate/protocol/internal';
import type { ClientLogger } from './client-log.js';

/** The most errors in the text of one, with its causes and parts. */
const ERRORS_MAX = 32;

/** What a line shows of an object that is no error. The rest may be a request's credentials. */
const SHOWN = ['name', 'message', 'code', 'errno', 'status', 'statusText', 'reason', 'error', 'errors'];

const OTHER_LEVELS = 'a function (if yours has other levels, pass { info, warn, error } of your own)';

/**
 * Adapts a logger of winston. Each line is one string, with its fields, and with the stack and the
 * causes of its error. So a wrapper that masks strings sees all of it.
 *
 * @throws TypeError if the logger lacks one of the three methods.
 */
export function fromWinston(logger: Record<'info' | 'warn' | 'error', (text: string) => unknown>): ClientLogger {
  return adapt('fromWinston', logger, 'info', (fields, message) => [textOfLine(fields, message)]);
}

/**
 * Adapts a logger of Nest. Each line is one string, as with `fromWinston`.
 *
 * @throws TypeError if the logger lacks one of the three methods.
 */
export function fromNest(logger: Record<'log' | 'warn' | 'error', (text: string) => unknown>): ClientLogger {
  return adapt('fromNest', logger, 'log', (fields, message) => [textOfLine(fields, message)]);
}

/**
 * Adapts a logger of bunyan, which then needs no serializer for `err`. The causes of an error are
 * in its `stack`.
 *
 * @throws TypeError if the logger lacks one of the three methods.
 */
export function fromBunyan(logger: ClientLogger): ClientLogger {
  return adapt('fromBunyan', logger, 'info', (fields: { readonly err?: unknown }, message) => {
    if (!isError(fields.err)) return [fields, message];
    const { name, message: text, code }: Error & { readonly code?: unknown } = fields.err;
    return [{ ...fields, err: { name, message: text, code, stack: textOf(fields.err) } }, message];
  });
}

/** Returns a logger that passes on each result, so that a rejection is handled. */
function adapt(adapter: string, logger: object, info: string, argumentsOf: (fields: object, message: string) => unknown[]): ClientLogger {
  const through = (method: string): ClientLogger['info'] => {
    checkFunction(`${method} of the logger for ${adapter}`, Object(logger)[method], OTHER_LEVELS);
    return (fields, message) => Object(logger)[method](...argumentsOf(fields, message));
  };
  return { info: through(info), warn: through('warn'), error: through('error') };
}

/** Returns an entry as text. Its further lines are indented, so none passes for another entry. */
function textOfLine({ err, ...fields }: { readonly err?: unknown }, message: string): string {
  const pairs = Object.entries(fields).flatMap(([name, value]) => (value === undefined ? [] : [`${name}=${textOfField(value)}`]));
  const head = printable(pairs.length === 0 ? message : `${message} (${pairs.join(', ')})`);
  return err === undefined ? head : `${head}: ${textOf(err).split('\n').map(printable).join('\n  ')}`;
}

/**
 * Returns a failure as text. Like pino, it leaves out a cause that is no error.
 *
 * @param seen the errors that are already in the text. Errors may contain each other.
 */
function textOf(value: unknown, seen = new Set<Error>()): string {
  if (!isError(value)) return typeof value === 'object' ? jsonOf(value, SHOWN) : String(value);
  if (seen.has(value) || seen.size === ERRORS_MAX) return '…';
  seen.add(value);
  const { name, message, stack = '', code, cause, errors }: Error & { readonly code?: unknown; readonly errors?: unknown } = value;
  const lines = [stack !== '' && String(stack).includes(message) ? stack : `${name}: ${message}\n${stack}`];
  if (code !== undefined) lines.push(`code: ${textOf(code, seen)}`);
  if (Array.isArray(errors)) for (const part of errors.slice(0, ERRORS_MAX)) lines.push(`contains: ${textOf(part, seen)}`);
  if (isError(cause)) lines.push(`caused by: ${textOf(cause, seen)}`);
  return lines.join('\n');
}

/** Returns a field as text. A string is not quoted, so that a mask finds its secret. */
function textOfField(value: unknown): string {
  return typeof value !== 'object' || isError(value) ? textOf(value) : jsonOf(value);
}

function jsonOf(value: object | null, names?: string[]): string {
  try {
    return JSON.stringify(value, names);
  } catch {
    // A promise may reject with anything, even with a cycle.
    return '[object]';
  }
}
