/** The calls on a machine as plain data, which can be generated, shrunk and printed as code. */
import type { ArgumentsOf } from '@quorate/machine';
import { type Random, SeededRandom } from '@quorate/ports';
import * as fc from 'fast-check';
import { literal } from '../faults/schedule.js';
import { between, chance, pick } from '../world/random-streams.js';

/** A call of `submit`. It is left out if its replica is down at that time. */
export interface MachineCall {
  readonly atMs: number;
  /** The number of the replica, from 1. */
  readonly replica: number;
  readonly command: string;
  readonly args?: unknown;
  readonly id?: string | undefined;
  /** The time after which the caller gives up; never if absent. */
  readonly timeoutMs?: number | undefined;
}

/** The generators of arguments, by command. A command without one is never called. */
export type CommandArbitraries<C> = { readonly [Name in keyof C]?: fc.Arbitrary<ArgumentsOf<C[Name]>> };

export type Arbitraries = Readonly<Record<string, fc.Arbitrary<unknown> | undefined>>;

/** The number of different commands in one run. */
const COMMANDS = 100;
/** The number of simpler values that are tried for an argument, before the next argument. */
const SIMPLER_ARGUMENTS_MAX = 12;

interface Drawing {
  readonly seed: number;
  readonly replicas: number;
  readonly withinMs: number;
}

/** Returns calls in the order of time. Some come in bursts, give up early, or are repeated. */
export async function drawCalls(arbitraries: Arbitraries, { seed, replicas, withinMs }: Drawing): Promise<MachineCall[]> {
  const commands = Object.entries(arbitraries).flatMap(([command, arbitrary]) => arbitrary?.map((args) => ({ command, args })) ?? []);
  const random: Random = new SeededRandom(seed);
  const calls: MachineCall[] = [];
  for (const [index, command] of (await fc.sample(fc.oneof(...commands), { numRuns: COMMANDS, seed })).entries()) {
    const last = calls.at(-1);
    const isInBurst = last !== undefined && chance(random, 400);
    const call: MachineCall = {
      atMs: isInBurst ? last.atMs + between(random, 0, 2) : between(random, 0, withinMs),
      replica: isInBurst && chance(random, 700) ? last.replica : between(random, 1, replicas),
      ...command,
      ...(chance(random, 400) && { id: `id-${index}` }),
    };
    if (call.id !== undefined && chance(random, 500))
      calls.push({ ...call, atMs: call.atMs + between(random, 0, pick(random, [5, 2_000])), replica: between(random, 1, replicas) });
    calls.push(chance(random, 150) ? { ...call, timeoutMs: between(random, 1, 1_000) } : call);
  }
  return calls.sort((a, b) => a.atMs - b.atMs);
}

/** Yields lists that are simpler than `calls`: first shorter ones, then ones with plainer calls. */
export function* simplerCalls(calls: readonly MachineCall[], arbitraries: Arbitraries): Generator<readonly MachineCall[]> {
  for (let size = calls.length; size >= 1; size = size === 1 ? 0 : Math.ceil(size / 2))
    for (let end = calls.length; end > 0; end -= size) yield [...calls.slice(0, Math.max(0, end - size)), ...calls.slice(end)];
  for (const [index, call] of calls.entries()) {
    const { id, timeoutMs, ...plain } = call;
    if (id !== undefined || timeoutMs !== undefined) yield calls.with(index, plain);
    const arbitrary = arbitraries[call.command];
    if (arbitrary?.canShrinkWithoutContext(call.args) !== true) continue;
    let tried = 0;
    for (const { value } of arbitrary.shrink(call.args, undefined)) {
      if (++tried > SIMPLER_ARGUMENTS_MAX) break;
      yield calls.with(index, { ...call, args: value });
    }
  }
}

/** Returns calls as a JavaScript array literal, with one call on each line. */
export function formatCalls(calls: readonly MachineCall[]): string {
  const lines = calls.map((call) => {
    const fields = Object.entries(call).filter(([, value]) => value !== undefined);
    return `  { ${fields.map(([name, value]) => `${name}: ${name === 'args' ? fc.stringify(value) : literal(value)}`).join(', ')} },\n`;
  });
  return lines.length === 0 ? '[]' : `[\n${lines.join('')}]`;
}
