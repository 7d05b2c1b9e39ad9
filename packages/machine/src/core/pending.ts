/** The timers, monitors and effects that wait in a machine, as plain data. */
import type { Undeclared } from './acting-context.js';

/** The second argument of `migrate`, which may change or replace both lists. */
export interface Pending {
  /** The time of the machine, as `now` of a command. */
  readonly now: number;
  /** The timers and the monitors, in the order in which they were set. */
  timers: PendingTimer[];
  /** The effects, in the order in which they were emitted. */
  effects: PendingEffect[];
}

/** A timer, which has `dueMs`, or a monitor, which has `replica`. */
export interface PendingTimer {
  command: string;
  args?: Undeclared;
  key?: string | number | undefined;
  /** The value of `now` from which the timer may fire. */
  dueMs?: number | undefined;
  /** The delay with which the timer was set. A timer that `migrate` adds needs none. */
  readonly delayMs?: number | undefined;
  /** The id of the monitor's replica. Once that is gone, the monitor is a timer that is due. */
  replica?: string | undefined;
}

export interface PendingEffect {
  effect: string;
  args?: Undeclared;
  /** The id that its handler gets, which a migration keeps. An added effect gets a new one. */
  readonly id?: string | undefined;
}
