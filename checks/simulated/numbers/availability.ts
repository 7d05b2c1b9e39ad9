/**
 * Computes an ensemble's availability from failure and repair times, as a birth-death chain.
 *
 * If k of n servers are up for the share π(k) of the time, and c can be repaired at once, then
 * π(k) · k / MTBF = π(k − 1) · min(n − k + 1, c) / MTTR.
 */

/**
 * Servers with independent, exponentially distributed failure and repair times, in any one unit.
 */
export interface Fleet {
  readonly servers: number;
  /** The mean time between failures of a server. */
  readonly mtbf: number;
  /** The mean time to repair a server. */
  readonly mttr: number;
  /** How many servers can be repaired at once; all of them when absent. */
  readonly crews?: number | undefined;
  /** The outage after a leader fails or a quorum returns. */
  readonly failover: number;
}

export interface Availability {
  /** The share of the time in which a quorum is up. */
  readonly quorum: number;
  /** The share of the time lost to failovers, to first order, assuming that they are short. */
  readonly failovers: number;
  /** The share of the time in which the ensemble serves. */
  readonly serving: number;
}

/** Returns the size of the smallest majority. */
export function majority(servers: number): number {
  return Math.floor(servers / 2) + 1;
}

/**
 * Returns the probability that exactly k servers are up, for each k. The flows between neighbouring
 * states balance, which gives the ratio of their probabilities.
 */
export function stationary(fleet: Fleet): readonly number[] {
  const { servers, mtbf } = fleet;
  const weights = [1];
  for (let up = 1; up <= servers; up++) weights.push(((weights[up - 1] as number) * repairRate(fleet, up - 1)) / (up / mtbf));
  const sum = weights.reduce((a, b) => a + b);
  return weights.map((weight) => weight / sum);
}

export function availability(fleet: Fleet): Availability {
  const { servers, mtbf, failover } = fleet;
  const likely = stationary(fleet);
  const least = majority(servers);
  const quorum = likely.slice(least).reduce((a, b) => a + b);
  // A failover happens if the leader fails while a quorum remains, or a repair restores the quorum.
  const leaderFails = likely.slice(least + 1).reduce((a, b) => a + b, 0) / mtbf;
  const quorumReturns = (likely[least - 1] as number) * repairRate(fleet, least - 1);
  const failovers = failover * (leaderFails + quorumReturns);
  return { quorum, failovers, serving: quorum - failovers };
}

/** Returns the repairs per unit of time while `up` servers are up. */
export function repairRate({ servers, mttr, crews = servers }: Fleet, up: number): number {
  return Math.min(servers - up, crews) / mttr;
}
