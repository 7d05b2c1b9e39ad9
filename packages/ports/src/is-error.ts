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
type ErrorFields = Partial<Record<'name' | 'message' | 'code' | 'errno' | 'error', unknown>>;

/** Returns an error as it is. Any other value becomes the cause of a new error. */
export function asError(failure: unknown): Error {
  if (isError(failure)) return failure;
  const { name, message, code, errno, error }: ErrorFields = Object(failure);
  const inner = isText(error) ? error : Object(error).message || Object(error).code;
  const described = Object(failure) === failure ? message || code || (errno && `errno ${errno}`) || inner || name : failure;
  return new Error(String(described || 'a failure without a description'), { cause: failure });
}

function isText(value: unknown): boolean {
  return typeof value === 'string' && value !== '';
}
