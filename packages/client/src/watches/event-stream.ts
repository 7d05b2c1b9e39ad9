/**
 * A stream of events for any number of `for await` loops.
 *
 * Each loop has a buffer of its own, which begins when the loop does. A loop that is too slow loses
 * the oldest events, so that the process does not grow if a program forgets to read. If the stream
 * has an event for that case, the loop gets it in place of the lost ones.
 */

/** The number of unread events that a loop keeps, if the stream does not say otherwise. */
export const EVENTS_KEPT_MAX = 1024;

export class EventStream<T> implements AsyncIterable<T> {
  readonly #keptMax: number;
  readonly #missed: Missed<T> | undefined;
  readonly #readers = new Set<Reader<T>>();
  #end: End | undefined;

  /**
   * @param keptMax the number of unread events that a loop keeps.
   * @param missed makes the event that a loop gets in place of lost ones, from the last lost one.
   * If absent, the loop gets none.
   */
  constructor(keptMax: number = EVENTS_KEPT_MAX, missed?: Missed<T>) {
    this.#keptMax = keptMax;
    this.#missed = missed;
  }

  push(event: T): void {
    for (const reader of this.#readers) reader.push(event);
  }

  /** @internal Returns a `push` that leaves out the loops that have begun so far. */
  toLaterLoops(): (event: T) => void {
    const earlier = new Set(this.#readers);
    return (event) => {
      for (const reader of this.#readers) if (!earlier.has(reader)) reader.push(event);
    };
  }

  /** Ends the stream. Every loop ends once it has read its buffer. */
  end(): void {
    this.#finish(DONE);
  }

  /** Ends the stream by a failure. Every loop throws `reason` once it has read its buffer. */
  fail(reason: unknown): void {
    this.#finish(() => Promise.reject(reason));
  }

  [Symbol.asyncIterator](): AsyncIterableIterator<T> {
    return this.#read();
  }

  /** Returns the same events for further loops. Each loop first gets the result of `first`. */
  from(first: () => T): AsyncIterable<T> {
    return {
      [Symbol.asyncIterator]: () => {
        const reader = this.#read();
        reader.push(first());
        return reader;
      },
    };
  }

  #finish(end: End): void {
    this.#end ??= end;
    for (const reader of this.#readers) reader.end(end);
    this.#readers.clear();
  }

  #read(): Reader<T> {
    const reader = new Reader<T>(this.#keptMax, this.#missed, () => this.#readers.delete(reader));
    if (this.#end !== undefined) reader.end(this.#end);
    else this.#readers.add(reader);
    return reader;
  }
}

type Missed<T> = (lastLost: T) => T;

/** Returns the outcome of a read after the last event. */
type End = () => Promise<IteratorReturnResult<undefined>>;

const DONE: End = () => Promise.resolve({ value: undefined, done: true });

class Reader<T> implements AsyncIterableIterator<T> {
  readonly #keptMax: number;
  readonly #missed: Missed<T> | undefined;
  readonly #onReturn: () => void;
  readonly #unread: T[] = [];
  readonly #waiting: ((result: IteratorResult<T> | Promise<IteratorResult<T>>) => void)[] = [];
  /** The event that stands for lost ones. It comes before all unread events. */
  #gap: { readonly event: T } | undefined;
  #end: End | undefined;

  constructor(keptMax: number, missed: Missed<T> | undefined, onReturn: () => void) {
    this.#keptMax = keptMax;
    this.#missed = missed;
    this.#onReturn = onReturn;
  }

  push(event: T): void {
    const waiting = this.#waiting.shift();
    if (waiting !== undefined) return waiting({ value: event, done: false });
    if (this.#unread.length === this.#keptMax) {
      const lost = this.#unread.shift() as T;
      if (this.#missed !== undefined) this.#gap = { event: this.#missed(lost) };
    }
    this.#unread.push(event);
  }

  end(end: End): void {
    this.#end = end;
    for (const waiting of this.#waiting.splice(0)) waiting(end());
  }

  next(): Promise<IteratorResult<T>> {
    const gap = this.#gap;
    this.#gap = undefined;
    const event = gap === undefined ? this.#unread.shift() : gap.event;
    if (event !== undefined) return Promise.resolve({ value: event, done: false });
    if (this.#end !== undefined) return this.#end();
    return new Promise((resolve) => this.#waiting.push(resolve));
  }

  return(): Promise<IteratorResult<T>> {
    this.#onReturn();
    this.#unread.length = 0;
    this.#gap = undefined;
    this.end(DONE);
    return DONE();
  }

  [Symbol.asyncIterator](): this {
    return this;
  }
}
