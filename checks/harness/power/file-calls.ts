/**
 * Passes the calls of `node:fs` that change or flush files to one handler: those of this thread, of
 * Node's pool, and of the threads that are started later. Its test files must be ISOLATED.
 */
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { setImmediate as nextTurn } from 'node:timers/promises';
import threads from 'node:worker_threads';

const BY_DESCRIPTOR = ['write', 'fsync', 'fdatasync'] as const;
const BY_PATH = ['rename', 'unlink', 'rm', 'mkdir', 'copyFile'] as const;
const NAMES = [...BY_DESCRIPTOR, ...BY_PATH];

export interface Call {
  readonly name: (typeof NAMES)[number];
  readonly args: readonly unknown[];
  readonly caller: 'loop' | 'pool' | 'thread';
}

/** Called when a call begins. Returns the function that ends it, with a result or an error. */
export type Handler = (call: Call) => () => unknown;

/** The turns of the event loop that a flush takes. An answer that does not wait comes first. */
const FLUSH_TURNS = 4;
const REPLY_BYTES_MAX = 4096;

/** Makes a thread send each call to its parent, and wait for the reply. */
const THREAD_PRELUDE = `'use strict'; {
  const { getEnvironmentData, parentPort } = require('node:worker_threads');
  const memory = getEnvironmentData('reply');
  const length = new Int32Array(memory, 0, 1);
  for (const name of ${JSON.stringify(NAMES)})
    require('node:fs')[name + 'Sync'] = (...args) => {
      parentPort.postMessage({ name, args, caller: 'thread' });
      while (Atomics.load(length, 0) === 0) Atomics.wait(length, 0, 0);
      const { result, error } = JSON.parse(Buffer.from(memory, 4, Atomics.exchange(length, 0, 0)).toString());
      if (error) throw Object.assign(new Error(), error);
      return result;
    };
}`;

const real = { ...fs };
let handler: Handler | undefined;
let isInRealCall = false;
let areThreadsAllowed = true;

export function handleCalls(next: Handler | undefined): void {
  handler = next;
}

export function allowThreads(isAllowed: boolean): void {
  areThreadsAllowed = isAllowed;
}

export function isFlush({ name }: Pick<Call, 'name'>): boolean {
  return name === 'fsync' || name === 'fdatasync';
}

/** Makes the real call. The handler does not see the calls that Node makes for it. */
export function perform({ name, args }: Call): unknown {
  const wasInRealCall = isInRealCall;
  isInRealCall = true;
  try {
    return Reflect.apply(real[`${name}Sync`], undefined, args);
  } finally {
    isInRealCall = wasInRealCall;
  }
}

function begin(call: Call): () => unknown {
  return handler === undefined || isInRealCall ? () => perform(call) : handler(call);
}

async function inLaterTurn(call: Call): Promise<unknown> {
  const end = begin(call);
  for (let turns = isFlush(call) ? FLUSH_TURNS : 1; turns > 0; turns--) await nextTurn();
  return end();
}

const inPool = (name: Call['name'], ...args: unknown[]): Promise<unknown> => inLaterTurn({ name, args, caller: 'pool' });

class Worker extends threads.Worker {
  readonly #memory: SharedArrayBuffer;

  constructor(code: string, options: threads.WorkerOptions) {
    if (!areThreadsAllowed) throw new Error('threads are not allowed');
    const memory = new SharedArrayBuffer(REPLY_BYTES_MAX);
    threads.setEnvironmentData('reply', memory);
    super(THREAD_PRELUDE + code, options);
    this.#memory = memory;
  }

  override emit(event: string | symbol, ...args: unknown[]): boolean {
    if (event !== 'message' || Object(args[0]).caller !== 'thread') return super.emit(event, ...args);
    inLaterTurn(args[0] as Call).then(
      (result) => this.#reply({ result }),
      (error: Error) => this.#reply({ error: { ...error, message: error.message } }),
    );
    return true;
  }

  #reply(reply: object): void {
    const length = new Int32Array(this.#memory, 0, 1);
    Atomics.store(length, 0, Buffer.from(this.#memory, 4).write(JSON.stringify(reply)));
    Atomics.notify(length, 0);
  }
}

for (const name of NAMES) {
  Reflect.set(fs, `${name}Sync`, (...args: unknown[]) => begin({ name, args, caller: 'loop' })());
  Reflect.set(fs, name, (...args: unknown[]) => {
    const done = args.pop() as (error: unknown, result?: unknown) => void;
    inPool(name, ...args).then((result) => done(null, result), done);
  });
}
for (const name of BY_PATH) Reflect.set(fs.promises, name, (...args: unknown[]) => inPool(name, ...args));

// Node does not export the class of its handles.
const handle = await fs.promises.open(process.execPath);
await handle.close();
Object.assign(Object.getPrototypeOf(handle), {
  sync(this: typeof handle) {
    return inPool('fsync', this.fd);
  },
  datasync(this: typeof handle) {
    return inPool('fdatasync', this.fd);
  },
  async write(this: typeof handle, ...args: unknown[]) {
    return { bytesWritten: await inPool('write', this.fd, ...args), buffer: args[0] };
  },
});
Object.assign(threads, { Worker });
syncBuiltinESMExports();
