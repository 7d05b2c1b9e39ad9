/** Resolves when the callbacks of all promises that are settled by now have run. */
export function turn(): Promise<void> {
  return new Promise((resolve) => setImmediate(resolve));
}
