/**
 * A mutex for *isolated* tasks: suspected poison tasks, during whose runs workers have repeatedly
 * died or stalled. They run one at a time, so that each is blamed only for what it does itself. The
 * queues of a coordinator share one `Isolation`. A *turn* is one task's hold on the mutex.
 *
 * One exception prevents a deadlock. A task that has *used* a queue, by adding a task or looking
 * one up, may be waiting for that task, and the same stalls may have isolated both. So if it still
 * runs `LATE_MS_MAX` later, the isolated tasks of that queue may run beside it, again one at a
 * time.
 *
 * Invariants, checked after each step in packages/service/test/invariants/isolation.test.ts:
 *
 * 1. A turn begins only if none runs, or if the newest running turn first used the waiting
 *    task's queue at least `LATE_MS_MAX` ago.
 * 2. No turn waits that rule 1 would admit. Among such turns, the oldest begins first.
 * 3. A turn ends when its work settles, also by an error, and leaves no timer behind.
 *
 * `LATE_MS_MAX` is one minute, and is borrowed from the delay that jobs tolerate. Here it is a
 * judgement: most tasks that only pass work on have ended by then. With a shorter time, two tasks
 * of an ordinary pipeline run together, and both fail for the stall of one. With a longer time, a
 * task that really waits holds up all isolated tasks for longer.
 */
import type { Clock, Timer } from '@quorate/ports';
import { LATE_MS_MAX } from '@quorate/recipes/internal';

interface Candidate {
  readonly queue: string;
  /** The runs of its worker. `calling` is defined if the present call comes from one of them. */
  readonly runs: { readonly calling: object | undefined };
  /** Called if the task has to wait, with the queue of the task that holds the newest turn. */
  onWait?(queue: string): void;
}

interface Turn extends Candidate {
  /** The queues that the task has used, each with the timer that adds it to `awaited`. */
  readonly used: Map<string, Timer>;
  /** The queues whose isolated tasks may run beside this task. */
  readonly awaited: Set<string>;
}

export class Isolation {
  readonly #clock: Clock;
  /** The running turns, oldest first. Only the newest can admit another. */
  readonly #running: Turn[] = [];
  /**
   * The waiting turns in order of arrival, each with the function that begins it. A worker has at
   * most a few, so a linear search is enough.
   */
  readonly #waiting = new Map<Turn, () => void>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Waits for a turn, and holds it until `work` settles. */
  async run(candidate: Candidate, work: () => Promise<void>): Promise<void> {
    const turn: Turn = { ...candidate, used: new Map(), awaited: new Set() };
    await new Promise<void>((begin) => {
      this.#waiting.set(turn, begin);
      this.#admit();
      if (this.#waiting.has(turn)) turn.onWait?.((this.#running.at(-1) as Turn).queue);
    });
    try {
      await work();
    } finally {
      for (const timer of turn.used.values()) timer.cancel();
      this.#running.splice(this.#running.indexOf(turn), 1);
      this.#admit();
    }
  }

  /** Notes that the present call adds a task to a queue, or looks one up. */
  onUse(queue: string): void {
    const turn = this.#running.find(({ runs }) => runs.calling !== undefined);
    if (turn === undefined || turn.used.has(queue)) return;
    const timer = this.#clock.setTimer(LATE_MS_MAX, () => {
      turn.awaited.add(queue);
      this.#admit();
    });
    // A task that hangs must not keep the process alive after `close`.
    timer.unref?.();
    turn.used.set(queue, timer);
  }

  /** Begins at most one turn. That turn is then the newest, and awaits no queue yet. */
  #admit(): void {
    const newest = this.#running.at(-1);
    for (const [turn, begin] of this.#waiting) {
      if (newest !== undefined && !newest.awaited.has(turn.queue)) continue;
      this.#waiting.delete(turn);
      this.#running.push(turn);
      return begin();
    }
  }
}
