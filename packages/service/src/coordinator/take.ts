/** Returns the first items, and reads no further. */
export function take<Item>(items: Iterable<Item>, count: number): Item[] {
  const first: Item[] = [];
  if (count > 0) for (const item of items) if (first.push(item) === count) break;
  return first;
}
