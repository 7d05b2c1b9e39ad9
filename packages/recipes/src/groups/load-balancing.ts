/** Balancers, which choose the instance of a service that gets the next call. */
import { pick, type Random } from '@quorate/ports/internal';
import { memberFor } from './consistent-hash.js';

/** An instance, as a balancer sees it. */
export interface Candidate {
  readonly id: string;
  /** The number of calls of this client to the instance that are under way. */
  readonly underWay: number;
}

/** The input of a balancer. */
export interface Choice<Instance extends Candidate> {
  /** The instances, at least one, by ascending id. */
  readonly candidates: readonly Instance[];
  /** The key of the call, if the caller has given one. */
  readonly key: string | undefined;
  readonly random: Random;
}

/**
 * Returns one of the candidates. A balancer that remembers anything must serve only one view of one
 * service.
 */
export type Balancer = <Instance extends Candidate>(choice: Choice<Instance>) => Instance;

/**
 * Returns a balancer that chooses each instance in turn, by id. It goes on after the instance that
 * it chose last, so it skips none when instances come and go.
 */
export function roundRobin(): Balancer {
  let last: string | undefined;
  return ({ candidates }) => {
    const previous = last;
    const next = (previous === undefined ? undefined : candidates.find(({ id }) => id > previous)) ?? first(candidates);
    last = next.id;
    return next;
  };
}

/** Returns a balancer that chooses any instance, all with the same probability. */
export function anyOfThem(): Balancer {
  return ({ candidates, random }) => pick(random, candidates);
}

/**
 * Returns a balancer that chooses the instance with the fewest calls of this client under way, or
 * any of those that tie. It does not know the calls of other clients.
 */
export function leastLoaded(): Balancer {
  return ({ candidates, random }) => {
    const fewest = candidates.reduce((least, { underWay }) => Math.min(least, underWay), Number.POSITIVE_INFINITY);
    const idle = candidates.filter(({ underWay }) => underWay === fewest);
    return pick(random, idle);
  };
}

/**
 * Returns a balancer that chooses the same instance for the same key, in every client that sees the
 * same instances. When the instances change, few keys move. A call without a key goes to any
 * instance.
 *
 * @example
 * const view = await discovery.view('cache', { balancer: byKey() });
 * await view.use((instance) => fetchFrom(instance), { key: 'user-17' });
 */
export function byKey(): Balancer {
  return ({ candidates, key, random }) => {
    if (key === undefined) return pick(random, candidates);
    const id = memberFor(
      key,
      candidates.map((candidate) => candidate.id),
    );
    return candidates.find((candidate) => candidate.id === id) ?? first(candidates);
  };
}

function first<Instance>(candidates: readonly Instance[]): Instance {
  return candidates[0] as Instance;
}
