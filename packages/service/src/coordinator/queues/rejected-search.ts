/**
 * Shows a worker's schema the tasks that other workers have rejected, and claims those that it
 * accepts. Looking takes no slot, no rate and no write.
 */
import { pause, type StandardSchema, validate } from '@quorate/client/internal';
import type { Clock } from '@quorate/ports';
import { inRootContext } from '@quorate/ports/internal';
import { inTurn } from '../turns.js';
import type { QueueState, StoredTask, WorkerEntry } from './machine/state.js';
import type { QueueMember } from './open-queue.js';
import { indexOf } from './queries.js';

/** The number of claims from which a worker makes no further ones. Each assignment reads them. */
const CLAIMS_MAX = 100;

/** The same if claims that wait for their keys count too. They can do so for a long time. */
const ALL_CLAIMS_MAX = 2_000;

/** The least time between two searches, because each passes over all rejected tasks. */
const PAUSE_MS = 50;

export class RejectedSearch {
  readonly #clock: Clock;
  readonly #member: QueueMember;
  readonly #schema: StandardSchema;
  /** The sequence numbers that the last search has found, and the schema has not seen; reversed. */
  #unseen: number[] = [];
  /** The ordinal up to which tasks were searched. */
  #through = 0;
  #newest: { readonly worker: WorkerEntry; readonly state: QueueState } | undefined;
  #isBusy = false;

  constructor(clock: Clock, member: QueueMember, schema: StandardSchema) {
    this.#clock = clock;
    this.#member = member;
    this.#schema = schema;
  }

  onChange(worker: WorkerEntry, state: QueueState): void {
    this.#newest = { worker, state };
    this.#goOn();
  }

  #goOn(): void {
    if (this.#isBusy || this.#newest === undefined || this.#member.ended.aborted) return;
    const { worker, state } = this.#newest;
    const hasWork = this.#unseen.length > 0 || (state.lastRejected > this.#through && state.rejected.size > 0);
    if (!hasWork || worker.slots === 0 || hasEnoughClaims(worker, state)) return;
    this.#isBusy = true;
    void this.#step(state).then(() => {
      this.#isBusy = false;
      this.#goOn();
    });
  }

  /** Never rejects. */
  async #step(state: QueueState): Promise<void> {
    const { znode, ended } = this.#member;
    if (this.#unseen.length === 0) {
      this.#unseen = indexOf(state, { state: 'rejected', after: this.#through }, Infinity).sequences.reverse();
      this.#through = state.lastOrdinal;
    }
    const sequences: number[] = [];
    for (const sequence of this.#unseen.splice(-CLAIMS_MAX).reverse()) {
      const task = state.rejected.get(sequence);
      if (task !== undefined && task.extras?.rejectedBy !== znode.name && (await this.#accepts(task))) sequences.push(sequence);
    }
    if (sequences.length > 0) await this.#member.send('claim', { member: znode.name, sequences });
    await pause(this.#clock, this.#unseen.length === 0 ? PAUSE_MS : 0, { signal: ended }).catch(() => {});
  }

  /** A schema that throws has not refused the task. Its run will show the error. */
  #accepts({ data }: StoredTask): Promise<boolean> {
    return new Promise((resolve) =>
      inRootContext(() => {
        const result = inTurn(this.#clock, () => validate('its data', this.#schema, JSON.parse(data)));
        resolve(result.then(({ issues }) => !issues).catch(() => true));
      }),
    );
  }
}

function hasEnoughClaims({ claims }: WorkerEntry, { rejected, lines }: QueueState): boolean {
  const isKeyFree = (sequence: number): boolean => {
    const key = rejected.get(sequence)?.extras?.key;
    return key === undefined || (lines.get(key)?.holder ?? null) === null;
  };
  return claims.size >= ALL_CLAIMS_MAX || [...claims].filter(isKeyFree).length >= CLAIMS_MAX;
}
