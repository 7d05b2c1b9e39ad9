import type { Status } from '@quorate/server';

/**
 * Returns the serving leader with the highest epoch. A leader that has lost its quorum may not know
 * that yet, but its epoch is older than its successor's.
 */
export function newestLeader<T extends { readonly status: Status }>(places: readonly T[]): T | undefined {
  let newest: T | undefined;
  for (const place of places) {
    const { state, serving, epoch } = place.status;
    if (state === 'LEADING' && serving && (newest === undefined || epoch > newest.status.epoch)) newest = place;
  }
  return newest;
}
