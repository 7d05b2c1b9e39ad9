/**
 * Decides where a client goes after a change of members (ZOOKEEPER-1355,
 * `StaticHostProvider.updateServerList`). If the clients were spread evenly before, they are spread
 * evenly afterwards, and as few as possible have moved.
 */
import { type Random, randomBelow, shuffled } from '@quorate/ports/internal';

export interface ServerChange {
  /** The client's server. It counts as one of `before`. */
  readonly current: number;
  readonly before: readonly number[];
  /** The servers from now on; at least one. */
  readonly after: readonly number[];
}

/** Returns the servers to move to, in order of preference; none if the client stays. */
export function chooseTargets({ current, before, after }: ServerChange, random: Random): number[] {
  const old = new Set([...before, current]);
  const order = shuffled(random, after);
  const kept = order.filter((server) => old.has(server));
  const added = order.filter((server) => !old.has(server));
  // If the ensemble grows, each server keeps the share old / after of its clients.
  if (after.includes(current)) return randomBelow(random, after.length) < old.size ? [] : added;
  // If the ensemble shrinks, each kept server must gain the share (1 / after − 1 / old) of all
  // clients. They come from the removed servers.
  const removed = old.size - kept.length;
  const prefersKept = randomBelow(random, after.length * removed) < kept.length * (old.size - after.length);
  return prefersKept ? [...kept, ...added] : [...added, ...kept];
}
