/**
 * Lets the tasks that may kill or block the process run one at a time, so that each is blamed only
 * for what it does itself. The queues of a coordinator share one `Isolation`.
 *
 * There is one exception. A task that has added to a queue may be waiting for the added task, and
 * the same stalls may have isolated both. Each would then wait for the other for ever. So the
 * isolated tasks of that queue may run beside it, again one at a time.
 */

interface Candidate {
  readonly queue: string;
  /** The runs of its worker. `calling` is defined if the present call comes from one of them. */
  readonly runs: { readonly calling: object | undefined };
  /** Called if it has to wait for a task of that queue. */
  onWait?(queue: string): void;
  /** Called if another isolated task begins beside it. */
  onShared?(): void;
}

interface Turn extends Candidate {
  /** The queues to which its task has added. */
  readonly addedTo: Set<string>;
}

export class Isolation {
  /** The oldest comes first. Only the newest admits another. */
  readonly #running: Turn[] = [];
  /** Each with the function that begins it, in order. A worker has at most a few. */
  readonly #waiting = new Map<Turn, () => void>();

  async run(candidate: Candidate, work: () => Promise<void>): Promise<void> {
    const turn: Turn = { ...candidate, addedTo: new Set() };
    await new Promise<void>((begin) => {
      this.#waiting.set(turn, begin);
      this.#admit();
      if (this.#waiting.has(turn)) turn.onWait?.((this.#running.at(-1) as Turn).queue);
    });
    try {
      await work();
    } finally {
      this.#running.splice(this.#running.indexOf(turn), 1);
      this.#admit();
    }
  }

  /** Notes that the present call adds a task to a queue. */
  onAdding(queue: string): void {
    const turn = this.#running.find(({ runs }) => runs.calling !== undefined);
    if (turn === undefined) return;
    turn.addedTo.add(queue);
    this.#admit();
  }

  #admit(): void {
    const newest = this.#running.at(-1);
    for (const [turn, begin] of this.#waiting) {
      if (newest !== undefined && !newest.addedTo.has(turn.queue)) continue;
      newest?.onShared?.();
      this.#waiting.delete(turn);
      this.#running.push(turn);
      return begin();
    }
  }
}
