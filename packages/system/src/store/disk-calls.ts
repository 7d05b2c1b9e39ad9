/**
 * Chooses the thread for each call of one disk.
 *
 * The event loop of `file:` makes its calls itself while the disk is fast, except for snapshots and
 * flushes of over 2 MiB. So that server stands still while its log hangs. It keeps no disk thread.
 */
import { macrotask, nextTick, onceClosed, realClock } from '@quorate/ports/internal';
import { system } from '../system.js';
import { BlockingBudget } from './blocking-budget.js';
import { removeFolder } from './directory-entries.js';
import { diskThreads } from './disk-threads.js';
import { type Callback, type CallName, callHere, type FileCall, type FileResults } from './file-call.js';

/** The most bytes of a write or flush that blocks. It covers the first segment of a log. */
const BLOCKING_BYTES_MAX = 2 * 1024 * 1024;

export interface CallPlan<Name extends CallName> {
  readonly name: Name;
  /** The bytes that a write or a flush is about; infinite for work in the background. */
  readonly weight?: number | undefined;
  /** Returns the call just before it is made, or the reason why it must not be made. */
  prepare(): FileCall<Name> | Error;
}

export class DiskCalls {
  /** Undefined if no call may block. */
  readonly #budget: BlockingBudget | undefined;

  /**
   * @param options.ownsLoop true if the event loop makes most calls itself. That saves a thread,
   * but a call that hangs stops the loop.
   */
  constructor({ ownsLoop = false } = {}) {
    this.#budget = ownsLoop ? new BlockingBudget(realClock) : undefined;
  }

  /** Makes a call that needs no preparation. */
  call<Name extends CallName>(call: FileCall<Name>, done: Callback<FileResults[Name]>, weight?: number): void {
    this.run({ name: call.name, weight, prepare: () => call }, done);
  }

  /** Makes a call like `node:fs/promises`. */
  promise<Name extends CallName>(name: Name, args: readonly unknown[], bytes?: Uint8Array): Promise<FileResults[Name]> {
    return new Promise((resolve, reject) =>
      this.call({ name, args, bytes }, (error, result) => (error ? reject(error) : resolve(result as FileResults[Name]))),
    );
  }

  /** Opens a file or a directory, flushes it, and closes it. */
  async flush(path: string, flags: 'r' | 'r+'): Promise<void> {
    const descriptor = await this.promise('open', [path, flags]);
    await this.promise('fsync', [descriptor]).finally(() => this.promise('close', [descriptor]));
  }

  /** Creates or overwrites a file, and flushes it. */
  async writeFile(path: string, pieces: Iterable<Uint8Array>, mode: number): Promise<void> {
    const descriptor = await onceClosed(() => this.promise('open', [path, 'w', mode]));
    try {
      let offset = 0;
      for (const piece of pieces) {
        for (let at = 0; at < piece.length;) at += await this.promise('write', [descriptor, offset + at], piece.subarray(at));
        offset += piece.length;
      }
      await this.promise('fsync', [descriptor]);
    } finally {
      await this.promise('close', [descriptor]);
    }
  }

  /** Removes a file, or a folder with all that is in it, if it exists. */
  remove(path: string): Promise<void> {
    return system().hasSoundRmSync ? this.promise('rm', [path, { recursive: true, force: true }]) : removeFolder(path);
  }

  /** Makes a call. Never calls back before it returns. */
  run<Name extends CallName>(plan: CallPlan<Name>, done: Callback<FileResults[Name]>): void {
    const budget = this.#budget;
    if (budget === undefined || !mayBlock(plan, budget)) {
      const call = plan.prepare();
      return call instanceof Error ? nextTick(done, call) : diskThreads.run(call, done);
    }
    macrotask(() => block(plan.prepare(), budget, done));
  }
}

function block<Name extends CallName>(call: FileCall<Name> | Error, budget: BlockingBudget, done: Callback<FileResults[Name]>): void {
  if (call instanceof Error) return done(call);
  const count = 1 + (call.flushes ? 1 : 0) + (call.note ? 1 : 0);
  let result: FileResults[Name] | undefined;
  const error = budget.spend(() => {
    result = callHere(call);
  }, count);
  done(error, result);
}

function mayBlock({ name, weight = 0 }: CallPlan<CallName>, budget: BlockingBudget): boolean {
  // A worker that ends closes the files that it has opened, even if another thread has done so.
  if (name === 'open' || name === 'close') return true;
  return weight <= BLOCKING_BYTES_MAX && budget.allows;
}
