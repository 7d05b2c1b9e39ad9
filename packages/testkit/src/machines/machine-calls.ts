/** The calls on a machine as plain data, which can be generated, shrunk and printed as code. */
import type { ArgumentsOf } from '@quorate/machine';
import { type Random, SeededRandom } from '@quorate/ports';
import * as fc from 'fast-check';
import { literal } from '../faults/schedule.js';
import { between, chance, pick } from '../world/random-streams.js';

/** A call of `submit`. It is left out if its replica is down at that time. */
export interface MachineCall {
  /** True if `atMs` counts from when the faults are over and the new version has begun. */
  readonly afterUpgrade?: boolean | undefined;
  readonly atMs: number;
  /** The number of the replica, from 1. */
  readonly replica: number;
  readonly command: string;
  readonly args?: unknown;
  readonly id?: string | undefined;
  /** The time after which the caller gives up; never if absent. */
  readonly timeoutMs?: number | undefined;
}

/**
 * The generators of arguments, by command. A command without one is never called. For a command
 * without an argument, use `fc.constant(undefined)`. A function gets the state at the time of each
 * call. If it throws or returns undefined, that call is left out.
 */
export type CommandArbitraries<C, State = unknown> = {
  readonly [Name in keyof C]?:
    | fc.Arbitrary<ArgumentsOf<C[Name]>>
    | ((state: Readonly<State>) => fc.Arbitrary<ArgumentsOf<C[Name]>> | undefined);
};

export type Arbitraries = Readonly<Record<string, fc.Arbitrary<unknown> | ((state: unknown) => unknown) | undefined>>;

/**
 * A call whose argument may be open. It stays open while a failure is shrunk, because the removal
 * of an earlier call changes the tokens and numbers that later calls can name.
 */
export interface PlannedCall extends MachineCall {
  /** The seed with which the argument is drawn at the time of the call; absent if it is given. */
  readonly seed?: number;
}

/** An argument, and the arbitrary that can shrink it. */
export interface Choice {
  readonly args: unknown;
  readonly arbitrary: fc.Arbitrary<unknown>;
}

/** The number of different commands in one run, and of further ones after an upgrade. */
const COMMANDS = 100;
const COMMANDS_AFTER_UPGRADE = 50;
/** The number of simpler values that are tried for an argument, before the next argument. */
const SIMPLER_ARGUMENTS_MAX = 12;

interface Drawing {
  readonly seed: number;
  readonly replicas: number;
  readonly withinMs: number;
  readonly afterUpgrade?: true;
}

/** Returns calls in the order of time. Some come in bursts, give up early, or are repeated. */
export async function drawCalls(arbitraries: Arbitraries, { seed, replicas, withinMs, afterUpgrade }: Drawing): Promise<PlannedCall[]> {
  const commands = Object.entries(arbitraries).flatMap(([command, source]): fc.Arbitrary<Omit<PlannedCall, 'atMs' | 'replica'>>[] => {
    if (typeof source === 'function') return [fc.noBias(fc.nat()).map((own) => ({ command, seed: own }))];
    return source === undefined ? [] : [source.map((args) => ({ command, args }))];
  });
  const random: Random = new SeededRandom(seed);
  // No call lengthens the run, so the run is the same without the calls that are left out.
  const soonAfter = ({ atMs }: MachineCall, msMax: number): number => Math.min(withinMs, atMs + between(random, 0, msMax));
  const calls: PlannedCall[] = [];
  const [numRuns, firstId] = afterUpgrade ? [COMMANDS_AFTER_UPGRADE, COMMANDS] : [COMMANDS, 0];
  for (const [index, command] of (await fc.sample(fc.oneof(...commands), { numRuns, seed })).entries()) {
    const last = calls.at(-1);
    const isInBurst = last !== undefined && chance(random, 400);
    const call: PlannedCall = {
      ...(afterUpgrade && { afterUpgrade }),
      atMs: isInBurst ? soonAfter(last, 2) : between(random, 0, withinMs),
      replica: isInBurst && chance(random, 700) ? last.replica : between(random, 1, replicas),
      ...command,
      ...(chance(random, 400) && { id: `id-${firstId + index}` }),
    };
    if (call.id !== undefined && chance(random, 500))
      calls.push({ ...call, atMs: soonAfter(call, pick(random, [5, 2_000])), replica: between(random, 1, replicas) });
    calls.push(chance(random, 150) ? { ...call, timeoutMs: between(random, 1, 1_000) } : call);
  }
  return calls.sort((a, b) => a.atMs - b.atMs);
}

/** Yields lists that are simpler than `calls`: first shorter ones, then ones with plainer calls. */
export function* simplerCalls(
  calls: readonly PlannedCall[],
  choiceOf: (call: PlannedCall) => Choice | undefined,
): Generator<readonly PlannedCall[]> {
  for (let size = calls.length; size >= 1; size = size === 1 ? 0 : Math.ceil(size / 2))
    for (let end = calls.length; end > 0; end -= size) yield [...calls.slice(0, Math.max(0, end - size)), ...calls.slice(end)];
  for (const [index, call] of calls.entries()) {
    const { id, timeoutMs, ...plain } = call;
    if (id !== undefined || timeoutMs !== undefined) yield calls.with(index, plain);
    const choice = choiceOf(call);
    if (choice?.arbitrary.canShrinkWithoutContext(choice.args) !== true) continue;
    let tried = 0;
    for (const { value } of choice.arbitrary.shrink(choice.args, undefined)) {
      if (++tried > SIMPLER_ARGUMENTS_MAX) break;
      yield calls.with(index, withArgument(call, value));
    }
  }
}

export function withArgument({ afterUpgrade, atMs, replica, command, id, timeoutMs }: PlannedCall, args: unknown): MachineCall {
  return {
    ...(afterUpgrade === true && { afterUpgrade }),
    atMs,
    replica,
    command,
    args,
    ...(id !== undefined && { id }),
    ...(timeoutMs !== undefined && { timeoutMs }),
  };
}

/** Returns calls as a JavaScript array literal, with one call on each line. */
export function formatCalls(calls: readonly MachineCall[]): string {
  const lines = calls.map((call) => {
    const fields = Object.entries(call).filter(([, value]) => value !== undefined);
    return `  { ${fields.map(([name, value]) => `${name}: ${name === 'args' ? fc.stringify(withPrinters(value)) : literal(value)}`).join(', ')} },\n`;
  });
  return lines.length === 0 ? '[]' : `[\n${lines.join('')}]`;
}

/** Returns a copy in which buffers print themselves, because fast-check cannot print them. */
function withPrinters(value: unknown, parents: readonly unknown[] = []): unknown {
  if (typeof value !== 'object' || value === null || parents.includes(value)) return value;
  const inner = (item: unknown): unknown => withPrinters(item, [...parents, value]);
  const printing = (text: string): object => ({ [fc.toStringMethod]: () => text });
  const bufferOf = (bytes: Uint8Array): string => `${fc.stringify(bytes)}.buffer`;
  switch (Object.prototype.toString.call(value).slice('[object '.length, -1)) {
    case 'ArrayBuffer':
      return printing(bufferOf(new Uint8Array(value as ArrayBuffer)));
    case 'DataView': {
      const { buffer, byteOffset, byteLength } = value as DataView;
      return printing(`new DataView(${bufferOf(new Uint8Array(buffer, byteOffset, byteLength))})`);
    }
    case 'Array':
      return (value as unknown[]).map(inner);
    case 'Set':
      return new Set(Array.from(value as Set<unknown>, inner));
    case 'Map':
      return new Map(Array.from(value as Map<unknown, unknown>, ([key, item]) => [inner(key), inner(item)]));
    case 'Object':
      return Object.setPrototypeOf(
        Object.fromEntries(Object.entries(value).map(([key, item]) => [key, inner(item)])),
        Object.getPrototypeOf(value),
      );
    default:
      return value;
  }
}
