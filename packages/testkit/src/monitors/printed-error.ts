/**
 * Returns an error's own fields as plain data, for its `toJSON`. Without that method, Vitest
 * serializes the getters too, and its verbose reporter prints a whole run.
 */
export function printedError(error: Error): object {
  return Object.fromEntries(Object.getOwnPropertyNames(error).map((name) => [name, Reflect.get(error, name)]));
}
