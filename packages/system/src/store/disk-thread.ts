/**
 * A worker thread that makes one call of the file system at a time.
 *
 * A call travels through shared memory, so the thread needs no event loop. The reply is a message.
 */
import type { Worker } from 'node:worker_threads';
import { assert } from '@quorate/protocol';
import { startThread } from '../start-thread.js';
import { type Message, SharedCall, type SharedMemory, State } from './disk-thread-protocol.js';
import type { Callback, CallError, FileCall } from './file-call.js';
import { PROGRAM } from './generated-disk-thread.js';

export interface Job {
  readonly call: FileCall;
  readonly done: Callback<never>;
}

interface ThreadHandler {
  /** Called when the thread has started, and before the callback of its last job. */
  onFree(): void;
  onOpened(thread: DiskThread, descriptor: number): void;
  onIdle(thread: DiskThread): void;
  /** Called if the thread could not start, or has died. */
  onFailure(thread: DiskThread, error: Error): void;
}

export class DiskThread {
  readonly #state = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
  readonly #call = new SharedCall();
  readonly #handler: ThreadHandler;
  readonly #worker: Worker;
  /** The jobs that only this thread may do. There is at most one for each of its open files. */
  readonly #queue: Job[] = [];
  #isStarting = true;
  #job: Job | undefined;

  /** @throws if the runtime or the operating system allows no further thread. */
  constructor(handler: ThreadHandler) {
    this.#handler = handler;
    this.#worker = startThread(PROGRAM, {
      name: 'quorate-disk',
      workerData: { state: this.#state, call: this.#call.memory } satisfies SharedMemory,
      // The service's loaders and preloaded modules must not run again in this thread.
      env: {},
      // A file stays open after the thread that has opened it has ended.
      trackUnmanagedFds: false,
    });
    this.#worker.on('message', (message: Message) => this.#onMessage(message));
    this.#worker.on('error', (error: Error) => {
      handler.onFailure(this, error);
      for (const job of [this.#job, ...this.#queue]) job?.done(error);
    });
  }

  get isInCall(): boolean {
    return Atomics.load(this.#state, 0) === State.IN_CALL;
  }

  get isFree(): boolean {
    return !this.#isStarting && this.#job === undefined;
  }

  run(job: Job): void {
    assert(this.isFree, 'a thread has one job at a time');
    assert(job.call.name !== 'write' || typeof job.call.args[1] === 'number', 'a write has a position');
    this.#call.pack(job.call);
    this.#job = job;
    Atomics.store(this.#state, 0, State.IN_CALL);
    Atomics.notify(this.#state, 0);
    this.#worker.ref();
  }

  /** Begins a job as soon as this thread is free. */
  enqueue(job: Job): void {
    if (this.isFree) this.run(job);
    else this.#queue.push(job);
  }

  end(): void {
    assert(this.isFree, 'only a free thread is ended');
    void this.#worker.terminate();
  }

  #onMessage(message: Message): void {
    if (message === 'idle') return this.#handler.onIdle(this);
    // A thread without a job must not keep the process alive.
    this.#worker.unref();
    if (typeof message === 'number') return this.#finish(null, message);
    if (message !== 'ready')
      return this.#finish(message.error ? Object.assign(new Error(message.error.message), message.error) : null, message.result);
    this.#isStarting = false;
    this.#handler.onFree();
  }

  #finish(error: CallError | null, result: unknown): void {
    assert(this.#job !== undefined, 'a job has one reply');
    const { call, done } = this.#job;
    if (call.name === 'read' && error === null) call.bytes?.set(this.#call.data(result as number));
    if (call.name === 'open' && error === null) this.#handler.onOpened(this, result as number);
    this.#job = undefined;
    const next = this.#queue.shift();
    if (next === undefined) this.#handler.onFree();
    else this.run(next);
    done(error, result as never);
  }
}
