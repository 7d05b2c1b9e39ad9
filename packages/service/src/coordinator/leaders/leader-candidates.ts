/** The leaderships for which one instance stands. */

import type { Context } from '../context.js';
import type { LockTable } from '../locks/lock-table.js';
import { quoted } from '../names.js';
import { LeaderCandidate, type Leadership, type Term } from './leader-candidate.js';

/** The time after which a replaced task that still runs is logged, in milliseconds. */
const WARN_AFTER_MS = 5_000;

export class LeaderCandidates {
  readonly #context: Context;
  readonly #table: LockTable;
  readonly #all = new Set<LeaderCandidate>();
  /** The last candidate of each name, until it has withdrawn. */
  readonly #newest = new Map<string, LeaderCandidate>();

  constructor(context: Context, table: LockTable) {
    this.#context = context;
    this.#table = table;
  }

  /**
   * @param replace if true, a candidate of that name withdraws. Its task keeps the leadership until
   * it has ended, so the two never run together.
   */
  add(name: string, task: (term: Term) => unknown, { replace = false } = {}): Leadership {
    const former = this.#newest.get(name);
    const candidate = new LeaderCandidate(this.#context, this.#table, name, task);
    this.#all.add(candidate);
    this.#newest.set(name, candidate);
    void candidate.stopped.then(() => {
      this.#all.delete(candidate);
      if (this.#newest.get(name) === candidate) this.#newest.delete(name);
    });
    if (replace && former !== undefined) this.#retire(former, name);
    return candidate;
  }

  /** Resolves when all tasks have ended. */
  async withdraw(): Promise<void> {
    await Promise.all([...this.#all].map((each) => each.withdraw()));
  }

  #retire(former: LeaderCandidate, name: string): void {
    const { sessions, logger } = this.#context;
    const fact = `the replaced task of the leader ${quoted(name)} still runs, and the new one waits for it`;
    const timer = sessions.clock.setTimer(WARN_AFTER_MS, () =>
      logger.warn({ leadership: name }, `${fact}: let the task end when its signal aborts, and restart the process`),
    );
    timer.unref?.();
    void former.withdraw().then(() => timer.cancel());
  }
}
