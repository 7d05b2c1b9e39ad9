/** Turns whatever a task has thrown into text of a bounded size. It never throws itself. */
import { encodeUtf8 } from '@quorate/protocol/internal';
import type { Failure } from '@quorate/recipes/internal';

/** The limits in bytes of JSON. Every instance reads them again and again with the record. */
const ERROR_BYTES_MAX = 1_000;
const CAUSE_BYTES_MAX = 1_000;
const STACK_BYTES_MAX = 2_000;

/** The limits on the causes, which may form a cycle, and on the characters of each. */
const CAUSES_MAX = 5;
const CAUSE_LENGTH_MAX = 300;

/** A name and a message. Node puts a code between them, and an unusual name is a JSON string. */
const NAMED_TEXT = /^([\w$.-]+|"(?:[^"\\]|\\.)*")(?: \[\w+\])?: (.*)$/s;

/** The text of an error that has a usual name and no message. */
const BARE_NAME = /^\w*(?:Error|Exception)$/;

export function failureOf(thrown: unknown): Failure {
  const causes = causesOf(thrown).map((cause) => textOf(cause).slice(0, CAUSE_LENGTH_MAX).replace(/\s+/g, ' '));
  const stack = fieldOf(thrown, 'stack');
  // The stack begins with the message, which may be so long that no frame fits.
  const frames = typeof stack === 'string' ? stack.slice(stack.indexOf('\n    at ') + 1) : '';
  return {
    error: clipped(textOf(thrown), ERROR_BYTES_MAX),
    cause: clipped(causes.join('\n'), CAUSE_BYTES_MAX) || undefined,
    stack: clipped(frames, STACK_BYTES_MAX) || undefined,
  };
}

/** Returns a failure from whose text `errorOf` gets the same name and message. */
export function restorableFailureOf(thrown: unknown): Failure {
  const usual = textOf(thrown);
  const [givenName, givenMessage] = [fieldOf(thrown, 'name'), fieldOf(thrown, 'message')];
  const name = typeof givenName === 'string' && typeof givenMessage === 'string' ? givenName : 'Error';
  const message = typeof givenMessage === 'string' ? givenMessage : usual;
  const isExact = (text: string): boolean => {
    const parsed = parseError(text);
    return parsed.name === name && parsed.message === message;
  };
  const text = [usual, `${name}: ${message}`].find(isExact) ?? `${JSON.stringify(name)}: ${message}`;
  return { ...failureOf(thrown), error: clipped(text, ERROR_BYTES_MAX) };
}

/** Returns an error with the name, message, causes and stack of one that was stored. */
export function errorOf({ error = '', cause, stack }: Failure): Error {
  const { name, message } = parseError(error);
  const rebuilt = new Error(message, cause === undefined ? undefined : { cause });
  return Object.assign(rebuilt, { name, stack: stack === undefined ? error : `${error}\n${stack}` });
}

function parseError(text: string): Pick<Error, 'name' | 'message'> {
  if (BARE_NAME.test(text)) return { name: text, message: '' };
  try {
    const [, name = 'Error', message = text] = NAMED_TEXT.exec(text) ?? [];
    return { name: name.startsWith('"') ? JSON.parse(name) : name, message };
  } catch {
    return { name: 'Error', message: text };
  }
}

export function textOf(thrown: unknown): string {
  try {
    const text = String(thrown);
    const message = fieldOf(thrown, 'message');
    if (text !== '[object Object]') return text;
    return typeof message === 'string' ? message : JSON.stringify(thrown).slice(0, ERROR_BYTES_MAX);
  } catch {
    return 'a value that has no text';
  }
}

/** Returns the size of a value as JSON. */
export function jsonBytes(value: unknown): number {
  return encodeUtf8(JSON.stringify(value)).length;
}

/** Follows `cause`, and the `errors` of an AggregateError, the nearest first. */
export function causesOf(thrown: unknown): unknown[] {
  const found = new Set([thrown]);
  for (const error of found) {
    const errors = fieldOf(error, 'errors');
    const parts = Array.from({ length: CAUSES_MAX }, (_, index) => (typeof errors === 'object' ? fieldOf(errors, index) : undefined));
    for (const cause of [fieldOf(error, 'cause'), ...parts]) if (cause !== undefined && found.size <= CAUSES_MAX) found.add(cause);
  }
  return [...found].slice(1);
}

export function fieldOf(value: unknown, key: PropertyKey): unknown {
  try {
    return Reflect.get(Object(value), key);
  } catch {
    return undefined;
  }
}

/** Returns the beginning of a text that fits. JSON needs up to six bytes for a character. */
export function clipped(text: string, bytesMax: number): string {
  let kept = text.slice(0, bytesMax);
  for (let excess = jsonBytes(kept) - bytesMax; excess > 0; excess = jsonBytes(kept) - bytesMax)
    kept = kept.slice(0, -Math.ceil(excess / 6));
  return kept;
}
