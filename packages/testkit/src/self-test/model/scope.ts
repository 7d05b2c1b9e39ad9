/** The bounds that make the set of executions finite. */

export interface Scope {
  readonly servers: number;
  /** The number of txns of all leaders, including those in the initial history. */
  readonly txns: number;
  readonly crashes: number;
  /** The number of timeouts: `init`, `tick`, `mend`, and `election` if it only resends a vote. */
  readonly timeouts: number;
  /** The number of learner channels that are cut while both servers run. */
  readonly cuts: number;
  /** The number of times that a crashed server loses its store. */
  readonly wipes: number;
  /** The most entries that are unreadable at the start, in every combination; 0 if absent. */
  readonly damaged?: number;
  /** The number of leader ticks that time out no learner and only do periodic work. */
  readonly beats: number;
  readonly handOvers: number;
  /**
   * The voters before and after a reconfiguration, which is the first txn that a leader proposes.
   * The search then starts from a dynamic ensemble in which every server has a mark.
   */
  readonly change?: { readonly from: readonly number[]; readonly to: readonly number[] };
  /** The number of txns after which an epoch ends; unlimited if absent. */
  readonly epochTxnsMax?: number;
  /**
   * The number of single-step elections. With `from: 'start'` it is instead the highest election
   * round that is explored. A restarted server begins at round 1 again.
   */
  readonly elections: number;
  /**
   * The starting point and granularity of the search.
   *
   * - `start`: all servers are new, and every notification is a separate step.
   * - `elected`: an election is one step, and the search starts from each past in `histories.ts`.
   * - `discovered`: like `elected`, but the step includes discovery, up to the promises.
   */
  readonly from: 'start' | 'elected' | 'discovered';
  /** The assignments of initial stores to servers that are tried. Ignored with `from: 'start'`. */
  readonly orders: 'one' | 'all';
}

/** The part of a scope's budget that has been spent. */
export type Used = Pick<Scope, 'txns' | 'crashes' | 'timeouts' | 'cuts' | 'elections' | 'wipes' | 'beats' | 'handOvers'>;
