/**
 * Warns if failed tasks take much of a queue's room. Nothing drops them by default, so in the end
 * they would fill the queue. The state has no sum of their sizes, so this file measures them.
 */
import { pause } from '@quorate/client/internal';
import type { Context } from '../context.js';
import { roomOf } from '../memory/room.js';
import type { Capacity } from './machine/admission.js';
import { bytesOfContents, bytesOfFailure, bytesOfStructure, sizeOf, withReserve } from './machine/footprint.js';
import type { QueueState } from './machine/state.js';
import type { QueueGroup } from './open-queue.js';

/** The share of `tasksMax`, `bytesMax` or the memory from which there is a warning. */
const WARNING_SHARE = 0.1;

/** The share below which the log may warn again. So a queue that hovers does not flood it. */
const CALM_SHARE = 0.05;

/** The least time between two measurements, each of which passes over all failed tasks. */
const PAUSE_MS = 5_000;

/** The number of tasks that are measured before the event loop turns. */
const STEP_TASKS = 10_000;

const NONE = { size: 0 };

export class FailedShare {
  readonly #context: Context;
  readonly #group: QueueGroup;
  #capacity: Capacity = { tasksMax: Infinity, bytesMax: Infinity };
  /** The measured mean size of a failed task: as `bytesMax` counts it, and in the heap. */
  #mean = { bytes: 0, heapBytes: 0 };
  /** The number of failed tasks at the beginning of the last measurement. */
  #measured = 0;
  #isMeasuring = false;
  #hasWarned = false;

  constructor(context: Context, group: QueueGroup) {
    this.#context = context;
    this.#group = group;
  }

  /** The text of the warning; undefined if none is due, or this instance lacks the state. */
  get warning(): string | undefined {
    const state = this.#group.replica.current?.state;
    const share = state === undefined ? 0 : this.#shareOf(state);
    if (share < WARNING_SHARE) return undefined;
    const fact = `${state?.failed.size} failed tasks take ${Math.floor(100 * share)}% of the room of ${this.#group.spec.subject}`;
    return `${fact}, which rejects new tasks when it is full: call retryAll() or clear('failed'), or set failedMax to drop the oldest`;
  }

  /** Notes a change of the state, as a worker with these options has seen it. */
  onChange({ failed }: QueueState, capacity: Capacity): void {
    this.#capacity = capacity;
    if (this.#isMeasuring || failed.size === this.#measured) return;
    this.#isMeasuring = true;
    // Only the closing of the queue makes this reject.
    this.#measureWhileChanging().then(
      () => (this.#isMeasuring = false),
      () => {},
    );
  }

  async #measureWhileChanging(): Promise<void> {
    const { replica, spec } = this.#group;
    while (replica.current !== undefined && replica.current.state.failed.size !== this.#measured) {
      await this.#measure(replica.current.state);
      const { warning } = this;
      if (warning !== undefined && !this.#hasWarned) this.#context.logger.warn({ path: spec.path }, warning);
      this.#hasWarned ||= warning !== undefined;
      await this.#pause(PAUSE_MS);
    }
  }

  async #measure(state: QueueState): Promise<void> {
    let [count, bytes, heapBytes] = [0, 0, 0];
    this.#measured = state.failed.size;
    for (const { data, extras } of state.failed.values()) {
      bytes += sizeOf(data, extras);
      heapBytes += bytesOfContents(data, extras) + bytesOfFailure(extras?.failure);
      if (++count % STEP_TASKS === 0) await this.#pause(0);
    }
    if (count > 0) this.#mean = { bytes: bytes / count, heapBytes: heapBytes / count };
    if (this.#shareOf(state) < CALM_SHARE) this.#hasWarned = false;
  }

  #shareOf(state: QueueState): number {
    const { failed } = state;
    const sizes = { failed, waiting: NONE, deferred: NONE, running: NONE, rejected: NONE, lines: NONE };
    const load = withReserve(sizes, bytesOfStructure(sizes) + failed.size * this.#mean.heapBytes);
    const { tasksMax, bytesMax } = this.#capacity;
    return failed.size === 0 ? 0 : Math.max(failed.size / tasksMax, (failed.size * this.#mean.bytes) / bytesMax, load / roomOf(state));
  }

  #pause(ms: number): Promise<void> {
    return pause(this.#context.sessions.clock, ms, { signal: this.#group.replica.closing });
  }
}
