import { pause } from '@quorate/client/internal';
import { realClock } from '@quorate/ports';
import type { SuiteWorld } from './trial.js';

/** An empty store or disk, as `storageContract` and `diskContract` take it. */
export interface Place<Port> {
  /** Opens it as a new process would. */
  open(): Port;
  /** Runs pending callbacks, for example by advancing a virtual clock. */
  settle(): void;
}

/** Adapts a place to the suites. */
export function worldOf<Port>(place: Place<Port>): SuiteWorld & { open(): Port } {
  return {
    open: () => place.open(),
    settle: async () => place.settle(),
    async until(holds) {
      for (place.settle(); !holds(); place.settle()) await pause(realClock, 1);
    },
  };
}
