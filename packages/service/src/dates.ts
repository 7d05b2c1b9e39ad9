/** Returns the `Date` of a time. The deterministic code counts in milliseconds since 1970. */
export function dateOf(ms: number): Date {
  return new Date(ms);
}
