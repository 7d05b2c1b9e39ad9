/**
 * Lets the tasks that may kill or block the process run one at a time, so that each is blamed only
 * for what it does itself. The queues of a coordinator share one `Isolation`.
 *
 * There is one exception. A task that has added to a queue, or has looked a task up there, may be
 * waiting for that task, and the same stalls may have isolated both. Each would then wait for the
 * other for ever. So if it still runs a minute later, the isolated tasks of that queue may run
 * beside it, again one at a time. Most tasks that only pass work on have ended by then.
 */
import type { Clock, Timer } from '@quorate/ports';
import { LATE_MS_MAX } from '@quorate/recipes/internal';

interface Candidate {
  readonly queue: string;
  /** The runs of its worker. `calling` is defined if the present call comes from one of them. */
  readonly runs: { readonly calling: object | undefined };
  /** Called if it has to wait for a task of that queue. */
  onWait?(queue: string): void;
  /** Called if it comes to run beside another isolated task. */
  onShared?(): void;
}

interface Turn extends Candidate {
  /** The queues that its task has used, each with the timer that makes it an awaited one. */
  readonly used: Map<string, Timer>;
  readonly awaited: Set<string>;
}

export class Isolation {
  readonly #clock: Clock;
  /** The oldest comes first. Only the newest admits another. */
  readonly #running: Turn[] = [];
  /** Each with the function that begins it, in order. A worker has at most a few. */
  readonly #waiting = new Map<Turn, () => void>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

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

  #admit(): void {
    const newest = this.#running.at(-1);
    for (const [turn, begin] of this.#waiting) {
      if (newest !== undefined && !newest.awaited.has(turn.queue)) continue;
      if (newest !== undefined) for (const each of [newest, turn]) each.onShared?.();
      this.#waiting.delete(turn);
      this.#running.push(turn);
      return begin();
    }
  }
}
