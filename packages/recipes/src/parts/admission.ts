/** Counts the callers who wait against the memory of the process, and refuses those too many. */
import type { Client } from '@quorate/client';
import { type Backlog, FULL_BACKLOG } from '@quorate/ports/internal';
import { RecipeError } from './recipe-error.js';

/** The heap of a caller of a recipe, besides its data and its calls of the client. */
const CALLER_BYTES = 3_500;

/**
 * Checks that there is memory for one more caller.
 *
 * @throws RecipeError FULL
 */
export function checkBacklog(backlog: Backlog): void {
  if (!backlog.isFull()) return;
  const error = new RecipeError('FULL', FULL_BACKLOG);
  // Until its stack is read, an error keeps the data of the refused call alive.
  throw Object.assign(error, { stack: error.stack });
}

/**
 * Makes a call, and counts its memory until it has ended.
 *
 * @throws RecipeError FULL
 */
export async function admitted<T>(backlog: Backlog, bytes: number, call: () => Promise<T>): Promise<T> {
  checkBacklog(backlog);
  backlog.add(bytes);
  try {
    return await call();
  } finally {
    backlog.add(-bytes);
  }
}

/**
 * Makes the call of a recipe as `admitted` does. Loops in the background are never refused, because
 * they call through `retry`.
 */
export function asCaller<T>({ callers }: Client, call: () => Promise<T>, moreBytes = 0): Promise<T> {
  return callers === undefined ? call() : admitted(callers, CALLER_BYTES + moreBytes, call);
}
