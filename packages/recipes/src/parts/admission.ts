/** Counts the callers who wait against the memory of the process, and refuses those too many. */
import type { Client } from '@quorate/client';
import { type Backlog, FULL_BACKLOG } from '@quorate/ports/internal';
import { RecipeError } from './recipe-error.js';

/** The heap of a caller of a recipe, besides its data and its calls of the client. */
const CALLER_BYTES = 3_500;

/** Returns the error of a caller for whom there is no memory. */
export function fullError(): RecipeError {
  const error = new RecipeError('FULL', FULL_BACKLOG);
  // Until its stack is read, an error keeps the data of the refused call alive.
  return Object.assign(error, { stack: error.stack });
}

/**
 * Checks that there is memory for one more caller. Call it within `callPromise`.
 *
 * @throws RecipeError FULL
 */
export function checkBacklog(backlog: Backlog): void {
  if (backlog.isFull()) throw backlog.refusal(fullError());
}

/**
 * Makes a call, and counts its memory until it has ended.
 *
 * @throws RecipeError FULL
 */
export async function admitted<T>(backlog: Backlog, bytes: number, call: () => Promise<T>): Promise<T> {
  if (backlog.isFull()) return backlog.refuse(fullError());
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
