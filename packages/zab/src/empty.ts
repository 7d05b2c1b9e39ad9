/**
 * Empties an array by popping. Setting its length to 0 would free the backing store, and the next
 * push would allocate a new one.
 */
export function empty(items: unknown[]): void {
  while (items.length > 0) items.pop();
}
