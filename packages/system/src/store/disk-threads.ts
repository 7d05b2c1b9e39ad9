/**
 * The threads that make the calls of stores (docs/decisions/storage.md#disk-threads). Node's own
 * pool is shared by the whole process, so a service that fills it would stop its server.
 *
 * A thread costs about 10 MB. So another starts only if a call has to wait, and idle ones end.
 *
 * A worker may *track* its files: at its end, Node closes each descriptor that it has opened and
 * has not closed itself, even if that number belongs to another file by then. A disk thread within
 * such a worker inherits that:
 * https://nodejs.org/api/worker_threads.html#new-workerfilename-options
 *
 * Busy stores add up to 4 threads. A queue that stands still for 10 ms adds another, up to 32, and
 * a spare one ends after 10 s. If Node cannot start a thread, its pool takes over after a warning.
 * The thread of `file:` and `join` does not track its files, so they stay open if it crashes.
 *
 * The stores of one event loop share these threads, and one is kept while a store is open. In a
 * tracking worker, a file is closed by the thread that has opened it, which may hang in another
 * call. Blocking the event loop briefly for a thread's answer would make a write no faster.
 */
import { isMainThread } from 'node:worker_threads';
import { isBunOrDeno, nextTick, realClock, type Timer } from '@quorate/ports/internal';
import { DiskThread, type Job } from './disk-thread.js';
import { type Callback, type CallName, callInPool, type FileCall, type FileResults } from './file-call.js';

/** The limit on threads. A store has a few calls at a time, and each that hangs takes a thread. */
const THREADS_MAX = 32;

/** The threads that busy stores share while no call hangs. Node's pool has as many. */
const BUSY_THREADS_MAX = 4;

/** The time for which a call waits for a busy thread before another thread is started. */
const GROW_AFTER_MS = 10;

/** The pause after a thread has failed to start. */
const RETRY_MS = 1_000;

export class DiskThreads {
  /** The oldest first. Calls go to the first free one, so that the others become idle. */
  #threads: readonly DiskThread[] = [];
  readonly #waiting: Job[] = [];
  /** The thread that must close each descriptor, and must not end before that. */
  readonly #openers = new Map<unknown, DiskThread>();
  #mayTrackFiles = !isMainThread;
  #timer: Timer | undefined;
  #keepers = 0;
  /** True if the runtime's pool makes all calls. The threads rely on how Node shares open files. */
  #usesPool = isBunOrDeno;

  /** True while any thread works on a call. */
  get isInCall(): boolean {
    return this.#threads.some((thread) => thread.isInCall);
  }

  /** Lets any thread close any file. This worker must not track its files. */
  shareFiles(): void {
    this.#mayTrackFiles = false;
  }

  /** Makes a call. Never calls back before it returns. */
  run<Name extends CallName>(call: FileCall<Name>, done: Callback<FileResults[Name]>): void {
    if (call.name === 'close' && this.#openers.has(call.args[0])) return this.#closeInOpener({ call, done });
    if (this.#usesPool) return callInPool(call, done);
    for (const thread of this.#threads) if (thread.isFree) return thread.run({ call, done });
    this.#waiting.push({ call, done });
    if (this.#threads.length === 0) this.#grow();
    else this.#watchWaiting(GROW_AFTER_MS);
  }

  /** Keeps one thread ready, until the returned function is called. */
  keepOne(): () => void {
    this.#keepers++;
    if (this.#threads.length === 0) this.#grow();
    return () => void this.#keepers--;
  }

  #closeInOpener(job: Job): void {
    const [descriptor] = job.call.args;
    const opener = this.#threads.find((thread) => thread === this.#openers.get(descriptor));
    this.#openers.delete(descriptor);
    // A thread that has died has closed its files.
    if (opener === undefined) nextTick(job.done, null);
    else opener.enqueue(job);
  }

  #watchWaiting(ms: number): void {
    const oldest = this.#waiting[0];
    if (oldest === undefined) return;
    this.#timer ??= realClock.setTimer(ms, () => {
      this.#timer = undefined;
      const areStoresQueuing = this.#waiting.length > 0 && this.#threads.length < Math.min(this.#keepers, BUSY_THREADS_MAX);
      // A reply that this event loop has not read yet is no reason for another thread.
      if ((this.#waiting[0] === oldest || areStoresQueuing) && this.#threads.every((thread) => thread.isInCall)) this.#grow();
      else this.#watchWaiting(GROW_AFTER_MS);
    });
  }

  #grow(): void {
    if (this.#usesPool || this.#threads.length >= THREADS_MAX) return;
    try {
      const started = new DiskThread({
        onFree: () => this.#dispatch(),
        onOpened: (thread, descriptor) => {
          if (this.#mayTrackFiles) this.#openers.set(descriptor, thread);
        },
        onIdle: (thread) => this.#onIdle(thread),
        onFailure: (thread, error) => this.#onFailure(thread, error),
      });
      this.#threads = [...this.#threads, started];
    } catch (error) {
      this.#onFailure(undefined, error as Error);
    }
  }

  #dispatch(): void {
    for (const thread of this.#threads) if (this.#waiting.length > 0 && thread.isFree) thread.run(this.#waiting.shift() as Job);
    this.#watchWaiting(GROW_AFTER_MS);
  }

  #onIdle(thread: DiskThread): void {
    if (!thread.isFree || [...this.#openers.values()].includes(thread)) return;
    if (this.#keepers > 0 && thread === this.#threads[0]) return;
    this.#threads = this.#threads.filter((other) => other !== thread);
    thread.end();
  }

  #onFailure(thread: DiskThread | undefined, error: Error): void {
    this.#threads = this.#threads.filter((other) => other !== thread);
    if (this.#threads.length > 0) return this.#watchWaiting(RETRY_MS);
    // This is for good: if a worker opens a file itself, Node expects it to close that file too.
    this.#usesPool = true;
    process.emitWarning(`Quorate has no thread for its disk (${error.message}), so it shares Node's thread pool. Allow worker threads`);
    for (const { call, done } of this.#waiting.splice(0)) callInPool(call, done);
  }
}

/** The threads of this event loop, which all of its stores share. */
export const diskThreads: DiskThreads = new DiskThreads();
