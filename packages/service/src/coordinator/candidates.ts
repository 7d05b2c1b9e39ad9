/** The leaderships for which one instance stands. */
import { Candidate, type Leadership, type Term } from './candidate.js';
import type { Context } from './context.js';
import type { LockTable } from './locks/lock-table.js';
import { quoted } from './names.js';

/** The time after which a replaced task that still runs is logged, in milliseconds. */
const PATIENCE_MS = 5_000;

export class Candidates {
  readonly #context: Context;
  readonly #table: LockTable;
  readonly #all = new Set<Candidate>();
  /** The last candidate of each name, until it has withdrawn. */
  readonly #newest = new Map<string, Candidate>();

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
    const candidate = new Candidate(this.#context, this.#table, name, task);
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

  #retire(former: Candidate, name: string): void {
    const { sessions, logger } = this.#context;
    const fact = `the replaced task of the leader ${quoted(name)} still runs, and the new one waits for it`;
    const timer = sessions.clock.setTimer(PATIENCE_MS, () =>
      logger.warn({ leadership: name }, `${fact}: let the task end when its signal aborts, and restart the process`),
    );
    timer.unref?.();
    void former.withdraw().then(() => timer.cancel());
  }
}
