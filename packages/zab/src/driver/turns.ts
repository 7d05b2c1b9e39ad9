/**
 * Runs the core in turns of the event loop. A turn feeds it one input after the other, and performs
 * the effects of each in order. The inbox batches: the proposals of one turn become one run, and
 * its completions become one input.
 */
import type { Clock } from '@quorate/ports';
import { empty } from '../empty.js';
import type { Effect, Input } from '../io.js';
import { RUN_TXNS_MAX } from '../log.js';
import type { Peer } from '../peer.js';
import { Inbox } from './inbox.js';
import type { Snapshotter } from './snapshotter.js';

/** The number of txns delivered in a turn before the driver yields to other tasks. */
const TURN_TXNS_MAX = RUN_TXNS_MAX;

interface TurnHost {
  /** The restore of a snapshot, for which all effects and inputs wait. */
  readonly snapshots: Pick<Snapshotter, 'continueRestore' | 'isRestoring'>;
  /** Handles the next thing that waits. Returns false if there is none. */
  step(peer: Peer): boolean;
  perform(effect: Effect): void;
  /** Sends what the turn has collected. */
  flush(): void;
  afterTurn(): void;
  fail(error: Error): void;
}

export class Turns {
  readonly inbox = new Inbox();
  /** The core; undefined until the storage is read. */
  peer: Peer | undefined;
  isStopped = false;
  isInTurn = false;
  readonly #clock: Clock;
  readonly #host: TurnHost;
  #isScheduled = false;
  /** The number of the last input's effects performed so far. A turn may end between two. */
  #effectsPerformed = 0;
  /** How many txns may still be delivered in this turn. */
  #txnsLeft = 0;

  constructor(clock: Clock, host: TurnHost) {
    this.#clock = clock;
    this.#host = host;
  }

  enqueue(input: Input): void {
    if (this.isStopped) return;
    this.inbox.put(input);
    this.schedule();
  }

  enqueueCompletion(): void {
    if (this.isStopped) return;
    this.inbox.complete();
    this.schedule();
  }

  schedule(): void {
    if (this.#isScheduled || this.isInTurn || this.isStopped) return;
    this.#isScheduled = true;
    this.#clock.defer(this.#runTurn);
  }

  /** Counts txns toward `TURN_TXNS_MAX`. */
  spend(txns: number): void {
    this.#txnsLeft -= txns;
  }

  stop(): void {
    this.isStopped = true;
    this.inbox.clear();
  }

  readonly #runTurn = (): void => {
    const { peer } = this;
    this.#isScheduled = false;
    if (this.isStopped || peer === undefined) return;
    this.isInTurn = true;
    this.#txnsLeft = TURN_TXNS_MAX;
    try {
      this.#host.snapshots.continueRestore();
      while (this.#performEffects(peer)) if (!this.#host.step(peer)) break;
      if (!this.isStopped) this.#host.flush();
      this.isInTurn = false;
      this.#host.afterTurn();
    } catch (error) {
      this.#host.fail(error as Error);
    } finally {
      this.isInTurn = false;
    }
    if (this.#isTurnOver) this.schedule();
  };

  /** Performs the last step's effects in order. Returns false if the turn must end now. */
  #performEffects({ effects }: Peer): boolean {
    // Performing an effect only queues inputs, so the array does not grow during this loop.
    while (this.#effectsPerformed < effects.length) {
      if (this.isStopped || this.#isTurnOver) return false;
      this.#host.perform(effects[this.#effectsPerformed++] as Effect);
    }
    empty(effects);
    this.#effectsPerformed = 0;
    return !this.isStopped && !this.#isTurnOver;
  }

  /** True if further effects and inputs must wait for another turn. */
  get #isTurnOver(): boolean {
    return this.#txnsLeft <= 0 || this.#host.snapshots.isRestoring;
  }
}
