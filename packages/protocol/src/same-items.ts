/** Returns true if two lists, such as two runs of bytes, have equal numbers in the same order. */
export function hasSameItems(a: ArrayLike<number>, b: ArrayLike<number>): boolean {
  if (a.length !== b.length) return false;
  for (let index = 0; index < a.length; index++) if (a[index] !== b[index]) return false;
  return true;
}
