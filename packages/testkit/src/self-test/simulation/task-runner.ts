import type { VirtualClock } from '@quorate/ports';
import type { Verdict } from '../../check/verdict.js';

/** The number of tasks at one instant that indicates an endless loop. A few dozen are normal. */
const TASKS_AT_ONE_INSTANT_MAX = 100_000;
/** The number of tasks within one virtual second that indicates a storm of messages. */
const TASKS_IN_ONE_SECOND_MAX = 1_000_000;

/** Advances the virtual clock, counts its tasks, and detects endless loops and storms. */
export class TaskRunner {
  readonly #clock: VirtualClock;
  readonly #verdict: Verdict;
  #instant = 0;
  #tasksAtInstant = 0;
  #secondEndsAt = 0;
  #eventsBeforeSecond = 0;
  #events = 0;

  constructor(clock: VirtualClock, verdict: Verdict) {
    this.#clock = clock;
    this.#verdict = verdict;
  }

  /** The number of tasks that have run. */
  get events(): number {
    return this.#events;
  }

  /** Runs the tasks that are due by `untilMs`, until `goOn` returns false or a property fails. */
  runUntil(untilMs: number, goOn: () => boolean = () => true): void {
    while (this.#verdict.isClean && goOn() && this.#clock.step(untilMs)) {
      this.#events++;
      this.#checkProgress(this.#clock.now());
    }
  }

  #checkProgress(now: number): void {
    if (now !== this.#instant) {
      this.#instant = now;
      this.#tasksAtInstant = 0;
    } else if (++this.#tasksAtInstant > TASKS_AT_ONE_INSTANT_MAX) {
      this.#verdict.fail('Progress', `endless loop: more than ${TASKS_AT_ONE_INSTANT_MAX} tasks ran without any time passing`);
    }
    if (now >= this.#secondEndsAt) {
      this.#secondEndsAt = now + 1000;
      this.#eventsBeforeSecond = this.#events;
    } else if (this.#events - this.#eventsBeforeSecond > TASKS_IN_ONE_SECOND_MAX) {
      this.#verdict.fail('Progress', `storm: more than ${TASKS_IN_ONE_SECOND_MAX} tasks ran within one virtual second`);
    }
  }
}
