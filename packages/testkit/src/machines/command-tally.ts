/** Counts how commands have ended, so that runs which pass cannot hide an untested command. */
import { platformWarning } from '@quorate/ports/internal';
import type { MachineFaultOptions } from './machine-fault-options.js';
import { describeError } from './step-check.js';

/** How often a command was applied. */
export interface CommandCounts {
  readonly succeeded: number;
  readonly threw: number;
}

/** The throws of one function. */
interface Throws {
  count: number;
  last: unknown;
  /** True while each was an error that the engine throws for a bug in the code. */
  areBugs: boolean;
}

interface Row {
  succeeded: number;
  readonly command: Throws;
  /** The throws of the function that returns the command's arbitrary. */
  readonly arbitrary: Throws;
  /** True if that function has returned at least once. */
  hasChosen: boolean;
  hasTimer: boolean;
}

const BUG_ERRORS: readonly unknown[] = ['TypeError', 'ReferenceError'];

export class CommandTally {
  readonly #rows = new Map<string, Row>();
  readonly #emitted = new Set<string>();

  constructor(names: readonly string[]) {
    for (const name of names) this.#row(name);
  }

  get counts(): Record<string, CommandCounts> {
    return Object.fromEntries([...this.#rows].map(([name, { succeeded, command }]) => [name, { succeeded, threw: command.count }]));
  }

  /** @param failure undefined if the command has returned. */
  onApplied(name: string, failure: { readonly thrown: unknown } | undefined): void {
    if (failure === undefined) this.#row(name).succeeded++;
    else note(this.#row(name).command, failure.thrown);
  }

  /** Notes a call of the function that returns the command's arbitrary. */
  onChosen(name: string, failure: { readonly thrown: unknown } | undefined): void {
    if (failure === undefined) this.#row(name).hasChosen = true;
    else note(this.#row(name).arbitrary, failure.thrown);
  }

  onTimerSet(name: string): void {
    this.#row(name).hasTimer = true;
  }

  onEmitted(effect: string): void {
    this.#emitted.add(effect);
  }

  /**
   * Warns of each command that has never succeeded, unless nothing was meant to call it, and of
   * each handler that was never needed.
   *
   * @throws Error if all calls of a command have thrown a TypeError or a ReferenceError.
   */
  judge({ machine: { name: machine }, commands = {}, handlers = {} }: MachineFaultOptions): void {
    const untested = [...this.#rows].filter(([, row]) => row.succeeded === 0);
    for (const [name, { command, arbitrary, hasChosen }] of untested) {
      failIfBugs(command, `command ${name} of ${machine}`, 'repair it, or give it arguments that it accepts');
      if (!hasChosen) failIfBugs(arbitrary, `the function commands.${name}`, 'repair it, or let it return undefined');
    }
    for (const [name, row] of untested) {
      if (row.command.count === 0 && !row.hasTimer && !Object.hasOwn(commands, name)) continue;
      platformWarning(`command ${name} of ${machine} has never succeeded, so most of it is untested: ${reasonOf(name, row)}`);
    }
    for (const effect of Object.keys(handlers))
      if (!this.#emitted.has(effect)) platformWarning(`handlers.${effect} was never called, because ${machine} has not emitted ${effect}`);
  }

  #row(name: string): Row {
    const none = (): Throws => ({ count: 0, last: undefined, areBugs: true });
    const row = this.#rows.get(name) ?? { succeeded: 0, command: none(), arbitrary: none(), hasChosen: false, hasTimer: false };
    this.#rows.set(name, row);
    return row;
  }
}

function note(throws: Throws, thrown: unknown): void {
  throws.count++;
  throws.last = thrown;
  // `instanceof` would fail, because test runners have several realms.
  throws.areBugs &&= BUG_ERRORS.includes(Object(thrown).name);
}

function failIfBugs({ count, last, areBugs }: Throws, what: string, advice: string): void {
  if (count === 0 || !areBugs) return;
  throw new Error(`${what} threw a ${(last as Error).name} in each of its ${count} calls: ${describeError(last)}. Either ${advice}`, {
    cause: last,
  });
}

function reasonOf(name: string, { command, arbitrary, hasTimer }: Row): string {
  if (command.count > 0) {
    const advice = `If it needs something from the state, make commands.${name} a function of the state`;
    return `each of its ${command.count} calls threw, the last one "${describeError(command.last)}". ${advice}`;
  }
  if (hasTimer) return 'none of its timers came due. Raise timeScale';
  if (arbitrary.count > 0) return `commands.${name} found nothing to choose, and threw "${describeError(arbitrary.last)}"`;
  return `it was never applied. Raise runs, or see whether commands.${name} has anything to choose`;
}
