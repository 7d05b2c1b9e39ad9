/** Chooses the thread for each call of one disk, and whether the event loop waits for it. */
import { nextTick, realClock } from '@quorate/ports/internal';
import { betweenPeerFlushes } from '../net/peer-flushes.js';
import { BlockingBudget } from './blocking-budget.js';
import { diskThreads } from './disk-threads.js';
import { type Callback, type CallError, type CallName, callHere, type FileCall, type FileResults } from './file-call.js';

/**
 * - never: the event loop waits for no call.
 * - briefly: it waits for small writes and flushes, for up to `WAIT_MS_MAX` each.
 * - fully: it makes most calls itself. That saves a thread, but a call that hangs stops the loop.
 */
export type Blocking = 'never' | 'briefly' | 'fully';

const WAIT_MS_MAX = 5;

/** The most bytes of a write or flush that blocks. `fully` covers the first segment of a log. */
const BYTES_MAX = { briefly: 16 * 1024, fully: 2 * 1024 * 1024 };

export interface CallPlan<Name extends CallName> {
  readonly name: Name;
  /** The bytes that a write or a flush is about; infinite for work in the background. */
  readonly weight?: number | undefined;
  /** Returns the call just before it is made, or the reason why it must not be made. */
  prepare(): FileCall<Name> | Error;
}

export class DiskCalls {
  readonly #blocking: Blocking;
  readonly #budget = new BlockingBudget(realClock);
  /** The number of calls that threads have. */
  #inThreads = 0;
  #blockedFor: CallName | undefined;

  constructor(blocking: Blocking) {
    this.#blocking = blocking;
  }

  /** The call whose callback is running, if the event loop has done nothing since it began. */
  get blockedFor(): CallName | undefined {
    return this.#blockedFor;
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

  /** Makes a call. Never calls back before it returns. */
  run<Name extends CallName>(plan: CallPlan<Name>, done: Callback<FileResults[Name]>): void {
    if (!this.#mayBlock(plan)) {
      const call = plan.prepare();
      return call instanceof Error ? nextTick(done, call) : this.#inThread(call, done, 0);
    }
    const block = (): void => this.#block(plan.prepare(), done);
    // In the turn of its write, a flush need not wait for the sockets.
    if (plan.name === 'fdatasync' && this.#blockedFor === 'write') nextTick(block);
    else betweenPeerFlushes(block);
  }

  #mayBlock({ name, weight }: CallPlan<CallName>): boolean {
    const blocking = this.#blocking;
    if (blocking === 'never' || (blocking === 'briefly' && weight === undefined)) return false;
    // A worker that ends closes the files that it has opened, even if another thread has done so.
    if (name === 'open' || name === 'close') return true;
    if ((weight ?? 0) > BYTES_MAX[blocking] || !this.#budget.allows) return false;
    // Another call, such as the flush of a snapshot, could keep the device busy for a long time.
    return blocking === 'fully' || this.#inThreads === 0;
  }

  #block<Name extends CallName>(call: FileCall<Name> | Error, done: Callback<FileResults[Name]>): void {
    if (call instanceof Error) return done(call);
    let outcome: [CallError | null, FileResults[Name] | undefined] | undefined;
    let isBlocked = true;
    const onEnd: typeof done = (error, result) => {
      if (isBlocked) outcome = [error, result];
      else done(error, result);
    };
    const thrown = this.#budget.spend(() =>
      this.#blocking === 'fully' ? onEnd(null, callHere(call)) : this.#inThread(call, onEnd, WAIT_MS_MAX),
    );
    isBlocked = false;
    if (thrown !== null) return done(thrown);
    if (outcome === undefined) return;
    this.#blockedFor = call.name;
    done(...outcome);
    this.#blockedFor = undefined;
  }

  #inThread<Name extends CallName>(call: FileCall<Name>, done: Callback<FileResults[Name]>, waitMs: number): void {
    const onEnd: typeof done = (error, result) => {
      this.#inThreads--;
      done(error, result);
    };
    this.#inThreads++;
    diskThreads.run(call, onEnd, waitMs);
  }
}
