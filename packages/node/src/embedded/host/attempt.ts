/** Returns the result of a call, or undefined if it throws. It is for files that only save time. */
export function attempt<T>(call: () => T): T | undefined {
  try {
    return call();
  } catch {
    return undefined;
  }
}
