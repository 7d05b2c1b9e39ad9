/** Returns the length of the beginning of a sorted list for which `isBefore` is true. */
export function countWhile<T>(sorted: readonly T[], isBefore: (element: T) => boolean): number {
  let low = 0;
  for (let high = sorted.length; low < high;) {
    const middle = (low + high) >>> 1;
    if (isBefore(sorted[middle] as T)) low = middle + 1;
    else high = middle;
  }
  return low;
}
