/** Runs the commands and the timers of a machine directly, without a log or a replica. */
import type { Machine, PendingTimer } from '@quorate/machine';

export class BareMachine<State> {
  machine: Machine;
  state: State;
  now = 0;
  /** The timers by their keys. One without a key is its own. */
  readonly #timers = new Map<unknown, PendingTimer>();

  constructor(machine: Machine, state = machine.initial() as State) {
    this.machine = machine;
    this.state = structuredClone(state);
  }

  /** The timers that wait, in the order in which they fire. */
  get timers(): PendingTimer[] {
    return [...this.#timers.values()].sort((one, other) => Number(one.dueMs) - Number(other.dueMs));
  }

  apply(name: string, args?: unknown): unknown {
    const { now } = this;
    const cancel = (key: unknown): boolean => this.#timers.delete(key);
    const after = (delayMs: number, command: string, later: unknown, { key }: Pick<PendingTimer, 'key'> = {}): void =>
      this.#setTimer({ command, args: later, key, delayMs, dueMs: now + delayMs });
    return Object(this.machine.commands)[name](this.state, structuredClone(args), { now, after, cancel });
  }

  /** Moves the time, and fires the timers that are due. */
  pass(ms: number): void {
    this.now += ms;
    for (let [next] = this.timers; next !== undefined && Number(next.dueMs) <= this.now; [next] = this.timers) {
      this.#timers.delete(next.key ?? next);
      this.apply(next.command, next.args);
    }
  }

  upgrade(next: Machine): void {
    const pending = { now: this.now, timers: this.timers, effects: [] };
    this.state = next.migrate?.(this.state, pending) as State;
    this.machine = next;
    this.#timers.clear();
    for (const timer of pending.timers) this.#setTimer(timer);
  }

  #setTimer(timer: PendingTimer): void {
    this.#timers.delete(timer.key);
    this.#timers.set(timer.key ?? timer, timer);
  }
}
