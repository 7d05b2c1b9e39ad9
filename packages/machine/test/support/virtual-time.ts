import type { VirtualClock } from '@quorate/ports';

/** Moves the time until a promise has settled. */
export async function settled<T>(clock: VirtualClock, promise: Promise<T>, withinMs = 600_000): Promise<T> {
  const progress = { isSettled: false };
  const note = (): void => {
    progress.isSettled = true;
  };
  promise.then(note, note);
  for (const endMs = clock.now() + withinMs; !progress.isSettled;) {
    if (!clock.step(endMs)) await new Promise(setImmediate).then(() => progress.isSettled || clock.step(endMs) || stuck());
    for (let turn = 0; turn < 6; turn++) await undefined;
  }
  return promise;
}

function stuck(): never {
  throw new Error('nothing is left that could settle the promise');
}
