/** The arguments of one run that depend on the state. Each is drawn at the time of its call. */
import { checkOption } from '@quorate/protocol/internal';
import * as fc from 'fast-check';
import type { CommandTally } from './command-tally.js';
import { type Arbitraries, type Choice, type MachineCall, type PlannedCall, withArgument } from './machine-calls.js';

interface Sources {
  readonly arbitraries: Arbitraries;
  readonly tally: CommandTally;
  /** Returns a copy of the newest state that any replica has. */
  readonly state: () => unknown;
}

export class ArgumentChoices {
  readonly #sources: Sources;
  /** The choices by call. A call that is repeated with its id keeps its argument. */
  readonly #choices = new Map<PlannedCall | string, Choice>();

  constructor(sources: Sources) {
    this.#sources = sources;
  }

  /**
   * Returns the call with its argument, or undefined if there is nothing to choose.
   *
   * @throws TypeError if the user's function returns no arbitrary.
   */
  async complete(call: PlannedCall): Promise<MachineCall | undefined> {
    const { seed, id } = call;
    const arbitrary = this.#arbitraryOf(call.command);
    if (seed === undefined) {
      if (arbitrary !== undefined) this.#choices.set(call, { arbitrary, args: call.args });
      return call;
    }
    let choice = this.#choices.get(id ?? call);
    if (choice === undefined && arbitrary !== undefined)
      choice = { arbitrary, args: (await fc.sample(arbitrary, { numRuns: 1, seed }))[0] };
    if (choice === undefined) return undefined;
    this.#choices.set(call, choice).set(id ?? call, choice);
    return withArgument(call, choice.args);
  }

  /** Returns the choice of a call whose time has come. */
  choiceOf(call: PlannedCall): Choice | undefined {
    return this.#choices.get(call);
  }

  /** Returns the calls that repeat this run without any drawing. */
  made(plan: readonly PlannedCall[]): MachineCall[] {
    return plan.flatMap((call) => {
      if (call.seed === undefined) return [call];
      const choice = this.choiceOf(call);
      return choice === undefined ? [] : [withArgument(call, choice.args)];
    });
  }

  #arbitraryOf(command: string): fc.Arbitrary<unknown> | undefined {
    const { arbitraries, tally, state } = this.#sources;
    const source = arbitraries[command];
    if (typeof source !== 'function') return source;
    const copy = state();
    let arbitrary: unknown;
    try {
      arbitrary = source(copy);
    } catch (thrown) {
      // `fc.constantFrom` throws for an empty list, and `fc.integer` for an empty range.
      tally.choicesOf(command).add(command, { thrown, isBug: false });
      return undefined;
    }
    tally.choicesOf(command).add(command, undefined);
    const expected = 'an arbitrary of fast-check, such as fc.constant(value), or undefined';
    checkOption(arbitrary === undefined || 'generate' in Object(arbitrary), `the result of commands.${command}`, expected, arbitrary);
    return arbitrary as fc.Arbitrary<unknown> | undefined;
  }
}
