import { onAbort, throwIfAborted, waitFor } from '@quorate/client/internal';
import { type Observation, QUERY_PAUSE_MS, WaitingQueries } from '@quorate/machine/internal';
import { type Clock, spreadingMs, type Timer } from '@quorate/ports/internal';

/** The calls that wait for something in the state of this instance's own replica. */
export class StateWaits {
  readonly #clock: Clock;
  readonly #waiting = new WaitingQueries<(result: unknown) => void, () => unknown>();
  #changes = 0;
  #timer: Timer | undefined;

  constructor(clock: Clock, observation: Pick<Observation<unknown>, 'onChange'>) {
    this.#clock = clock;
    observation.onChange(() => {
      this.#changes++;
      this.#look();
    });
  }

  /** Resolves with the first result that is not undefined: now, or after a change of the state. */
  untilDefined(query: () => unknown, signal: AbortSignal | undefined, ended?: AbortSignal): Promise<unknown> {
    // A signal that joins the two would take more memory than all the rest of a waiting call.
    return waitFor(signal, (resolve, reject) => {
      throwIfAborted(ended);
      const result = query();
      if (result === undefined) this.#waiting.all.set(resolve, query);
      else resolve(result);
      const ignoreEnd = onAbort(ended, reject);
      return () => {
        ignoreEnd();
        this.#waiting.all.delete(resolve);
      };
    });
  }

  readonly #look = (): void => {
    for (const [resolve, query] of this.#waiting.due(this.#changes)) {
      const result = query();
      if (result !== undefined) resolve(result);
    }
    this.#timer?.cancel();
    const pauseMs = spreadingMs(this.#clock, QUERY_PAUSE_MS);
    this.#timer = this.#waiting.areBehind(this.#changes) ? this.#clock.setTimer(pauseMs, this.#look) : undefined;
  };
}
