/**
 * Decides whether a process has memory for one more call that waits.
 *
 * Estimates alone cannot decide that. They know neither the data of the application, nor what a
 * caller keeps while it waits. So they only say when the memory is measured, and how much must stay
 * free: twice what the calls take, up to a share of the whole. Each will need a result or an error.
 *
 * The calls of all clients, recipes, machines and coordinators in a thread count together.
 * Measuring begins once they take 1/64 of the memory. The share that must stay free is a quarter of
 * the heap, and a tenth of the container. A burst within one turn needs only a fifth of the heap,
 * and a tenth if as many calls have fitted before. Calls that already wait always go on.
 */
import type { Clock } from '../clock.js';
import type { MemoryLimits } from './process-memory.js';
import { type Runtime, runtimeOf } from './runtime.js';

/** The calls that each owner may always have, so that a flood at one does not starve the others. */
export const OWN_BACKLOG_BYTES = 64 * 1024;

/** The size of all calls below which nothing is measured, and of the calls between measurements. */
const UNMEASURED_BYTES = 1024 * 1024;
const STEP_BYTES = 256 * 1024;
/** In a larger process, both grow with its memory. A measurement takes about 30 µs. */
const UNMEASURED_SHARE = 1 / 64;
const STEP_SHARE = 1 / 512;

/** V8 gives up if collections leave over four fifths of the heap in use, and take most time. */
const FREE_IN_BURST_SHARE = 1 / 5;
/** A backlog that lasts must stay clear of that mark, since the errors of refusals come on top. */
const FREE_HEAP_SHARE = 1 / 4;
/** V8 lets old garbage fill up to half of the free heap before it collects. */
const FREE_OF_GARBAGE = 1 / 2;
/** A judgement. The kernel ends a process only at its limit. */
const FREE_CONTAINER_SHARE = 1 / 10;

/** The cause and the step that each refusal names. */
export const FULL_BACKLOG =
  'the calls that wait have nearly filled the memory of this process, so this one was not made: have fewer at a time, or give the process a larger heap (--max-old-space-size) or container';

/** All owners in a thread share its heap. */
const totals = new WeakMap<Runtime, TotalBacklog>();

/** The errors of calls that were refused, and the deferred task that delivers each. */
const refusals = new WeakMap<object, Promise<void>>();

/**
 * Rejects a call. A refusal for lack of memory waits for a deferred task. Otherwise a caller
 * who tries again would hold the event loop, and no call that waits could ever end.
 */
export function rejectCaller(error: unknown, reject: (error: unknown) => void): void {
  const delivery = refusals.get(error as object);
  if (delivery === undefined) reject(error);
  else void delivery.then(() => reject(error));
}

/** Does what `new Promise` does, but passes what `begin` throws to `rejectCaller`. */
export function callPromise<T>(
  begin: (resolve: (value: T | PromiseLike<T>) => void, reject: (error: unknown) => void) => void,
): Promise<T> {
  return new Promise((resolve, reject) => {
    try {
      begin(resolve, reject);
    } catch (error) {
      rejectCaller(error, reject);
    }
  });
}

/** The waiting calls of one owner, such as a client. A clock without a runtime sets no limit. */
export class Backlog {
  readonly #total: TotalBacklog | undefined;
  readonly #clock: Clock;
  readonly #growth: number;
  #bytes = 0;
  /** The deferred task for the latest refusals, until it has run. */
  #delivery: Promise<void> | undefined;

  /** @param growth the share of its size by which a call may grow after it was measured. */
  constructor(clock: Clock, growth = 0) {
    this.#clock = clock;
    this.#growth = growth;
    const runtime = runtimeOf(clock);
    if (runtime !== undefined && !totals.has(runtime)) totals.set(runtime, new TotalBacklog(clock, runtime));
    this.#total = runtime && totals.get(runtime);
  }

  /** The estimated memory of the calls. */
  get bytes(): number {
    return this.#bytes;
  }

  /** The same for all owners in the process. */
  get totalBytes(): number {
    return this.#total?.bytes ?? this.#bytes;
  }

  /** @param bytes negative for calls that have ended. */
  add(bytes: number): void {
    this.#bytes += bytes;
    this.#total?.add(bytes, this.#growth * bytes);
  }

  /** Returns true if a further call must be refused. */
  isFull(): boolean {
    return this.#bytes >= OWN_BACKLOG_BYTES && this.#total?.isFull() === true;
  }

  /** Marks an error as a refusal for `rejectCaller`, and returns it. */
  refusal(error: Error): Error {
    // One task serves all refusals. A task for each would pile up in a flood.
    this.#delivery ??= new Promise<void>((resolve) => this.#clock.defer(resolve)).then(() => (this.#delivery = undefined));
    refusals.set(error, this.#delivery);
    return error;
  }

  /** Returns the promise of a call that is refused. */
  refuse(error: Error): Promise<never> {
    return new Promise((_, reject) => rejectCaller(this.refusal(error), reject));
  }
}

class TotalBacklog {
  bytes = 0;
  readonly #clock: Clock;
  readonly #runtime: Runtime;
  /** Undefined until they are needed, because finding them reads files. */
  #limits: MemoryLimits | undefined;
  /** The size of the calls that were added since a measurement has last found room. */
  #addedBytes = 0;
  /** The memory that the calls may still take. It counts as used. */
  #growthBytes = 0;
  /** The largest backlog for which a measurement has found room, with the step after it. */
  #peakBytes = 0;
  /** The phase of the backlog. It is a burst in the turn in which it has become large. */
  #phase: 'small' | 'burst' | 'lasting' = 'small';

  constructor(clock: Clock, runtime: Runtime) {
    this.#clock = clock;
    this.#runtime = runtime;
  }

  add(bytes: number, growthBytes: number): void {
    this.bytes += bytes;
    this.#growthBytes += growthBytes;
    if (bytes > 0) this.#addedBytes += bytes;
  }

  isFull(): boolean {
    if (this.bytes < UNMEASURED_BYTES) return this.#noteSmall();
    this.#limits ??= this.#runtime.memoryLimits();
    const wholeBytes = Math.min(this.#limits.heapBytes, this.#limits.containerBytes);
    if (this.bytes < UNMEASURED_SHARE * wholeBytes) return this.#noteSmall();
    if (this.#phase === 'small') {
      this.#phase = 'burst';
      this.#clock.defer(() => (this.#phase = 'lasting'));
    }
    const stepBytes = Math.max(STEP_BYTES, STEP_SHARE * wholeBytes);
    if (this.#addedBytes < stepBytes) return false;
    if (this.#lacksRoom(this.#limits)) return true;
    this.#addedBytes = 0;
    if (this.bytes >= this.#peakBytes) this.#peakBytes = this.bytes + stepBytes;
    return false;
  }

  #noteSmall(): false {
    this.#phase = 'small';
    return false;
  }

  #lacksRoom({ heapBytes, containerBytes }: MemoryLimits): boolean {
    const used = this.#runtime.memoryUsage?.();
    const lacks = (limitBytes: number, usedBytes: number, share: number, factor = 1): boolean =>
      limitBytes - this.#growthBytes - (Number.isFinite(usedBytes) ? usedBytes : this.bytes) <
      factor * Math.min(2 * this.bytes, share * limitBytes);
    const { heapBytes: heapUsed = Infinity, residentBytes = Infinity, youngBytes = 0 } = used ?? {};
    const [heapShare, part] = this.#phase === 'burst' ? [FREE_IN_BURST_SHARE, FREE_OF_GARBAGE] : [FREE_HEAP_SHARE, 1];
    // A measurement includes garbage. A backlog that has fitted before is judged without the young
    // generation, which is mostly that, and without the resident memory, which hardly ever shrinks.
    if (this.bytes < this.#peakBytes) return lacks(heapBytes, heapUsed - youngBytes, heapShare, part);
    const garbageBytes = Math.max(0, youngBytes - this.bytes);
    return lacks(heapBytes, heapUsed - garbageBytes, heapShare) || lacks(containerBytes, residentBytes, FREE_CONTAINER_SHARE);
  }
}
