/**
 * The calls that wait until this replica has everything that was committed before they began. All
 * calls of one turn share one `sync`, and a later `sync` also serves the earlier calls.
 */

import type { MachineError } from '../machine-error.js';
import { type PendingCall, rejectCall } from './call.js';

export class Barriers {
  /** The calls in order, each with the first tag that was sent after it. */
  #calls: { readonly tag: number; readonly call: PendingCall }[] = [];
  #lastTag = 0;
  #needsSync = false;

  get count(): number {
    return this.#calls.length;
  }

  add(call: PendingCall): void {
    this.#calls.push({ tag: this.#lastTag + 1, call });
    this.#needsSync = true;
  }

  /** Returns the tag of a `sync` to send, if one is needed. */
  takeTag(): number | undefined {
    if (!this.#needsSync) return undefined;
    this.#needsSync = false;
    return ++this.#lastTag;
  }

  /** Asks for another `sync`, because the earlier ones may be lost. */
  repeat(): void {
    this.#needsSync = this.#calls.length > 0;
  }

  /** Removes and returns the first calls that this `sync` serves. */
  release(tag: number, countMax = Infinity): readonly PendingCall[] {
    const end = this.#calls.findIndex((waiting, at) => waiting.tag > tag || at === countMax);
    return this.#calls.splice(0, end === -1 ? this.#calls.length : end).map(({ call }) => call);
  }

  /** Fails the calls whose deadline is before `nowMs`, and drops the settled ones. */
  failOverdue(nowMs: number, error: () => MachineError): void {
    for (const { call } of this.#calls) if (!call.isSettled && call.deadlineMs <= nowMs) rejectCall(call, error());
    this.#calls = this.#calls.filter(({ call }) => !call.isSettled);
  }
}
