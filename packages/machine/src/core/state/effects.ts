/** The effects that wait to be handled, and who handles them. They are part of the ledger. */
import { assert } from '@quorate/protocol/internal';
import type { Token } from '../values/tokens.js';

/**
 * The place of an effect among all. It is not a running number, so it stays the same if the log is
 * replayed with a repaired command that emits more or less.
 */
export interface Position {
  /** The number of the command that has emitted it. */
  readonly index: number;
  /** The number of effects that this command had emitted before. */
  readonly ordinal: number;
}

/** An effect as `emit` has asked for it. */
export interface Emitted {
  readonly name: string;
  readonly args: Token[];
  readonly bytes: number;
  readonly digest: number;
}

export interface Effect extends Emitted, Position {
  readonly timeMs: number;
  /** The id that it had before a migration gave it another position. */
  readonly id?: string | undefined;
}

/** The effects of one name. */
export interface EffectQueue {
  /** The session that handles them; 0 if none does. */
  owner: number;
  /** The effects, after `handled` empty places. To shift a long array would move all of it. */
  list: (Effect | undefined)[];
  handled: number;
}

export interface Effects {
  /** The queues by name. Each has an owner or an effect. */
  readonly queues: Map<string, EffectQueue>;
  /** The commands that have emitted since no effect was waiting. */
  readonly emitters: Set<string>;
  count: number;
  bytes: number;
  /** The sum of the digests of all. */
  digest: number;
}

export function noEffects(): Effects {
  return { queues: new Map(), emitters: new Set(), count: 0, bytes: 0, digest: 0 };
}

/** Returns the same owners and emitters, without any effect. */
export function emptied({ queues, emitters }: Effects): Effects {
  const effects = { ...noEffects(), emitters: new Set(emitters) };
  for (const [name, { owner }] of queues) if (owner !== 0) queueOf(effects, name).owner = owner;
  return effects;
}

/** Returns the waiting effects of all names, the oldest first. */
export function listEffects({ queues }: Effects): Effect[] {
  const all = [...queues.values()].flatMap(({ list, handled }) => list.slice(handled) as Effect[]);
  return all.sort((one, other) => one.index - other.index || one.ordinal - other.ordinal);
}

/** @param command the command that has emitted it; absent in a migration. */
export function addEffect(effects: Effects, effect: Effect, command?: string): void {
  const { list } = queueOf(effects, effect.name);
  const last = list.at(-1);
  assert(last === undefined || isEarlier(last, effect), 'effects wait in the order of their commands');
  list.push(effect);
  if (command !== undefined) effects.emitters.add(command);
  tally(effects, effect, 1);
}

/** Drops the effects of a name up to a position. */
export function finishEffects(effects: Effects, name: string, through: Position): void {
  const queue = effects.queues.get(name);
  if (queue === undefined) return;
  for (let left = countThrough(queue, through); left > 0; left--) {
    tally(effects, effectAt(queue, 0) as Effect, -1);
    queue.list[queue.handled++] = undefined;
  }
  if (queue.handled >= lengthOf(queue)) {
    queue.list = queue.list.slice(queue.handled);
    queue.handled = 0;
  }
  if (queue.owner === 0 && lengthOf(queue) === 0) effects.queues.delete(name);
  if (effects.count === 0) effects.emitters.clear();
}

/** Gives a session those of `names` that have no owner, and takes all other names from it. */
export function assignEffects(effects: Effects, session: number, names: readonly string[]): void {
  for (const [name, queue] of effects.queues) {
    if (queue.owner !== session || names.includes(name)) continue;
    queue.owner = 0;
    if (lengthOf(queue) === 0) effects.queues.delete(name);
  }
  for (const name of names) queueOf(effects, name).owner ||= session;
}

/** Returns the number of waiting effects up to a position. */
export function countThrough(queue: EffectQueue, through: Position): number {
  let count = 0;
  while (count < lengthOf(queue) && !isEarlier(through, effectAt(queue, count) as Effect)) count++;
  return count;
}

/** Returns true if this very effect waits, and not one of another history at its position. */
export function isWaiting({ queues }: Effects, effect: Effect): boolean {
  const queue = queues.get(effect.name);
  const found = queue && effectAt(queue, countThrough(queue, effect) - 1);
  return found !== undefined && !isEarlier(found, effect) && found.timeMs === effect.timeMs;
}

/** Returns the number of waiting effects. */
export function lengthOf({ list, handled }: EffectQueue): number {
  return list.length - handled;
}

/** Returns a waiting effect; the oldest is at 0. */
export function effectAt({ list, handled }: EffectQueue, at: number): Effect | undefined {
  return list[handled + at];
}

export function isEarlier(one: Position, other: Position): boolean {
  return one.index < other.index || (one.index === other.index && one.ordinal < other.ordinal);
}

/** The time tells apart the commands of one index before and after a restore from a backup. */
export function idOfEffect(seed: number, { id, timeMs, index, ordinal }: Effect): string {
  return id ?? `${seed.toString(36)}-${Math.floor(timeMs).toString(36)}-${index}-${ordinal}`;
}

function queueOf({ queues }: Effects, name: string): EffectQueue {
  const queue = queues.get(name) ?? { owner: 0, list: [], handled: 0 };
  queues.set(name, queue);
  return queue;
}

function tally(effects: Effects, { bytes, digest }: Effect, sign: 1 | -1): void {
  effects.count += sign;
  effects.bytes += sign * bytes;
  effects.digest = (effects.digest + sign * digest) | 0;
}
