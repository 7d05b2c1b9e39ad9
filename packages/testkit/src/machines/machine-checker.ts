/**
 * Watches the replicas of a machine from outside. It wraps the definition, to see each run of a
 * command, and the replica, to see each call. The number of a call travels with its argument.
 */

import {
  type CommandContext,
  defineMachine,
  isMachineError,
  type Machine,
  type MachineOptions,
  type MachineReplica,
  type ReadOptions,
  type SubmitOptions,
} from '@quorate/machine';
import { checkOption } from '@quorate/protocol/internal';
import type { Verdict } from '../check/verdict.js';
import { ActionChecker, type AnyHandler } from './action-checker.js';
import { type Caller, MachineHistory, type Submit } from './machine-history.js';
import { type ContextRequest, type Envelope, type Recording, recordingsOf, type TimeScale, textOfCall } from './recorded-context.js';
import {
  describeError,
  imageOfOutcome,
  imageOfRequests,
  PLAIN,
  restored,
  type Step,
  StepCheck,
  type StepOutcome,
  survives,
} from './step-check.js';
import { differenceOf, type Image, imageOf } from './value-image.js';

/** The number of values in a state for which one more command passes between two checks. */
const VALUES_PER_SKIPPED_COMMAND = 1_000;

type Command = (state: unknown, args: unknown, context: CommandContext) => unknown;
type Query = (state: unknown) => unknown;

/** A replica without the types of its machine. */
export type AnyReplica = MachineReplica<unknown, Record<string, Command>>;

interface Watched extends Caller {
  /** The version of the replica's definition, in whose form it shows the state. */
  readonly version: number;
}

/** A command of one replica's definition. */
interface Wrapped {
  readonly machine: Machine;
  readonly replica: string;
  readonly name: string;
  readonly command: Command;
}

export interface FirstCommand {
  readonly name: string;
  readonly submit: Submit;
  readonly replica: string;
  /** Undefined if the command has returned. */
  readonly failure: { readonly thrown: unknown } | undefined;
  readonly requests: readonly ContextRequest[];
}

export interface MachineCheckerOptions {
  readonly verdict: Verdict;
  /** The definition to whose states `invariant` applies. */
  readonly machine: Machine;
  readonly invariant?: ((state: never) => unknown) | undefined;
  readonly timeScale?: TimeScale | undefined;
  /** Called when a command has first run at any replica. */
  readonly onCommand?: (command: FirstCommand) => void;
}

export class MachineChecker {
  readonly actions: ActionChecker;
  readonly #options: MachineCheckerOptions;
  readonly #verdict: Verdict;
  readonly #history: MachineHistory;
  readonly #submits: Submit[] = [];
  readonly #watched = new WeakMap<AnyReplica, Watched>();
  /** The index from which the next command is tried. */
  #checkAt = 1;
  /** The number of queries that run unchecked before the next check. */
  #queriesToSkip = 0;
  /** The copy on which the last command has run first. Only the next command changes it. */
  #newest: { readonly machine: Machine; readonly state: unknown } | undefined;

  constructor(options: MachineCheckerOptions) {
    const { invariant } = options;
    checkOption(invariant === undefined || typeof invariant === 'function', 'invariant', 'a function of the state', invariant);
    this.#options = options;
    this.#verdict = options.verdict;
    this.actions = new ActionChecker(options.verdict);
    this.#history = new MachineHistory(options.verdict);
  }

  /** The number of commands that any replica has run. */
  get commands(): number {
    return this.#history.length;
  }

  /** Returns a copy of the state after the last command, in the form of the tested version. */
  newestState(): unknown {
    const { machine: tested } = this.#options;
    const { machine: inForce, state } = this.#newest ?? { machine: tested, state: tested.initial() };
    const inFormOf = (machine: Machine): unknown => {
      if (machine.version === inForce.version) return restored(machine, state);
      const earlier = inFormOf(machine.previous as Machine);
      return machine.migrate === undefined ? earlier : machine.migrate(earlier);
    };
    return inFormOf(tested);
  }

  /** Returns the definition for a replica's start. It calls `onRun` for each command. */
  wrap(machine: Machine, replica: string, onRun = (): void => {}): Machine {
    // This refuses an invalid definition, which the wrapped one would hide.
    defineMachine(machine as Parameters<typeof defineMachine>[0]);
    const { previous, migrate, version } = machine;
    const commands = Object.entries(machine.commands as Record<string, Command>).map(([key, command]) => [
      key,
      (state: unknown, envelope: Envelope, context: CommandContext) => {
        onRun();
        return this.#apply({ machine, replica, name: key, command }, state, envelope, context);
      },
    ]);
    const build = (what: string, make: (state: unknown) => unknown, before?: Step['before']): unknown => {
      const dryRun = (state: unknown): StepOutcome => ({ state: make(state), returned: { value: undefined } });
      return this.#try({ name: `${what} of version ${version}`, machine, before, dryRun }, () => dryRun(before?.state)).outcome.state;
    };
    return {
      ...machine,
      initial: () => build('initial', () => machine.initial()),
      commands: Object.fromEntries(commands),
      ...(previous && { previous: this.wrap(previous, replica, onRun) }),
      ...(previous && migrate && { migrate: (state) => build('migrate', migrate, { machine: previous, state }) }),
    };
  }

  /** Records the calls on a replica that was started with a wrapped definition. */
  watch(replica: AnyReplica, watched: Watched): void {
    const { name } = watched;
    this.#watched.set(replica, watched);
    const submit = replica.submit.bind(replica);
    const read = replica.read.bind(replica);
    const follow = replica.follow.bind(replica);
    const handle = (replica.handle as (effect: string, handler: AnyHandler) => () => void).bind(replica);
    Object.assign(replica, {
      handle: (effect: string, handler: AnyHandler) => handle(effect, this.actions.observed(watched, effect, handler)),
      submit: (command: string, args: unknown, options?: SubmitOptions) =>
        // The replica refuses such an argument, and its message is to show the caller's own path.
        survives(args) ? this.#submit(watched, command, args, options, submit) : submit(command, args, options),
      follow: (query: Query, options?: ReadOptions) => follow(this.#guarded(query, name), options),
      read: (unguarded: Query, options?: ReadOptions) => {
        const query = this.#guarded(unguarded, name);
        if (typeof query !== 'function' || options?.stale === true) return read(query, options);
        const after = this.#history.completed;
        return read((state) => {
          this.#history.onRead({ replica: name, index: replica.status.index, after });
          return query(state);
        }, options);
      },
    });
  }

  /** Notes the options with which a replica starts. */
  onOptions({ idLifetimeMs = Number.POSITIVE_INFINITY }: MachineOptions): void {
    this.#history.idLifetimeMs = Math.min(this.#history.idLifetimeMs, idLifetimeMs);
  }

  /** Notes the error with which a replica has stopped by itself. */
  onStopped(name: string, error: Error): void {
    this.#verdict.fail(
      isMachineError(error, 'DIVERGED') ? 'Agreement' : 'UnexpectedException',
      `replica ${name} stopped: ${error.message}`,
    );
  }

  /** Compares the whole states of the running replicas that are at the same place of the log. */
  async compare(replicas: readonly AnyReplica[]): Promise<void> {
    const seen = new Map<string, { readonly name: string; readonly image: Image }>();
    const compareOne = (replica: AnyReplica, state: unknown): void => {
      const { name, version } = this.#watched.get(replica) as Watched;
      const key = `${version} ${replica.status.version} ${replica.status.index}`;
      const own = { name, image: imageOf(state, 'state') };
      const first = seen.get(key) ?? own;
      seen.set(key, first);
      const difference = differenceOf(first.image, own.image);
      if (difference === undefined) return;
      const { path, one, other } = difference;
      this.#verdict.fail('Agreement', `in the end, ${path} is ${one} at replica ${first.name}, but ${other} at replica ${name}`);
    };
    const connected = replicas.filter(({ status }) => status.connected);
    await Promise.all(connected.map((replica) => replica.read((state) => compareOne(replica, state), { stale: true })));
  }

  /** Returns a query that reports its own changes of the state. */
  #guarded(query: Query, replica: string): Query {
    // The replica refuses it.
    if (typeof query !== 'function') return query;
    return (state) => {
      if (this.#queriesToSkip-- > 0) return query(state);
      const before = imageOf(state, 'state');
      this.#queriesToSkip = Math.floor(before.size / VALUES_PER_SKIPPED_COMMAND);
      try {
        return query(state);
      } finally {
        this.#checkUnchanged(`a query at replica ${replica}`, before, state);
      }
    };
  }

  #checkUnchanged(reader: string, before: Image, state: unknown): void {
    const difference = differenceOf(before, imageOf(state, 'state'));
    if (difference === undefined) return;
    const change = `${difference.path} from ${difference.one} to ${difference.other}`;
    this.#verdict.fail('ReadOnly', `${reader} changed ${change}. Only a command may: work on a copy, as toSorted() does`);
  }

  async #submit(
    caller: Caller,
    command: string,
    args: unknown,
    options: SubmitOptions | undefined,
    send: AnyReplica['submit'],
  ): Promise<unknown> {
    const submit = { name: textOfCall(command, args), id: options?.id, number: this.#submits.length, caller };
    this.#submits.push(submit);
    try {
      const value = await send(command, [submit.number, args] satisfies Envelope, options);
      this.#history.onAnswered(submit, imageOfOutcome({ returned: { value } }));
      return value;
    } catch (error) {
      if (isMachineError(error, 'COMMAND_FAILED')) this.#history.onAnswered(submit, imageOfOutcome({}));
      else if (isMachineError(error) && !error.mayHaveBeenApplied) this.#history.onRefused(submit, error.code);
      throw error;
    }
  }

  #apply({ machine, replica, name, command }: Wrapped, state: unknown, [origin, args]: Envelope, context: CommandContext): unknown {
    const { index, now } = context;
    const submit = typeof origin === 'number' ? (this.#submits[origin] as Submit) : this.actions.submitOf(origin);
    const newRecording = recordingsOf(context, this.#options.timeScale);
    const run = (own: unknown, ownArgs: unknown, recording: Recording): StepOutcome & { readonly thrown?: unknown } => {
      try {
        const value = command.call(machine.commands, own, ownArgs, recording.context);
        return { state: own, returned: { value }, requests: recording.image(), isRefused: recording.isRefused };
      } catch (thrown) {
        return { state: own, thrown, isRefused: recording.isRefused };
      }
    };
    const isFirst = index > this.#history.length;
    const dryRun = (copy: unknown): StepOutcome => run(copy, restored(PLAIN, args), newRecording('dry'));
    const step = { name: `${submit.name} as command ${index}`, machine, before: { machine, state }, dryRun };
    const real = newRecording('real');
    const take = (): ReturnType<typeof run> => run(state, args, real);
    const { outcome, image } = isFirst && index >= this.#checkAt ? this.#try(step, take) : { outcome: take(), image: undefined };
    if (image !== undefined) this.#checkAt = index + 1 + Math.floor(image.size / VALUES_PER_SKIPPED_COMMAND);
    const hasThrown = outcome.returned === undefined;
    if (isFirst) {
      this.#newest = { machine, state };
      this.actions.onFirstRun({ index, now, origin, caller: submit.caller, requests: real.requests, hasThrown });
      this.#options.onCommand?.({
        name,
        submit,
        failure: hasThrown ? { thrown: outcome.thrown } : undefined,
        requests: real.requests,
        replica,
      });
    }
    const after = image ?? (this.#history.hasState(index) ? imageOf(state, 'state') : undefined);
    this.#history.onApplied({ replica, index, now, submit, outcome: imageOfOutcome(outcome), requests: imageOfRequests(outcome) }, after);
    if (outcome.returned === undefined) throw outcome.thrown;
    return outcome.returned.value;
  }

  /** Takes a step for real, between its dry runs and its judgement. */
  #try<Real extends StepOutcome>(step: Step, take: () => Real): { readonly outcome: Real; readonly image: Image } {
    const check = new StepCheck(step);
    const outcome = take();
    const image = imageOf(outcome.state, 'state');
    const violation = check.judge(outcome, image);
    if (violation !== undefined) this.#verdict.fail(violation.property, violation.message);
    if (step.machine.version === this.#options.machine.version) this.#checkInvariant(step, outcome.state, image);
    return { outcome, image };
  }

  #checkInvariant({ name }: Step, state: unknown, image: Image): void {
    const { invariant } = this.#options;
    if (invariant === undefined) return;
    const fail = (fault: string): void => this.#verdict.fail('Invariant', `after ${name}, the invariant ${fault}`);
    try {
      const result = invariant(state as never);
      if (result === false) fail('returned false');
      else if (result instanceof Promise) fail('returned a promise, but must be synchronous');
    } catch (error) {
      fail(`threw: ${describeError(error)}`);
    }
    this.#checkUnchanged(`after ${name}, the invariant`, image, state);
  }
}
