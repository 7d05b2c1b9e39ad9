/** Says what the runs of a machine have not reached, and which commands have bugs. */
import { platformWarning } from '@quorate/ports/internal';
import type { CommandTally, Outcomes, Row } from './command-tally.js';
import { arbitrariesOf, type MachineFaultOptions } from './machine-fault-options.js';
import { describeError } from './step-check.js';

/** Something that no run has reached. */
interface Gap {
  readonly fact: string;
  /** A step for the user of `underFaults`; undefined if the options have not asked for this. */
  readonly advice?: string | undefined;
}

const TO_FIRE = { timer: 'Raise timeScale', monitor: 'Add faults that crash a replica' };

export class TallyReport {
  readonly #tally: CommandTally;
  readonly #options: MachineFaultOptions;
  readonly #versions: readonly number[];
  readonly #newest: number;

  constructor(tally: CommandTally, options: MachineFaultOptions) {
    this.#tally = tally;
    this.#options = options;
    this.#versions = Object.keys(tally.versions).map(Number);
    this.#newest = Math.max(...this.#versions);
  }

  get unreached(): string[] {
    return this.#gaps.map(({ fact }) => fact);
  }

  /**
   * Warns of each command of an earlier version in which the engine has raised an error. Released
   * code must stay as it is.
   *
   * @throws Error for such a command of the newest version.
   */
  judgeBugs(): void {
    for (const row of this.#tally.rows) {
      const { firstBug, bugs, succeeded, threw } = row.outcomes;
      if (firstBug === undefined) continue;
      const fact = `${this.#nameOf(row)} has a bug, which ${bugs} of its ${succeeded + threw} runs have met`;
      const finding = `${fact}: ${firstBug.call} threw ${String(firstBug.thrown)}`;
      if (row.version !== this.#newest) platformWarning(finding);
      else throw new Error(`${finding}. Repair it, or refuse such a call with an error of your own`, { cause: firstBug.thrown });
    }
  }

  /**
   * Warns of what the options have asked for in vain.
   *
   * @throws Error if all calls of a command have thrown a TypeError or a ReferenceError.
   */
  judge(): void {
    const tally = this.#tally;
    for (const row of tally.rows) {
      const { version, name, outcomes } = row;
      if (version !== this.#newest || outcomes.succeeded > 0) continue;
      // The few calls after an upgrade may all be refused on purpose.
      if (outcomes.bugs > 0 || tally.counts[name]?.succeeded === 0)
        failIfBugs(outcomes, this.#nameOf(row), 'repair it, or give it arguments that it accepts');
      failIfBugs(tally.choicesOf(name), `the function commands.${name}`, 'repair it, or let it return undefined');
    }
    for (const { fact, advice } of this.#gaps) if (advice !== undefined) platformWarning(`${fact}. ${advice}`);
  }

  get #gaps(): Gap[] {
    return [...this.#gapsOfVersions(), ...this.#tally.rows.flatMap((row) => this.#gapsOfCommand(row)), ...this.#gapsOfEffects()];
  }

  *#gapsOfVersions(): Generator<Gap> {
    const { machine, upgrade } = this.#options;
    const { versions, upgrade: events, firstTimerVersion } = this.#tally;
    const change = `the upgrade of ${machine.name} to version ${this.#newest}`;
    if (this.#versions.length < 2) {
      if (machine.previous !== undefined) yield { fact: `${change} was not tried` };
      return;
    }
    const advice = 'Raise runs or runMs';
    for (const [version, { calls, timers, monitors }] of Object.entries(versions))
      if (calls + timers + monitors === 0) yield { fact: `version ${version} of ${machine.name} has run no command`, advice };
    if (upgrade === true && !events.has('a call before')) yield { fact: `no call was applied before ${change}`, advice };
    if (!events.has('a call during')) yield { fact: `no call of an upgraded replica was applied during ${change}`, advice };
    if (firstTimerVersion < this.#newest && !events.has('a timer across'))
      yield { fact: `no timer has waited through ${change}, and then fired`, advice: 'Choose timeScale so that timers take 1 to 5 s' };
  }

  #gapsOfCommand(row: Row): Gap[] {
    const { version, name, outcomes, sources } = row;
    const unfired = (['timer', 'monitor'] as const).filter((kind) => this.#tally.deferred[kind].has(name) && sources[kind] === 0);
    const never = `${this.#nameOf(row)} has never succeeded`;
    if (version !== this.#newest) {
      const isForgotten = unfired.length === 0 && outcomes.threw === 0 && !Object.hasOwn(this.#options.machine.commands as object, name);
      return outcomes.succeeded > 0 ? [] : [{ fact: never, advice: isForgotten ? 'Give it an arbitrary in previousCommands' : undefined }];
    }
    if (outcomes.succeeded > 0)
      return unfired.map((kind) => ({ fact: `no ${kind} of ${this.#nameOf(row)} has fired`, advice: TO_FIRE[kind] }));
    const { fact, advice } = this.#reasonOf(row, unfired[0]);
    return [{ fact: `${never}, so most of it is untested: ${fact}`, advice }];
  }

  #reasonOf({ name, outcomes: { threw, last } }: Row, unfired: 'timer' | 'monitor' | undefined): Gap {
    if (threw > 0) {
      const advice = `If it needs something from the state, make commands.${name} a function of the state`;
      return { fact: `each of its ${threw} calls threw, the last one "${describeError(last)}"`, advice };
    }
    if (unfired !== undefined) return { fact: `none of its ${unfired}s came due`, advice: TO_FIRE[unfired] };
    const choices = this.#tally.choicesOf(name);
    if (!Object.hasOwn(arbitrariesOf(this.#options), name)) return { fact: 'it was never applied' };
    const advice = `Raise runs, or see whether commands.${name} has anything to choose`;
    if (choices.threw === 0) return { fact: 'it was never applied', advice };
    return { fact: `commands.${name} found nothing to choose, and threw "${describeError(choices.last)}"`, advice };
  }

  *#gapsOfEffects(): Generator<Gap> {
    const { machine, handlers = {} } = this.#options;
    const { emitted, handled, converted } = this.#tally;
    const names = Object.keys(handlers);
    for (const effect of names.filter((name) => !emitted.has(name)))
      yield {
        fact: `handlers.${effect} was never called, because ${machine.name} has not emitted ${effect}`,
        advice: 'Call a command that emits it',
      };
    for (const [effect, version] of emitted) {
      if (converted.has(effect)) continue;
      if (!handled.has(effect)) yield { fact: `effect ${effect} of ${machine.name} was never handled` };
      else if (version < this.#newest && names.length > 0 && !names.includes(effect))
        yield {
          fact: `only version ${version} of ${machine.name} has emitted ${effect}, and handlers lacks it`,
          advice: 'Such effects may still wait after the upgrade: keep their handler, or convert them in migrate',
        };
    }
  }

  #nameOf({ name, version }: Row): string {
    return `command ${name} of ${this.#options.machine.name}${this.#versions.length > 1 ? ` in version ${version}` : ''}`;
  }
}

function failIfBugs({ succeeded, threw, last, lookLikeBugs }: Outcomes, what: string, advice: string): void {
  if (succeeded > 0 || threw === 0 || !lookLikeBugs) return;
  throw new Error(`${what} threw a ${(last as Error).name} in each of its ${threw} calls: ${describeError(last)}. Either ${advice}`, {
    cause: last,
  });
}
