/**
 * Builds the replies that list very many children, a step at a time, so that the server's other
 * work goes on. The names are those of the moment of the read. One list is built at a time, which
 * bounds the memory for names.
 */
import type { Clock } from '@quorate/ports';
import { ErrorCode, Fifo, type Response } from '@quorate/protocol/internal';
import { listEntryBytes, REPLY_BYTES_MAX } from '../messages/sizes.js';
import type { LocalAnswer } from './reads.js';

/** The most children that are listed at once. The tree caches lists of up to this length. */
export const SHORT_LIST_MAX = 64 * 1024;

/** The names of one step, which takes about a millisecond. */
export const NAMES_PER_STEP = 2048;

/** The children of a znode at one moment. */
export interface LongList {
  readonly count: number;
  readonly names: Iterator<string, void>;
  respond(children: readonly string[]): Response;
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
  readonly children: string[];
  bytes: number;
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
    this.#jobs.push({ list, receiver, children: [], bytes: 0 });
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
function advance(job: Job): LocalAnswer | undefined {
  const { list, children } = job;
  for (let i = 0; i < NAMES_PER_STEP; i++) {
    const name = list.names.next();
    if (name.done === true) return { err: ErrorCode.OK, response: list.respond(children) };
    children.push(name.value);
    job.bytes += listEntryBytes(name.value);
    if (job.bytes > REPLY_BYTES_MAX) return { err: ErrorCode.BAD_ARGUMENTS, response: undefined };
  }
  return undefined;
}
