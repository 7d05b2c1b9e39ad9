/**
 * Builds the replies that list very many children, a step at a time, so that the server's other
 * work goes on. The names are those of the moment of the read. One list is built at a time, which
 * bounds the memory for names.
 */
import type { Clock } from '@quorate/ports';
import { Fifo, type Steps } from '@quorate/protocol/internal';
import type { Listing } from './lists.js';
import type { LocalAnswer } from './reads.js';

/** The most children that are listed at once. More are collected over many turns. */
export const SHORT_LIST_MAX = 64 * 1024;

/** The children of a znode at one moment. */
export interface LongList {
  readonly count: number;
  readonly steps: Steps<Listing | undefined>;
  answer(listing: Listing | undefined): LocalAnswer;
}

/** The connection that waits for a list. */
export interface ListReceiver {
  /** True once the list is no longer needed. */
  readonly isClosed: boolean;
  onListed(answer: LocalAnswer): void;
}

interface Job {
  readonly list: LongList;
  readonly receiver: ListReceiver;
}

export class LongLists {
  readonly #clock: Clock;
  readonly #onFailure: (error: Error) => void;
  /** Invariant: between steps, `#step` is deferred if there is a job. */
  readonly #jobs = new Fifo<Job>();

  constructor(clock: Clock, onFailure: (error: Error) => void) {
    this.#clock = clock;
    this.#onFailure = onFailure;
  }

  /** Calls the receiver in a later turn, in the order of these calls. */
  build(list: LongList, receiver: ListReceiver): void {
    this.#jobs.push({ list, receiver });
    if (this.#jobs.length === 1) this.#clock.defer(this.#step);
  }

  readonly #step = (): void => {
    const job = this.#jobs.peek() as Job;
    try {
      const answer = job.receiver.isClosed ? undefined : advance(job);
      if (answer !== undefined || job.receiver.isClosed) this.#jobs.shift();
      if (this.#jobs.length > 0) this.#clock.defer(this.#step);
      if (answer !== undefined) job.receiver.onListed(answer);
    } catch (error) {
      this.#onFailure(error as Error);
    }
  };
}

/** Adds the next names. Returns the answer once it is known. */
function advance({ list }: Job): LocalAnswer | undefined {
  const step = list.steps.next();
  return step.done === true ? list.answer(step.value) : undefined;
}
