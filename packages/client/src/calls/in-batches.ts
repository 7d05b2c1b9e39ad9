/** The number of requests that are under way at a time, so that other clients do not wait long. */
const BATCH_SIZE = 32;

/** Maps items by an asynchronous function, a few at a time. */
export async function inBatches<T, R>(items: readonly T[], work: (item: T) => Promise<R>, size = BATCH_SIZE): Promise<R[]> {
  const results: R[] = [];
  for (let from = 0; from < items.length; from += size) results.push(...(await Promise.all(items.slice(from, from + size).map(work))));
  return results;
}
