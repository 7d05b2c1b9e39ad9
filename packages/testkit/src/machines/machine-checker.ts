/**
 * Watches the replicas of a machine from outside. It wraps the definition, to see each run of a
 * command, and the replica, to see each call. The number of a call travels with its argument.
 */

import {
  type ActingContext,
  type CommandContext,
  defineMachine,
  isMachineError,
  type Machine,
  type MachineOptions,
  type MachineReplica,
  type Pending,
  type ReadOptions,
  type SubmitOptions,
} from '@quorate/machine';
import { MIGRATOR, type Migrator, takesPending } from '@quorate/machine/internal';
import { checkOption } from '@quorate/protocol/internal';
import { isPromise } from '@quorate/zab/internal';
import type { Verdict } from '../check/verdict.js';
import { EngineErrors, hasBugName } from '../platform/engine-errors.js';
import { ActionChecker, type AnyHandler } from './action-checker.js';
import type { CommandTally, Thrown } from './command-tally.js';
import { enveloped, opened } from './enveloped-pending.js';
import { type Caller, MachineHistory, type Submit } from './machine-history.js';
import { type Envelope, type Recording, recordingsOf, type TimeScale, textOfCall } from './recorded-context.js';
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
import { type Deferred, kindOf, propertyOf } from './timer-oracle.js';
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

interface CommandOutcome extends StepOutcome {
  /** Absent if the command has returned. */
  readonly failure?: Thrown;
}

export interface MachineCheckerOptions {
  readonly verdict: Verdict;
  readonly tally: CommandTally;
  /** The definition to whose states `invariant` applies. */
  readonly machine: Machine;
  readonly invariant?: ((state: never, pending: Pending) => unknown) | undefined;
  readonly timeScale: TimeScale;
  /** Called before a command first runs at any replica. */
  readonly onCommand?: (command: Pick<Wrapped, 'machine' | 'replica'>, submit: Submit) => void;
  /** Called for each effect that begins to wait. */
  readonly onEffect?: (effect: string) => void;
}

export class MachineChecker {
  readonly actions: ActionChecker;
  readonly #options: MachineCheckerOptions;
  readonly #verdict: Verdict;
  readonly #history: MachineHistory;
  readonly #submits: Submit[] = [];
  readonly #watched = new WeakMap<AnyReplica, Watched>();
  readonly #engineErrors = new EngineErrors();
  /** The index from which the next command is tried. */
  #checkAt = 1;
  /** The number of queries that run unchecked before the next check. */
  #queriesToSkip = 0;
  /** The copy on which the last step has run first. Only the next command changes it. */
  #newest: { readonly machine: Machine; readonly state: unknown; readonly now: number } | undefined;

  constructor(options: MachineCheckerOptions) {
    const { invariant } = options;
    checkOption(invariant === undefined || typeof invariant === 'function', 'invariant', 'a function of the state', invariant);
    this.#options = options;
    this.#verdict = options.verdict;
    this.actions = new ActionChecker(options.verdict, options.tally);
    this.#history = new MachineHistory(options.verdict);
  }

  /** The number of commands that any replica has run. */
  get commands(): number {
    return this.#history.length;
  }

  /** Returns a copy of the state after the last command, in the form of the tested version. */
  newestState(): unknown {
    const { machine: tested } = this.#options;
    const { machine: inForce, state, now } = this.#newest ?? { machine: tested, state: tested.initial(), now: 0 };
    let pending: Pending | undefined;
    const inFormOf = (machine: Machine): unknown => {
      if (machine.version === inForce.version) return restored(machine, state);
      const earlier = inFormOf(machine.previous as Machine);
      if (machine.migrate === undefined) return earlier;
      if (!takesPending(machine)) return machine.migrate(earlier);
      pending ??= restored(PLAIN, { ...this.actions.pending(now) }) as Pending;
      return machine.migrate(earlier, pending);
    };
    return inFormOf(tested);
  }

  /** Returns the definition for a replica's start. It calls `onRun` for each command. */
  wrap(machine: Machine, replica: string, onRun = (): void => {}): Machine {
    // This refuses an invalid definition, which the wrapped one would hide.
    defineMachine(machine as Parameters<typeof defineMachine>[0]);
    const { previous, migrate } = machine;
    const commands = Object.entries(machine.commands as Record<string, Command>).map(([key, command]) => [
      key,
      (state: unknown, envelope: Envelope, context: ActingContext) => {
        onRun();
        return this.#apply({ machine, replica, name: key, command }, state, envelope, context);
      },
    ]);
    const migrator: Migrator = (...given) => this.#migrate(machine, ...given);
    return {
      ...machine,
      initial: () => this.#initial(machine),
      commands: Object.fromEntries(commands),
      ...(previous && { previous: this.wrap(previous, replica, onRun) }),
      ...(migrate && { [MIGRATOR]: migrator }),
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

  #initial(machine: Machine): unknown {
    const dryRun = (): StepOutcome => ({ state: machine.initial(), returned: { value: undefined } });
    const step = { name: `initial of version ${machine.version}`, machine, dryRun };
    const { outcome, image } = this.#try(step, dryRun);
    this.#checkInvariant(step, outcome.state, image, { now: this.#options.timeScale.originMs, timers: [], effects: [] });
    return outcome.state;
  }

  #migrate(machine: Machine, ...[state, before, { isGiven, isTrial }]: Parameters<Migrator>): unknown {
    const { timeScale: scale, onEffect } = this.#options;
    const { version, previous } = machine;
    const run = (own: unknown): StepOutcome & { readonly pending: Pending } => {
      const pending = opened(before, scale);
      const migrated = isGiven ? machine.migrate?.(own, pending) : machine.migrate?.(own);
      return { state: migrated, returned: { value: undefined }, requests: imageOf(pending, 'pending'), pending };
    };
    const step = { name: `migrate of version ${version}`, machine, before: { machine: previous as Machine, state }, dryRun: run };
    const { outcome, image } = this.#try(step, () => run(state));
    const after = enveloped(outcome.pending, { before, version, scale });
    if (!isTrial && version > (this.#newest?.machine.version ?? 0)) {
      this.#newest = { machine, state: outcome.state, now: outcome.pending.now };
      if (isGiven) this.actions.onMigrated(version, { before, after });
      for (const { effect } of after.effects) onEffect?.(effect);
    }
    this.#checkInvariant(step, outcome.state, image, outcome.pending);
    Object.assign(before, after);
    return outcome.state;
  }

  #apply(wrapped: Wrapped, state: unknown, [origin, args]: Envelope, context: ActingContext): unknown {
    const { machine, replica } = wrapped;
    const { index, now } = context;
    const submit = typeof origin === 'number' ? (this.#submits[origin] as Submit) : this.actions.submitOf(origin);
    const newRecording = recordingsOf(context, this.#options.timeScale);
    const isFirst = index > this.#history.length;
    if (isFirst) this.#options.onCommand?.(wrapped, submit);
    const dryRun = (copy: unknown): StepOutcome => this.#run(wrapped, { state: copy, args: restored(PLAIN, args) }, newRecording('dry'));
    const step = { name: `${submit.name} as command ${index}`, machine, before: { machine, state }, dryRun };
    const real = newRecording(isFirst ? 'first' : 'later');
    const take = (): CommandOutcome => this.#run(wrapped, { state, args }, real);
    const { outcome, image } = isFirst && index >= this.#checkAt ? this.#try(step, take) : { outcome: take(), image: undefined };
    const { failure } = outcome;
    if (isFirst) {
      const { requests } = real;
      const submitter = { origin, caller: submit.caller, replica: context.replica };
      this.#newest = { machine, state, now: real.context.now };
      this.actions.onFirstRun({ ...submitter, index, now, version: machine.version, requests, hasThrown: failure !== undefined });
      this.#count(wrapped, submit, failure);
      if (failure === undefined) for (const { type, name } of requests) if (type === 'emit') this.#options.onEffect?.(name);
    }
    if (image !== undefined) {
      this.#checkAt = index + 1 + Math.floor(image.size / VALUES_PER_SKIPPED_COMMAND);
      this.#checkInvariant(step, state, image, this.actions.pending(real.context.now));
    }
    const after = image ?? (this.#history.hasState(index) ? imageOf(state, 'state') : undefined);
    this.#history.onApplied({ replica, index, now, submit, outcome: imageOfOutcome(outcome), requests: imageOfRequests(outcome) }, after);
    if (failure !== undefined) throw failure.thrown;
    return outcome.returned?.value;
  }

  #run({ machine, command }: Wrapped, { state, args }: Record<'state' | 'args', unknown>, recording: Recording): CommandOutcome {
    let isRaised = false;
    try {
      const task = (): unknown => command.call(machine.commands, state, args, recording.context);
      const value = this.#engineErrors.watch(task, () => (isRaised = true));
      return { state, returned: { value }, requests: recording.image(), isRefused: recording.isRefused };
    } catch (thrown) {
      const { isRefused } = recording;
      return { state, failure: { thrown, isBug: (isRefused && hasBugName(thrown)) || isRaised }, isRefused };
    }
  }

  /** Counts the first run of a command, and fails for a bug that no caller would see. */
  #count({ machine: { version }, name }: Wrapped, submit: Submit | (Deferred & Submit), failure: Thrown | undefined): void {
    const { tally, machine: tested } = this.#options;
    const { outcomes, sources } = tally.rowOf(version, name);
    outcomes.add(submit.name, failure);
    if (!('trigger' in submit)) {
      sources.call++;
      if ((submit.caller as Watched).version > version) tally.upgrade.add('a call during');
      else if (version < tested.version) tally.upgrade.add('a call before');
      return;
    }
    sources[kindOf(submit.trigger)]++;
    // An earlier version can no longer be repaired, so its bugs are only reported.
    if (failure?.isBug !== true || version < tested.version) return;
    const advice = 'No caller sees that, and the command is not repeated: repair it';
    this.#verdict.fail(propertyOf(submit), `${submit.name} threw ${String(failure.thrown)}. ${advice}`);
  }

  /** Takes a step for real, between its dry runs and its judgement. */
  #try<Real extends StepOutcome>(step: Step, take: () => Real): { readonly outcome: Real; readonly image: Image } {
    const check = new StepCheck(step);
    const outcome = take();
    const image = imageOf(outcome.state, 'state');
    const violation = check.judge(outcome, image);
    if (violation !== undefined) this.#verdict.fail(violation.property, violation.message);
    return { outcome, image };
  }

  #checkInvariant({ name, machine }: Step, state: unknown, image: Image, pending: Pending): void {
    const { invariant, machine: tested } = this.#options;
    if (invariant === undefined || machine.version !== tested.version) return;
    const fail = (fault: string): void => this.#verdict.fail('Invariant', `after ${name}, the invariant ${fault}`);
    try {
      const result = invariant(state as never, pending);
      if (result === false) fail('returned false');
      else if (isPromise(result)) fail('returned a promise, but must be synchronous');
    } catch (error) {
      fail(`threw: ${describeError(error)}`);
    }
    this.#checkUnchanged(`after ${name}, the invariant`, image, state);
  }
}
