/**
 * The context with which a command sets timers and monitors and emits effects, and its types.
 *
 * TypeScript gives a command its context before it has read the other commands. At that time it
 * knows their names, but not their arguments. It never infers from a call of `emit`. So arguments
 * and effects are declared on the context, and `defineMachine` and `handle` read them from there.
 */

/** The inputs of a command besides its arguments. They are the same at every replica. */
export interface CommandContext {
  /**
   * The time of the command by the leader's clock, in milliseconds since the Unix epoch. Only
   * `resetNow` takes it back.
   */
  readonly now: number;
  /** Returns a number from 0 to below 1. It can be predicted, so it must not protect a secret. */
  readonly random: () => number;
  /** The number of this command among all commands of the machine, from 1. */
  readonly index: number;
}

/**
 * The whole context of a command. It adds functions for timers, monitors and effects, which copy
 * their arguments. If the command throws, its calls of these functions are discarded.
 *
 * Each timer, monitor and waiting effect counts toward `stateBytesMax`, with about 100 bytes plus
 * its argument.
 *
 * Without type arguments, any name and argument is accepted. With them, `defineMachine` does not
 * compile if a declared command is missing, or takes another type. Once any context declares an
 * effect, `handle` accepts only declared ones. Declare `undefined` for a command or an effect
 * without an argument.
 *
 * @typeParam Later the argument of each command that `after` and `monitor` may name.
 * @typeParam Effects the argument of each effect. `handle` gets its types from here too.
 *
 * @example
 * type Context = ActingContext<{ release: { seat: string } }, { sold: { seat: string } }>;
 */
export interface ActingContext<Later = Undeclared, Effects = Undeclared> extends CommandContext {
  /**
   * The id of the replica that has submitted the command; undefined for a timer or a monitor. A
   * replica gets a new id at each start.
   */
  readonly replica: string | undefined;
  /**
   * Sets a timer, which applies a command once, and not before `now + delayMs`. Timers fire in the
   * order of their times, and before other commands with the same `now`. If over 1,000 are due
   * together, other commands can run between them. Waiting costs no writes. A due timer needs an
   * entry in the log, so it is late by about the time of one command.
   */
  readonly after: After<Later>;
  /** Sets a monitor, which applies a command once the submitting replica is gone. */
  readonly monitor: Monitor<Later>;
  /** Removes the timer or monitor with this key, if there is one. */
  readonly cancel: (key: string | number) => void;
  /** Hands an effect to the handler of its name, after the commit and at least once. */
  readonly emit: Emit<Effects>;
}

/** A value whose type nobody has declared. Like parsed JSON, it is `any`. */
export type Undeclared = ReturnType<JSON['parse']>;

type After<Later> = <Name extends keyof Later & string>(delayMs: number, command: Name, ...rest: Rest<Later[Name], KeyOption>) => void;
type Monitor<Later> = <Name extends keyof Later & string>(command: Name, ...rest: Rest<Later[Name], KeyOption>) => void;
type Emit<Effects> = <Name extends keyof Effects & string>(effect: Name, ...rest: Rest<Effects[Name], []>) => void;

/** The parameters after a name. The argument is optional if it may be undefined. */
type Rest<Args, Options extends unknown[]> = undefined extends Args ? [args?: Args, ...Options] : [args: Args, ...Options];

/** The key for `cancel`. A new timer or monitor replaces an older one with the same key. */
type KeyOption = [options?: { readonly key?: string | number | undefined }];

/** The context that a command asks for. */
export type ContextOf<Command> = Command extends (state: never, args: never, context: infer Context) => unknown ? Context : unknown;

/** The commands that a context declares. */
export type LaterOf<Context> = Context extends { readonly after?: After<infer Later> | undefined }
  ? Later
  : Context extends { readonly monitor?: Monitor<infer Later> | undefined }
    ? Later
    : unknown;

/** The effects that the commands of a machine declare. If they declare none, all are allowed. */
export type EffectsOf<C> = [keyof DeclaredEffects<C>] extends [never] ? Record<string, Undeclared> : DeclaredEffects<C>;

/** The intersection of all declarations. Inferring a parameter from a union produces it. */
type DeclaredEffects<C> = { [Name in keyof C]-?: (effects: EffectsIn<ContextOf<C[Name]>>) => void }[keyof C] extends (
  effects: infer All,
) => void
  ? All
  : unknown;

/** The effects that one context declares. `0 extends 1 & Effects` is true only for `any`. */
type EffectsIn<Context> = Context extends { readonly emit?: Emit<infer Effects> | undefined }
  ? 0 extends 1 & Effects
    ? unknown
    : Effects
  : unknown;

/** A context in which only the fields of `CommandContext` are required. */
export type Sparse<Context> = Context extends { readonly emit: Emit<infer Effects> }
  ? CommandContext & Partial<ActingContext<Undeclared, Effects>>
  : Context;
