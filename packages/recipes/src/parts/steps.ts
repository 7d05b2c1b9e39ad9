/** Computations whose length the application decides, and which must not hold the event loop. */
import { type Clock, paced } from '@quorate/ports/internal';

/** A pure computation that yields wherever it may be interrupted. */
export type Steps<T> = Generator<void, T, void>;

/** Runs a computation without a break. */
export function atOnce<T>(steps: Steps<T>): T {
  for (let step = steps.next(); ; step = steps.next()) if (step.done === true) return step.value;
}

/** Runs a computation, and lets the event loop turn between its steps whenever that is due. */
export async function stepByStep<T>(clock: Clock, steps: Steps<T>): Promise<T> {
  for (let step = steps.next(); ; step = steps.next()) {
    if (step.done === true) return step.value;
    await paced(clock, Promise.resolve());
  }
}
