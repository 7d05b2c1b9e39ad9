/** Returns true also for an error of another realm, such as Node's own in a test's sandbox. */
export function isError(value: unknown): value is Error {
  return value instanceof Error || Object.prototype.toString.call(value) === '[object Error]';
}

/** The fields that remain of an error that was sent as JSON, or never had the class `Error`. */
type ErrorFields = Partial<Record<'message' | 'code' | 'errno', unknown>>;

/** The beginning of an error as text, such as `EIO: i/o error` or `TypeError: fetch failed`. */
const ERROR_TEXT = /^(E[A-Z]{2,}|\w*Error)\b/;

/**
 * Returns true if a user's answer reports a failure: it is an error, or has the fields or the text
 * of one. Other answers, such as `null`, a count or `OK`, are what libraries give after a success.
 */
export function reportsFailure(answer: unknown): boolean {
  if (typeof answer === 'string') return ERROR_TEXT.test(answer);
  if (typeof answer !== 'object' || answer === null) return false;
  const { message, code, errno } = answer as ErrorFields;
  return isError(answer) || isText(message) || isText(code) || Boolean(errno);
}

/** Returns an error as it is. Any other value becomes the cause of a new error. */
export function asError(failure: unknown): Error {
  if (isError(failure)) return failure;
  const { message, code, errno }: ErrorFields = Object(failure);
  const described = Object(failure) === failure ? message || code || (errno && `errno ${errno}`) : failure;
  return new Error(String(described || 'a failure without a description'), { cause: failure });
}

function isText(value: unknown): boolean {
  return typeof value === 'string' && value !== '';
}
