/**
 * Decides how long clients wait at a server that has lost its leader. Most elections end within a
 * tick, and a waiting client keeps its connection. A server that hears no votes from a quorum is
 * cut off. It closes its connections early and refuses new ones, so that clients reach another
 * server before their sessions expire. Apache ZooKeeper does not wait at all.
 *
 * The wait is divided into steps, each with its own timer. If the process stalls, votes that
 * arrived meanwhile are handled before the next step.
 */
import type { Clock, Timer } from '@quorate/ports';

/** The minimum wait. An in-process ensemble has shorter ticks, which a process pause can exceed. */
export const LEADER_WAIT_MS_MIN = 1_000;
const STEPS = 100;
/** The steps after which a server that hears no quorum counts as cut off: 5% of the wait. */
export const SILENT_STEPS = 5;

export interface LeaderWaitOptions {
  readonly clock: Clock;
  readonly tickTimeMs: number;
  /** Returns true for a single server. Its clients wait, because they have no other address. */
  readonly isAlone: () => boolean;
  /** Returns true if this server has heard votes from a quorum since it lost its leader. */
  readonly hearsQuorum: () => boolean;
  /** Called when the time is over and the server still does not serve. */
  readonly onOver: () => void;
}

export class LeaderWait {
  readonly #options: LeaderWaitOptions;
  #timer: Timer | undefined;
  /** True at first: a server that has never served may have a whole snapshot to receive. */
  #isOver = true;

  constructor(options: LeaderWaitOptions) {
    this.#options = options;
  }

  /** True if clients should go to another server. */
  get isOver(): boolean {
    return this.#isOver && !this.#options.isAlone();
  }

  /** Begins the wait, unless it has begun: the server has lost its leader. */
  begin(): void {
    if (this.#options.isAlone() || this.#isOver || this.#timer !== undefined) return;
    this.#scheduleStep(1);
  }

  /** Sends the clients away at once: the other servers can serve them, and this one cannot. */
  skip(): void {
    this.#timer?.cancel();
    this.#isOver = true;
    this.#options.onOver();
  }

  /** Ends the wait: the server serves again, or has stopped. */
  end(): void {
    this.#timer?.cancel();
    this.#timer = undefined;
    this.#isOver = false;
  }

  #scheduleStep(step: number): void {
    const { clock, tickTimeMs, hearsQuorum } = this.#options;
    this.#timer = clock.setTimer(Math.max(tickTimeMs, LEADER_WAIT_MS_MIN) / STEPS, () => {
      if (step < STEPS && (step < SILENT_STEPS || hearsQuorum())) return this.#scheduleStep(step + 1);
      this.skip();
    });
  }
}
