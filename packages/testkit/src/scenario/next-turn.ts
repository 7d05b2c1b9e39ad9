import { macrotask } from '@quorate/ports/internal';

/** Resolves when the callbacks of all settled promises have run. Fake timers do not delay it. */
export function nextTurn(): Promise<void> {
  return new Promise((resolve) => macrotask(resolve));
}
