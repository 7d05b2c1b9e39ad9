/**
 * Lets the tasks that may kill or block the process run one at a time, so that each is blamed only
 * for what it does itself. The queues of a coordinator share one `Isolation`.
 */

/** The runs of one worker. */
interface Runs {
  /** Defined if the present call comes from one of them. */
  readonly calling: object | undefined;
}

export class Isolation {
  /** Resolves when the newest work has had its turn. */
  #last = Promise.resolve();
  #turn: { readonly runs: Runs; readonly end: () => void } | undefined;

  /** Runs work after all that was given before. */
  async run(runs: Runs, work: () => Promise<void>): Promise<void> {
    const before = this.#last;
    let end!: () => void;
    this.#last = new Promise((resolve) => (end = resolve));
    await before;
    this.#turn = { runs, end };
    try {
      await work();
    } finally {
      if (this.#turn?.end === end) this.#turn = undefined;
      end();
    }
  }

  /**
   * Ends the present turn if its own task makes this call, because it waits for another task. The
   * same stalls may have isolated that task too, and each would then wait for the other for ever.
   */
  beforeAwaitingTask(): void {
    if (this.#turn?.runs.calling !== undefined) this.#turn.end();
  }
}
