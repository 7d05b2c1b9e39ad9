/**
 * A mutex for *isolated* tasks: suspected poison tasks, during whose runs workers have repeatedly
 * died or stalled. They run one at a time, so that each is blamed only for what it does itself. The
 * queues of a coordinator share one `Isolation`. A *turn* is one task's hold on the mutex.
 *
 * One exception prevents a deadlock. A task that has *used* a queue, by adding a task or looking
 * one up, may be waiting for that task, which may wait for a task of any further queue. The same
 * stalls may have isolated them all. So if the task still runs `LATE_MS_MAX` later, other isolated
 * tasks may run beside it, one more in each such period. An admitted task may itself wait for the
 * first one, for example for its lock, so it must not keep the next one out for ever.
 *
 * Invariants, checked after each step in packages/service/test/invariants/isolation.test.ts:
 *
 * 1. A turn begins only if none runs, or if the newest running turn first used a queue, or began
 *    beside another, at least `LATE_MS_MAX` ago.
 * 2. No turn waits that rule 1 would admit. Among such turns, the oldest begins first.
 * 3. Every turn that runs beside another has been told by `onShared`. A stall may then be the other
 *    task's fault, so a late return must not count as a success (../runs/late-return.ts).
 * 4. A turn ends when its work settles, also by an error, and leaves no timer behind.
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
  /** Called whenever the task begins to share the process with another isolated task. */
  onShared?(): void;
}

interface Turn extends Candidate {
  /** The timer that sets `isLate`. */
  timer?: Timer;
  /** True if another isolated task may run beside this one. */
  isLate: boolean;
}

export class Isolation {
  readonly #clock: Clock;
  /** The running turns, oldest first. Only the newest can admit another. */
  readonly #running: Turn[] = [];
  /** The waiting turns in order of arrival, each with the function that begins it. */
  readonly #waiting = new Map<Turn, () => void>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Waits for a turn, and holds it until `work` settles. */
  async run(candidate: Candidate, work: () => Promise<void>): Promise<void> {
    const turn: Turn = { ...candidate, isLate: false };
    await new Promise<void>((begin) => {
      this.#waiting.set(turn, begin);
      this.#admit();
      if (this.#waiting.has(turn)) turn.onWait?.((this.#running.at(-1) as Turn).queue);
    });
    try {
      await work();
    } finally {
      turn.timer?.cancel();
      this.#running.splice(this.#running.indexOf(turn), 1);
      this.#admit();
    }
  }

  /** Notes that the present call adds a task to a queue, or looks one up. */
  onUse(): void {
    const turn = this.#running.find(({ runs }) => runs.calling !== undefined);
    if (turn !== undefined) this.#startTimer(turn);
  }

  #startTimer(turn: Turn): void {
    turn.timer ??= this.#clock.setTimer(LATE_MS_MAX, () => {
      turn.isLate = true;
      this.#admit();
    });
    // A task that hangs must not keep the process alive after `close`.
    turn.timer.unref?.();
  }

  /** Begins at most one turn. That turn is then the newest, and is not late yet. */
  #admit(): void {
    const newest = this.#running.at(-1);
    const [oldest] = this.#waiting;
    if (oldest === undefined || newest?.isLate === false) return;
    const [turn, begin] = oldest;
    if (newest !== undefined) {
      for (const each of [newest, turn]) each.onShared?.();
      this.#startTimer(turn);
    }
    this.#waiting.delete(turn);
    this.#running.push(turn);
    begin();
  }
}
