/** The definition of a machine: its state, its commands and its earlier versions. */
import type { ActingContext, CommandContext, ContextOf, LaterOf, Sparse, Undeclared } from './acting-context.js';
import type { Pending } from './pending.js';

/**
 * The commands of a machine, by name. Each changes the state in place and returns its result. Use
 * this type with `satisfies` for commands that are written apart from their machine.
 */
export type Commands<State, Context = CommandContext> = Readonly<Record<string, (state: State, args: never, context: Context) => unknown>>;

/**
 * Turns a state into bytes and back. Equal states must give equal pieces. `decode` runs in one
 * step, without a pause.
 */
export interface StateCodec<State> {
  /** Yields the state in pieces. The state does not change until the last one is read. */
  encode(state: State): Iterable<Uint8Array>;
  /** Builds a state from exactly the pieces that `encode` has yielded. */
  decode(pieces: Iterable<Uint8Array>): State;
}

/** The result of `defineMachine`. */
export interface Machine<State = unknown, C = unknown> {
  readonly name: string;
  readonly version: number;
  readonly correction?: number | undefined;
  initial(): State;
  readonly commands: C;
  readonly codec?: StateCodec<State> | undefined;
  readonly previous?: Machine | undefined;
  migrate?(previous: unknown, pending?: Pending): State;
}

/** Turns an `async` command into a type that no function has. */
type Synchronous<C> = {
  readonly [Name in keyof C]: C[Name] extends (...args: never) => infer Result
    ? 0 extends 1 & Result
      ? unknown
      : [Extract<Result, PromiseLike<unknown>>] extends [never]
        ? unknown
        : 'a command must not be async'
    : unknown;
};

/** The commands of a definition. Their context knows the names of them all. */
type Acting<State, Name extends string> = Commands<State, ActingContext<Record<NoInfer<Name>, Undeclared>>>;

/** Turns a command into a type that no function has, if its context declares a wrong command. */
type Truthful<C> = {
  readonly [Name in keyof C]: C[Name] extends (state: never, args: never, context: infer Context) => unknown
    ? [C] extends [Accepting<LaterOf<Context>>]
      ? unknown
      : 'the context declares a command that is missing, or that takes another argument'
    : unknown;
};

/** The commands that a machine needs, so that they accept the declared arguments. */
type Accepting<Later> = {
  readonly [Name in keyof Later as 0 extends 1 & Later[Name] ? never : Name]: (state: never, args: Later[Name], context: never) => unknown;
};

/** Lets a unit test call a command with a context that lacks fields such as `after` or `emit`. */
type Testable<C> = {
  readonly [Name in keyof C]: C[Name] extends (...given: infer Given) => infer Result
    ? CommandContext extends ContextOf<C[Name]>
      ? unknown
      : (...given: { [At in keyof Given]: At extends '2' ? Sparse<Given[At]> : Given[At] }) => Result
    : unknown;
};

/** @typeParam Name the names of the commands, which TypeScript infers before the commands. */
export interface MachineDefinition<State, C, Previous, Name extends string = string> {
  /** The name under which replicas recognize each other and their stored data. */
  readonly name: string;
  /**
   * A whole number from 1. Raise it whenever a command is added or changed. Default: 1. A command
   * that is added without that fails with VERSION_PENDING until all replicas have it.
   */
  readonly version?: number | undefined;
  /**
   * A whole number from 0. Raise it with the repair of a command that has made replicas diverge.
   * Replicas compare only digests of the same correction. Default: 0.
   */
  readonly correction?: number | undefined;
  /** Returns the state before the first command. */
  readonly initial: () => State;
  readonly commands: C & Readonly<Record<Name, unknown>> & Acting<NoInfer<State>, Name> & NoInfer<Synchronous<C>> & NoInfer<Truthful<C>>;
  /** The codec for a state that is more than plain data, `Map`, `Set`, `Date` and bytes. */
  readonly codec?: StateCodec<NoInfer<State>> | undefined;
  /**
   * The version before this one. A replica runs it until all replicas have this one. When this one
   * begins, a snapshot is stored at once, and a replica that is new or behind gets that. So the
   * next deployment needs no `previous`.
   *
   * On Zab, each replica stores its own snapshot. Through a client they share one, for which a new
   * replica without `previous` waits. There, the version waits for a killed replica until its
   * session expires.
   */
  readonly previous?: Machine<Previous> | undefined;
  /**
   * Converts the state of `previous`. It must be deterministic. If it declares the second
   * parameter, it can also change the timers, monitors and effects that wait. Default: no change.
   *
   * An upgraded replica tries it on a copy first, and stops if it throws. Until the version begins,
   * a read after each change migrates a copy again. When it begins, calls wait until the state is
   * copied and migrated. A handler that is running goes on, so an effect may be handled in its old
   * form and in its new one, even at the same time.
   */
  readonly migrate?: ((previous: NoInfer<Previous>, pending: Pending) => NoInfer<State>) | undefined;
}

/** The parameters of `submit` after the name of a command: its argument, if it has one. */
export type ArgumentsOf<Command> = Command extends (state: never, ...rest: infer Rest) => unknown
  ? Rest extends readonly []
    ? undefined
    : Rest[0]
  : never;

export type ResultOf<Command> = Command extends (...args: never) => infer Result ? Result : never;

const NAME = /^\w[\w.-]{0,63}$/;
const KEYS = ['name', 'version', 'correction', 'initial', 'commands', 'codec', 'previous', 'migrate'];

/**
 * Defines a replicated state machine.
 *
 * A command is a plain function, which a test can call with `now`, `random`, `index`, and the other
 * parts of the context that it uses. It must not put an object of its module into the state and
 * then change it, because both copies of the state would share that object.
 *
 * The state, arguments and results may hold:
 *
 * - primitives except symbols, also `-0`, `NaN`, lone surrogates and boxed values;
 * - plain objects at any depth, also without a prototype, or with a plain object as prototype;
 * - arrays, with named properties, and with holes, which cost nothing;
 * - `Map`, `Set`, `Date`, `RegExp` and the standard errors, with their own properties, such as
 *   `lastIndex` and `cause`;
 * - typed arrays, `Buffer`, `DataView` and `ArrayBuffer`, without named properties.
 *
 * Subclasses of `Error`, `SharedArrayBuffer`, and classes such as `URL` are refused, and the error
 * gives their path. The value of a query may have cycles, like the state. Only a snapshot keeps an
 * object frozen or sealed. A single property that was made read-only always becomes writable.
 *
 * Time and memory depend on the encoded size. An object that occurs twice stays one, and counts
 * once, except in the argument of `submit`. A string counts each time.
 *
 * In the state, views of one buffer go on sharing it, and keep all of it, even if it is the memory
 * behind a result of `zlib`. So store a `slice`, and not a `subarray`. Anywhere else, a view gets
 * its own bytes.
 *
 * Of a `Buffer`, or a view in one of Node's pools, only its own bytes are kept, and the rest comes
 * back as zeros. Every buffer of 8,192 bytes counts as a pool, so leave `Buffer.poolSize` unchanged
 * on Bun and Deno. In what `initial` and `migrate` return, views that must share bytes need an
 * `ArrayBuffer` of your own, because a `Buffer` from a pool may get separate bytes, depending on
 * the version of Node.
 *
 * @throws TypeError if a part of the definition is missing, unknown or `async`.
 *
 * @example
 * const counter = defineMachine({
 *   name: 'counter',
 *   initial: () => ({ count: 0 }),
 *   commands: { add: (state, amount: number) => (state.count += amount) },
 * });
 */
export function defineMachine<State, C extends Acting<State, Name>, Previous = never, Name extends string = string>(
  definition: MachineDefinition<State, C, Previous, Name>,
): Machine<State, C & Testable<C>> {
  const { version = 1 } = Object(definition) as typeof definition;
  const machine = { ...definition, version } as Machine<State, C & Testable<C>>;
  checkMachine(machine);
  const commands: typeof machine.commands = { ...machine.commands };
  Object.freeze(commands);
  return Object.freeze({ ...machine, commands });
}

/** @throws TypeError unless the value is what `defineMachine` returns. */
export function checkMachine(machine: Machine): void {
  const { name, version, correction = 0, commands, codec, previous } = Object(machine) as Machine;
  demand(typeof name === 'string' && NAME.test(name), 'a machine needs a name of 1 to 64 letters, digits, _, . or -: see defineMachine');
  for (const key of Object.keys(machine)) demand(KEYS.includes(key), `machine ${name} has an unknown part ${key}: use ${KEYS.join(', ')}`);
  demand(Number.isSafeInteger(version) && version >= 1, `the version of machine ${name} must be a whole number from 1, not ${version}`);
  demand(Number.isSafeInteger(correction) && correction >= 0, `the correction of machine ${name} must be a whole number from 0`);
  checkFunction(Reflect.get(machine, 'initial'), `initial of machine ${name}`);
  demand(typeof commands === 'object' && commands !== null, `machine ${name} needs commands: an object of functions`);
  for (const [key, command] of Object.entries(commands as object)) checkFunction(command, `command ${key} of machine ${name}`);
  if (codec !== undefined)
    for (const key of ['encode', 'decode']) checkFunction(Reflect.get(Object(codec), key), `codec.${key} of machine ${name}`);
  const migrate: unknown = Reflect.get(machine, 'migrate');
  if (migrate !== undefined) checkFunction(migrate, `migrate of machine ${name}`);
  if (previous === undefined) {
    demand(migrate === undefined, `machine ${name} has migrate, so it also needs previous: the definition of the version before`);
    return;
  }
  checkMachine(previous);
  demand(previous.name === name, `previous of machine ${name} must have the same name, not ${previous.name}`);
  demand(previous.version < version, `machine ${name} needs a version above that of previous, which is ${previous.version}`);
}

function checkFunction(value: unknown, what: string): void {
  demand(typeof value === 'function', `${what} must be a function`);
  const isAsync = Object.prototype.toString.call(value).startsWith('[object Async');
  demand(!isAsync, `${what} must not be async: do the waiting before submit, and pass what it yields as an argument`);
}

function demand(holds: boolean, message: string): void {
  if (!holds) throw new TypeError(message);
}

/** Returns the highest correction among a machine and its earlier versions. */
export function correctionOf(machine: Machine): number {
  return Math.max(...versionsOf(machine).map(({ correction = 0 }) => correction));
}

/** Returns true if `migrate` of this version declares its second parameter. */
export function takesPending(machine: Machine): boolean {
  return (machine.migrate?.length ?? 0) > 1;
}

/** Returns a machine and its earlier versions, the oldest first. */
export function versionsOf(machine: Machine): readonly Machine[] {
  return machine.previous === undefined ? [machine] : [...versionsOf(machine.previous), machine];
}
