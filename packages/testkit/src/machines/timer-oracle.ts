/**
 * Judges the timers and monitors of a machine. It follows what the commands ask for, in the order
 * of the log, and knows nothing of how a replica keeps or fires them.
 */
import type { PendingTimer } from '@quorate/machine';
import type { Verdict } from '../check/verdict.js';
import type { Caller } from './machine-history.js';

export type Key = string | number;

/** A command that another has left for later. */
export interface Deferred {
  /** The timer or monitor in a message. */
  readonly name: string;
  /** The form in which an invariant sees it. */
  readonly shown: PendingTimer;
  /** The version that was in force before it was set. */
  readonly version: number;
  /** The value of `now` from which a timer may fire, or the process that a monitor watches. */
  readonly trigger: number | Caller;
}

export function kindOf(trigger: Deferred['trigger']): 'timer' | 'monitor' {
  return typeof trigger === 'number' ? 'timer' : 'monitor';
}

export function propertyOf({ trigger }: Deferred): string {
  return typeof trigger === 'number' ? 'Timers' : 'Monitors';
}

export class TimerOracle {
  readonly #verdict: Verdict;
  readonly #waiting = new Set<Deferred>();
  readonly #byKey = new Map<Key, Deferred>();
  /** The event that has ended each of the others. */
  readonly #ends = new Map<Deferred, string>();

  constructor(verdict: Verdict) {
    this.#verdict = verdict;
  }

  get waiting(): readonly Deferred[] {
    return [...this.#waiting];
  }

  isWaiting(deferred: Deferred): boolean {
    return this.#waiting.has(deferred);
  }

  /** @param setter a command that has returned, or a migration. */
  onSet(deferred: Deferred, setter: string): void {
    const { key } = deferred.shown;
    if (key !== undefined) {
      this.#end(this.#byKey.get(key), `${setter} had replaced it`);
      this.#byKey.set(key, deferred);
    }
    this.#waiting.add(deferred);
  }

  onCancelled(key: Key, index: number): void {
    this.#end(this.#byKey.get(key), `command ${index} had cancelled it`);
  }

  onMigrated(deferred: Deferred): void {
    this.#end(deferred, 'a migration had replaced it');
  }

  onFired(deferred: Deferred, { index, now }: { readonly index: number; readonly now: number }): void {
    const { name, trigger } = deferred;
    const fail = (fault: string): void => this.#verdict.fail(propertyOf(deferred), `${name} ran as command ${index}, ${fault}`);
    if (!this.isWaiting(deferred)) fail(`although ${this.#ends.get(deferred) ?? 'the command that set it had thrown'}`);
    else if (typeof trigger === 'number' && now < trigger) fail(`${trigger - now} ms before its time`);
    else if (typeof trigger === 'object' && !trigger.maySeemGone()) fail(`although nothing has happened to replica ${trigger.name}`);
    this.#end(deferred, `it had run as command ${index}`);
  }

  #end(deferred: Deferred | undefined, event: string): void {
    if (deferred === undefined || !this.#waiting.delete(deferred)) return;
    this.#ends.set(deferred, event);
    if (deferred.shown.key !== undefined) this.#byKey.delete(deferred.shown.key);
  }
}
