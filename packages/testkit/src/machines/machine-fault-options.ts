/** The options with which `underFaults` and `replay` test a machine, and their validation. */

import type { EffectContext, Machine, MachineOptions, Pending } from '@quorate/machine';
import { type EffectsOf, limitsOf, MACHINE_OPTIONS } from '@quorate/machine/internal';
import { checkByRules, checkFunction, checkNames, checkOption, checkWhole } from '@quorate/protocol/internal';
import { type FaultOptions, RUN_OPTION_RULES, SERVERS } from '../schedules/run-schedule.js';
import type { Arbitraries, CommandArbitraries, MachineCall } from './machine-calls.js';

type Handlers<Effects> = { readonly [Name in keyof Effects]?: (args: Effects[Name], context: EffectContext) => unknown };

export interface MachineFaultOptions<State = unknown, C = unknown> extends Pick<FaultOptions, 'servers' | 'runMs' | 'runs' | 'seed'> {
  readonly machine: Machine<State, C>;
  /** The generators from which each run draws its calls. Needed unless `calls` is given. */
  readonly commands?: CommandArbitraries<NoInfer<C>, NoInfer<State>> | undefined;
  /**
   * With `upgrade`, the generators for the commands that only `machine.previous` has. A function
   * gets the state in its new form.
   */
  readonly previousCommands?: CommandArbitraries<Record<string, (state: never, args: unknown) => unknown>, NoInfer<State>> | undefined;
  /** The calls of every run, as a `ViolationError` prints them. */
  readonly calls?: readonly MachineCall[] | undefined;
  /**
   * A rule for the state and what waits, after each command. False or a throw breaks it. Monitors
   * are among the `timers`. An effect waits until a handler has returned for it, and may lack its
   * `id` here.
   */
  readonly invariant?: ((state: Readonly<NoInfer<State>>, pending: Readonly<Pending>) => unknown) | undefined;
  /**
   * With `'zab'`, each server is a replica, as with `startMachine`. With `'client'`, the programs
   * `r1`, `r2` and `r3` are replicas, as with `openMachine`. Default: `'zab'`.
   */
  readonly through?: 'zab' | 'client' | undefined;
  /**
   * True if each replica runs `machine.previous` until its first restart; false if absent.
   *
   * Unless `calls` is given, a restart of each replica is added to the schedule. When the faults
   * are over, any replica that is still old restarts. Once the new version has begun, 50 commands
   * follow. The `invariant` applies only to that version, beginning with the result of `migrate`.
   * The run fails if a timer or a monitor waits for a command that the new version lacks. An error
   * of the engine in the old version causes only a warning. The order and the arguments of effects
   * that pass through `migrate` are not checked.
   */
  readonly upgrade?: boolean | undefined;
  /**
   * Handlers of effects, by name. The kit makes some of their calls slow, and some fail. Each run
   * is a new machine, whose effects may have the ids of an earlier run.
   */
  readonly handlers?: Handlers<EffectsOf<NoInfer<C>>> | undefined;
  /** How many times faster than the faults the commands' `now` and timers run; 1 if absent. */
  readonly timeScale?: number | undefined;
  /** The virtual time for which each run of a command keeps its process busy; 0 if absent. */
  readonly commandMs?: number | undefined;
  /**
   * The options of each replica. A function is called at each start; both numbers begin at 1.
   * `goneAfterMs` is 2,000 if absent, and `timeScale` scales none of them.
   */
  readonly replicaOptions?:
    | MachineOptions
    | ((process: { readonly replica: number; readonly start: number }) => MachineOptions)
    | undefined;
}

/** The number of programs that are replicas through a client. */
const PROGRAMS = 3;
const CALL_FIELDS = ['afterUpgrade', 'atMs', 'replica', 'command', 'args', 'id', 'timeoutMs'];

export function isForMachine(options: FaultOptions | MachineFaultOptions): options is MachineFaultOptions {
  return 'machine' in Object(options);
}

export function arbitrariesOf({ commands, previousCommands }: MachineFaultOptions): Arbitraries {
  return { ...commands, ...previousCommands } as Arbitraries;
}

export function replicasOf({ through, servers = SERVERS }: MachineFaultOptions): number {
  return through === 'client' ? PROGRAMS : servers;
}

/** @throws TypeError for an option that no replica has, or whose value is invalid. */
export function checkedReplicaOptions(options: MachineOptions = {}): MachineOptions {
  checkOption(typeof options === 'object' && options !== null, 'replicaOptions', 'an object, or a function that returns one', options);
  checkNames('replicaOptions', options, MACHINE_OPTIONS);
  limitsOf(options);
  return options;
}

/** Throws a TypeError for an option that is unknown or invalid. */
export function checkMachineFaultOptions(options: MachineFaultOptions): void {
  const { machine, commands = {}, previousCommands = {}, calls, upgrade } = options;
  checkOption(typeof machine?.commands === 'object', 'machine', 'the result of defineMachine', machine);
  const checkedElsewhere = (): void => {};
  checkByRules('a run of a machine', options, {
    machine: checkedElsewhere,
    commands: checkedElsewhere,
    previousCommands: (name, value) => checkOption(upgrade === true, name, 'left out, unless upgrade is true', value),
    calls: (name, value) => checkOption(Array.isArray(value), name, 'an array', value),
    invariant: checkedElsewhere,
    through: (name, value) => checkOption(value === 'zab' || value === 'client', name, "'zab' or 'client'", value),
    upgrade: (name, value) =>
      checkOption(
        value === false || (value === true && machine.previous !== undefined),
        name,
        'false, or true for a machine with previous',
        value,
      ),
    handlers: checkHandlers,
    timeScale: (name, value) => checkWhole(name, value, 1, 1e9),
    commandMs: (name, value) => checkWhole(name, value, 0, 1e9),
    replicaOptions: (_, value) => typeof value === 'function' || checkedReplicaOptions(value as MachineOptions),
    ...RUN_OPTION_RULES,
  });
  const names = Object.keys(machine.commands as object);
  const removed = Object.keys(upgrade === true ? (machine.previous?.commands as object) : {}).filter((name) => !names.includes(name));
  checkArbitraries('commands', commands, names);
  checkArbitraries('previousCommands', previousCommands, removed);
  if (calls === undefined)
    return checkOption(Object.keys(commands).length > 0, 'commands', 'an object with an arbitrary for each command', options.commands);
  for (const [index, call] of calls.entries()) {
    checkWhole(`calls[${index}].atMs`, call?.atMs, 0, 1e9);
    checkWhole(`calls[${index}].replica`, call.replica, 1, replicasOf(options));
    checkName(`calls[${index}].command`, call.command, [...names, ...removed]);
    const { afterUpgrade = false } = call;
    checkOption([false, upgrade].includes(afterUpgrade), `calls[${index}].afterUpgrade`, 'false, or true with upgrade', afterUpgrade);
    checkNames(`calls[${index}]`, call, CALL_FIELDS);
  }
}

function checkArbitraries(option: string, arbitraries: object, names: readonly string[]): void {
  for (const [name, arbitrary] of Object.entries(arbitraries)) {
    checkName(`each key of ${option}`, name, names);
    const rule = 'an arbitrary of fast-check, such as fc.constant(undefined), or a function of the state that returns one';
    checkOption(typeof arbitrary === 'function' || 'generate' in Object(arbitrary), `${option}.${name}`, rule, arbitrary);
  }
}

function checkName(what: string, name: string, names: readonly string[]): void {
  checkOption(names.includes(name), what, names.length > 0 ? `one of ${names.join(', ')}` : 'a command that only previous has', name);
}

function checkHandlers(name: string, handlers: unknown): void {
  checkOption(typeof handlers === 'object' && handlers !== null, name, 'an object with a function for each effect', handlers);
  for (const [effect, handler] of Object.entries(handlers as object)) checkFunction(`${name}.${effect}`, handler);
}
