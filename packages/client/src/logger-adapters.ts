/** Adapters for the loggers that cannot take pino's call as it is. */
import { isError, printable } from '@quorate/ports/internal';
import { checkFunction } from '@quorate/protocol/internal';
import type { ClientLogger } from './client-log.js';

/** The most objects in the text of a failure, with its causes and parts. */
const OBJECTS_MAX = 32;

/** The properties that are shown of an object that is no error. Others may hold credentials. */
const SHOWN = ['name', 'message', 'code', 'errno', 'status', 'statusText', 'reason', 'error', 'errors'];

const OTHER_LEVELS = 'a function (if yours has other levels, pass { info, warn, error } of your own)';

/**
 * Adapts a logger of winston. Each line is one string, with its fields, and with the stack and the
 * causes of its error. So a wrapper that masks strings sees all of it.
 *
 * The string goes to the method of its level, without a second argument. So a format finds no
 * fields. If yours needs them, pass your own `{ info, warn, error }`, and catch what
 * `JSON.stringify` throws at a cycle or a bigint. Further lines are indented, so mask a secret of
 * several lines line by line. Control characters other than tabs are escaped.
 *
 * A cause that is no `Error` is left out. Of a thrown object that is none, the string has only
 * `name`, `message`, `code`, `errno`, `status`, `statusText`, `reason`, `error` and `errors`. It
 * follows `toJSON`, and shows 32 items of a list.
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
  const pairs = pairsOf(fields, Object.keys(fields), textOfField);
  const head = pairs === '' ? message : `${message} (${pairs})`;
  const lines = (err === undefined ? head : `${head}: ${textOf(err)}`).split(/\r?\n/);
  // A tab forges nothing, and a mask would not find a secret whose tab was escaped.
  return lines.map((line) => line.split('\t').map(printable).join('\t')).join('\n  ');
}

/**
 * Returns a failure as text. No string is quoted, because a mask must find its secret unchanged.
 *
 * @param seen the objects that are already in the text. They may contain each other.
 */
function textOf(value: unknown, seen = new Set<object>()): string {
  if (typeof value !== 'object' || value === null) return String(value);
  if (seen.has(value) || seen.size === OBJECTS_MAX) return '…';
  seen.add(value);
  const inner = (each: unknown): string => textOf(each, seen);
  if (isError(value)) return textOfError(value, inner);
  if (hasToJson(value)) return inner(value.toJSON());
  const part = (each: unknown): string => inner(hasToJson(each) ? each.toJSON() : each);
  return Array.isArray(value) ? `[${firstOf(value, part).join(', ')}]` : `{${pairsOf(value, SHOWN, part)}}`;
}

/** Returns the first items of a list as text, and a mark in the place of the rest. */
function firstOf(list: readonly unknown[], text: (value: unknown) => string): string[] {
  return [...list.slice(0, OBJECTS_MAX).map(text), ...(list.length > OBJECTS_MAX ? ['…'] : [])];
}

/** Returns true for a value that says how it is shown, which is how a class hides its secrets. */
function hasToJson(value: unknown): value is { toJSON(): unknown } {
  return typeof Object(value).toJSON === 'function';
}

/** Returns the stack and the causes of an error. Like pino, it omits a cause that is no error. */
function textOfError(error: Error & { readonly code?: unknown; readonly errors?: unknown }, inner: (value: unknown) => string): string {
  const { name, message, stack = '', code, cause, errors } = error;
  const lines = [stack !== '' && String(stack).includes(message) ? stack : `${name}: ${message}\n${stack}`];
  if (code !== undefined) lines.push(`code: ${inner(code)}`);
  if (Array.isArray(errors)) for (const part of firstOf(errors, inner)) lines.push(`contains: ${part}`);
  if (isError(cause)) lines.push(`caused by: ${inner(cause)}`);
  return lines.join('\n');
}

/** Returns one of Quorate's own fields as text. */
function textOfField(value: unknown): string {
  if (typeof value !== 'object' || isError(value)) return textOf(value);
  return JSON.stringify(value, (_key, each) => (typeof each === 'bigint' ? String(each) : each));
}

function pairsOf(object: object, names: readonly string[], text: (value: unknown) => string): string {
  const pairs = names.map((name) => [name, Reflect.get(object, name)] as const).filter(([, value]) => value !== undefined);
  return pairs.map(([name, value]) => `${name}=${text(value)}`).join(', ');
}
