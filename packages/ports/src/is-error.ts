/** Returns true also for an error of another realm, such as Node's own in a test's sandbox. */
export function isError(value: unknown): value is Error {
  try {
    return value instanceof Error || Object.prototype.toString.call(value) === '[object Error]';
  } catch {
    // A proxy may throw when `toString` asks for its tag.
    return false;
  }
}

/** The fields that remain of an error that was sent as JSON, or never had the class `Error`. */
const ERROR_FIELDS = ['name', 'message', 'code', 'errno', 'error'] as const;
type ErrorFields = Partial<Record<(typeof ERROR_FIELDS)[number], unknown>>;

/** The beginning of an error as text, such as `EIO: i/o error` or `TypeError: fetch failed`. */
const ERROR_TEXT = /^(E[A-Z]{2,}|\w*Error)\b/;

/** The words, the exit code and the codes of HTTP by which a reply says that all is well. */
const SUCCESS_CODE = /^(ok|success|0|200|201|204)$/i;

/**
 * Returns true if a user's answer reports a failure: it is an error, or has the fields or the text
 * of one. Other answers, such as `null`, a count or `OK`, are what libraries give after a success.
 */
export function reportsFailure(answer: unknown): boolean {
  if (typeof answer === 'string') return ERROR_TEXT.test(answer);
  if (typeof answer !== 'object' || answer === null) return false;
  const [name, message, code, errno, error] = ERROR_FIELDS.map((field) => dataAt(answer, field));
  if (isError(answer) || errno || error) return true;
  if (typeof name === 'string' && name.endsWith('Error')) return true;
  return code ? !SUCCESS_CODE.test(String(code)) : isText(message) && !SUCCESS_CODE.test(String(message));
}

/** Returns an error as it is. Any other value becomes the cause of a new error. */
export function asError(failure: unknown): Error {
  if (isError(failure)) return failure;
  const { name, message, code, errno, error }: ErrorFields = Object(failure);
  const inner = isText(error) ? error : Object(error).message || Object(error).code;
  const described = Object(failure) === failure ? message || code || (errno && `errno ${errno}`) || inner || name : failure;
  return new Error(String(described || 'a failure without a description'), { cause: failure });
}

/** Returns a field's data. For an unknown name, a proxy may give a function, or throw. */
function dataAt(answer: ErrorFields, field: keyof ErrorFields): unknown {
  try {
    const value = answer[field];
    return typeof value === 'function' ? undefined : value;
  } catch {
    return undefined;
  }
}

function isText(value: unknown): boolean {
  return typeof value === 'string' && value !== '';
}
