/**
 * A worker thread that makes one call of the file system at a time.
 *
 * A call travels through shared memory. So the caller can block for its end, which is faster than
 * a message, and can stop blocking at any time. The reply then comes as a message.
 */
import { isMainThread, Worker } from 'node:worker_threads';
import { assert } from '@quorate/protocol';
import type { Callback, CallError, FileCall } from './file-call.js';

/** The most bytes that one call reads or writes. */
const DATA_BYTES_MAX = 1024 * 1024;

/** The longest call as JSON, in bytes. Only the pages that were used take up memory. */
const TEXT_BYTES_MAX = 1024 * 1024;

/** The time without a call after which a thread says that it is idle. */
const IDLE_MS = 10_000;

/** The indexes of the shared numbers. A RESULT of -1 stands for undefined. */
const Cell = { STATE: 0, TEXT_BYTES: 1, RESULT: 2 } as const;

/**
 * - FREE: there is no call. The reply to the last one is a message.
 * - ANSWERED: there is no call. The last one has succeeded, with RESULT.
 * - AWAITED: there is a call, and the caller blocks.
 * - LEFT: there is a call, and the caller expects a message.
 *
 * Both threads leave AWAITED by an atomic exchange, so each call has exactly one reply.
 */
const State = { FREE: 0, ANSWERED: 1, AWAITED: 2, LEFT: 3 } as const;

/** The thread's counterpart of `callHere`. It is a string, so that it survives any bundler. */
const PROGRAM = `
const fs = require('node:fs');
const { parentPort, workerData } = require('node:worker_threads');
const { cells, data } = workerData;
const text = Buffer.from(workerData.text.buffer);

function isMissing([descriptor, position, hex]) {
  const found = Buffer.allocUnsafe(hex.length / 2);
  try {
    return found.toString('hex', 0, fs.readSync(descriptor, found, 0, found.length, position)) !== hex;
  } catch {
    return false;
  }
}

function replyTo([name, args, length, samples, flushes]) {
  const missing = samples?.findIndex(isMissing) ?? -1;
  if (missing >= 0) return { error: { message: 'a file has changed', missing } };
  try {
    const result = fs[name + 'Sync'](...(length === null ? args : [args[0], data, 0, length, args[1]]));
    if (flushes) fs.fdatasyncSync(args[0]);
    return { result };
  } catch (error) {
    return { error: { ...error, message: error.message } };
  }
}

parentPort.postMessage('ready');
for (;;) {
  const state = Atomics.load(cells, ${Cell.STATE});
  if (state === ${State.FREE} || state === ${State.ANSWERED}) {
    if (Atomics.wait(cells, ${Cell.STATE}, state, ${IDLE_MS}) === 'timed-out') parentPort.postMessage('idle');
    continue;
  }
  const reply = replyTo(JSON.parse(text.toString('utf8', 0, cells[${Cell.TEXT_BYTES}])));
  const { error, result = -1 } = reply;
  const fits = error === undefined && typeof result === 'number';
  if (fits) cells[${Cell.RESULT}] = result;
  if (!fits || Atomics.compareExchange(cells, ${Cell.STATE}, ${State.AWAITED}, ${State.ANSWERED}) !== ${State.AWAITED}) {
    Atomics.store(cells, ${Cell.STATE}, ${State.FREE});
    parentPort.postMessage(fits ? result : reply);
  }
  Atomics.notify(cells, ${Cell.STATE});
}`;

/** A number is a RESULT. It is much cheaper to send than an object. */
type Message = 'ready' | 'idle' | number | { readonly error?: CallError; readonly result?: unknown };

export interface Job {
  readonly call: FileCall;
  readonly done: Callback<never>;
}

interface ThreadHandler {
  /** Called when the thread has started, and before the callback of each job. */
  onFree(): void;
  onIdle(thread: DiskThread): void;
  /** Called if the thread could not start, or has died. */
  onFailure(thread: DiskThread, error: Error): void;
}

export class DiskThread {
  readonly #cells = new Int32Array(new SharedArrayBuffer(Object.keys(Cell).length * Int32Array.BYTES_PER_ELEMENT));
  readonly #text = Buffer.from(new SharedArrayBuffer(TEXT_BYTES_MAX));
  readonly #data = Buffer.from(new SharedArrayBuffer(DATA_BYTES_MAX));
  readonly #handler: ThreadHandler;
  readonly #worker: Worker;
  #isStarting = true;
  #hasOpened = false;
  #job: Job | undefined;

  /** @throws if the runtime or the operating system allows no further thread. */
  constructor(handler: ThreadHandler) {
    this.#handler = handler;
    this.#worker = new Worker(PROGRAM, {
      eval: true,
      name: 'quorate-disk',
      workerData: { cells: this.#cells, text: this.#text, data: this.#data },
      // The service's loaders and preloaded modules must not run again in this thread.
      env: {},
      execArgv: ['--input-type=commonjs'],
      // A file stays open after the thread that has opened it has ended.
      trackUnmanagedFds: false,
    });
    this.#worker.on('message', (message: Message) => this.#onMessage(message));
    this.#worker.on('error', (error) => {
      handler.onFailure(this, error);
      this.#job?.done(error);
    });
  }

  /** True while the thread works on a call for which nobody blocks. */
  get isInCall(): boolean {
    return Atomics.load(this.#cells, Cell.STATE) === State.LEFT;
  }

  get isFree(): boolean {
    return !this.#isStarting && this.#job === undefined;
  }

  /**
   * True if its end closes no file. Within a worker it may, because `trackUnmanagedFds` is
   * inherited: https://nodejs.org/api/worker_threads.html#new-workerfilename-options
   */
  get mayEnd(): boolean {
    return this.isFree && (isMainThread || !this.#hasOpened);
  }

  /** Begins a job, and blocks for up to `waitMs`. If the job ends by then, calls back at once. */
  run(job: Job, waitMs = 0): void {
    assert(this.isFree, 'a thread has one job at a time');
    const { name, args, bytes, samples, flushes } = job.call;
    const cells = this.#cells;
    const length = bytes && Math.min(bytes.length, DATA_BYTES_MAX);
    this.#job = job;
    this.#hasOpened ||= name === 'open';
    // `set` copies to shared memory byte by byte, unless both arrays are aligned alike.
    if (name === 'write' && bytes?.length) this.#data.fill(bytes, 0, length);
    cells[Cell.TEXT_BYTES] = this.#text.write(JSON.stringify([name, args, length, samples, flushes]));
    Atomics.store(cells, Cell.STATE, waitMs > 0 ? State.AWAITED : State.LEFT);
    Atomics.notify(cells, Cell.STATE);
    if (waitMs > 0 && this.#awaitAnswer(waitMs)) this.#finish(null, cells[Cell.RESULT]);
    else this.#worker.ref();
  }

  end(): void {
    assert(this.isFree, 'only a free thread is ended');
    void this.#worker.terminate();
  }

  #awaitAnswer(waitMs: number): boolean {
    // The notification of the previous answer may come late, and end one wait early.
    while (Atomics.wait(this.#cells, Cell.STATE, State.AWAITED, waitMs) === 'ok');
    return Atomics.compareExchange(this.#cells, Cell.STATE, State.AWAITED, State.LEFT) === State.ANSWERED;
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
    if (call.name === 'read' && error === null) call.bytes?.set(this.#data.subarray(0, result as number));
    this.#job = undefined;
    this.#handler.onFree();
    done(error, (result === -1 ? undefined : result) as never);
  }
}
