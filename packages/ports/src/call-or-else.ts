/** Calls a function of the user, and reports what it throws, or what its promise rejects with. */
export function callOrElse(call: () => unknown, onFailure: (error: unknown) => void): void {
  try {
    const result = call() as Partial<PromiseLike<unknown>> | undefined;
    if (typeof result?.then === 'function') result.then(undefined, onFailure);
  } catch (error) {
    onFailure(error);
  }
}
