/**
 * The two copies of a replica's state (docs/decisions/machines.md). The live copy gives the results
 * and answers the queries. The trailing copy applies each entry after it, and is the one that
 * stands still for a comparison or a snapshot. No query touches it, so it speaks for the replica.
 *
 * Until the first query, and while the state is small, the trailing copy is dormant, and the live
 * one speaks for the replica. For a trusted machine it stays so: the live copy itself stands still.
 */
import { assert, copyOfBytes, finish, type Steps } from '@quorate/protocol/internal';
import type { Machine } from '../definition.js';
import { isMachineError, MachineError } from '../machine-error.js';
import type { Invocation } from '../state/command-runner.js';
import { decodeEntry, type Header, type Records } from '../state/records.js';
import { ReplicatedState, type RoundEnd, type StateHost } from '../state/replicated-state.js';
import { type Measure, measureState } from '../values/state-codec.js';
import { type PendingCall, rejectCall, resolveCall } from './call.js';
import { type Applied, collect, DormantCopy, ENTRY_OVERHEAD_BYTES, SMALL_BYTES_MAX, sizeOfPieces } from './dormant-copy.js';
import { StateMemory } from './state-memory.js';
import { Suspects } from './suspects.js';
import type { WorkQueue } from './work-queue.js';

/** The number of steps after which a walk of the live copy is given up: the state is not small. */
const LIVE_STEPS_MAX = 32;
/** The time of a command from which on the trailing copy follows it at once. */
const SLOW_MS = 100;
/** The lag up to which entries wait for the trailing copy in decoded form, which is far larger. */
const DECODED_BYTES_MAX = 512 * 1024;
/** The lag of the trailing copy that does not slow down the reading of the log. */
const LAG_BYTES_MAX = 64 * 1024 * 1024;
/** The size of the entries that is worth a snapshot, unless the last snapshot was large. */
export const LOG_BYTES = 16 * 1024 * 1024;

const NOT_READY = new Uint8Array(0);

export interface CopyEvents extends Required<Pick<StateHost, 'onGap' | 'onUpgraded' | 'onTimerFailed' | 'onSilent'>> {
  /** Called when the live copy has applied an entry of this time, or else restored a snapshot. */
  onApplied(timeMs: number | undefined, header?: Header): void;
  /** The events of the copy that speaks for the replica. */
  readonly speaker: Required<Pick<StateHost, 'onCommand' | 'onRoundEnd' | 'onVote'>> & {
    onApplied(): void;
    onRestored(): void;
  };
  /** Reports that the copies differ. Returns true if the live one is to be replaced. */
  onMismatch(place: string, wasQueried: boolean): boolean;
}

/** A snapshot between its maker and its reader. */
interface SnapshotJob {
  readonly pieces: Uint8Array[];
  isComplete: boolean;
  isAbandoned: boolean;
}

export class StateCopies {
  readonly live: ReplicatedState;
  /** True if the trailing copy never works. */
  readonly isSingle: boolean;
  readonly memory: StateMemory;
  readonly #trailing: ReplicatedState;
  readonly #newest: Machine;
  readonly #queue: WorkQueue;
  readonly #events: CopyEvents;
  readonly #suspects = new Suspects();
  /** Undefined once the trailing copy works. It is never dormant again. */
  #dormant: DormantCopy | undefined = new DormantCopy();
  /** The live copy has spoken for the commands up to `index`, and the rounds before `round`. */
  #handover = { index: 0, round: 0 };
  /** The entry that each copy is applying. */
  #ahead: Applied = { entry: NOT_READY, timeMs: 0, results: [], state: undefined };
  #behind = this.#ahead;
  /** The number of commands of its entry that the trailing copy has run. */
  #followed = 0;
  /** True if a query has seen the live copy: ever, and since its digest was last taken. */
  #wasQueried = false;
  #isUnchecked = false;
  /** The size of the state when the trailing copy was last walked. */
  #walkedBytes = 0;
  #differs = false;
  /** True from a mismatch until the live copy is replaced. */
  isMending = false;
  /** The state in the newest version's form, while an older version is in force. */
  #preview: { readonly revision: number; readonly state: unknown } | undefined;
  #snapshotBytes = 0;
  /** The weight of the entries since the last snapshot. */
  #logBytes = 0;

  /** @throws MachineError BAD_VALUE, or the error of `initial` or of the codec. */
  constructor(machine: Machine, queue: WorkQueue, events: CopyEvents, memory = new StateMemory()) {
    this.isSingle = memory.copies === 1;
    this.memory = memory;
    this.#newest = machine;
    this.#queue = queue;
    this.#events = events;
    this.live = new ReplicatedState(machine, {
      ...events,
      migratesInPlace: this.isSingle,
      isTurnOver: () => {
        const { overrunMs } = queue;
        // Its own caller is to wait for the second run of a slow command, and not a later one.
        if (overrunMs > SLOW_MS) this.#wake();
        return overrunMs >= 0;
      },
      measure: () => (this.isSingle ? measureState(this.live.machine, this.live.state) : this.#measureLive()),
      onCommand: (invocation, results) => {
        this.#ahead.results.push(results);
        if (this.#dormant !== undefined) events.speaker.onCommand(invocation, results);
      },
      onRoundEnd: (end) => {
        this.#ahead.state = end.state?.digest;
        if (this.#dormant !== undefined) events.speaker.onRoundEnd(end);
      },
      onVote: (session, replica, vote) => this.#dormant && events.speaker.onVote(session, replica, vote),
      onUpgraded: () => {
        this.#preview = undefined;
        this.#logBytes = Number.POSITIVE_INFINITY;
        events.onUpgraded();
      },
    });
    this.#trailing = new ReplicatedState(machine, {
      isTurnOver: queue.isTurnOver,
      measure: () => this.#measureTrailing(),
      onCommand: (invocation, results) => this.#onFollowed(invocation, results),
      onRoundEnd: (end) => this.#onRoundEnd(end),
      onVote: events.speaker.onVote,
      onReplaced: () => this.#suspects.onReplaced(this.#trailing),
    });
  }

  /** The copy that speaks for the replica. */
  get speaker(): ReplicatedState {
    return this.#dormant === undefined ? this.#trailing : this.live;
  }

  /** The size of the entries that wait, as far as it should slow down the reading of the log. */
  get backlogBytes(): number {
    return this.#queue.live.backlogBytes + Math.max(0, this.#queue.trailing.backlogBytes - LAG_BYTES_MAX);
  }

  /**
   * The size of the state and its ids when it was last compared, and of the timers and effects. For
   * a single copy, it is the present footprint.
   */
  get stateBytes(): number {
    const { live, speaker } = this;
    if (live.ledger === undefined) return 0;
    if (this.isSingle) return this.memory.bytes;
    // A trailing copy that has just been woken has no ledger yet.
    return (speaker.ledger ?? live.ledger).measured.bytes + live.ledger.timers.bytes + live.ledger.effects.bytes;
  }

  get wantsSnapshot(): boolean {
    return this.#logBytes > Math.max(LOG_BYTES, 2 * this.#snapshotBytes);
  }

  /** True if `view` would return an outdated copy. */
  get needsPreview(): boolean {
    return this.live.machine !== this.#newest && this.#preview?.revision !== this.live.revision;
  }

  /**
   * Returns the state for a query, in the form of the newest version. While an older version is in
   * force, it is the copy that `preview` has made last.
   */
  view(): unknown {
    const { machine, state, revision } = this.live;
    if (machine === this.#newest) {
      this.#wake();
      this.#wasQueried = this.#isUnchecked = true;
      return state;
    }
    this.#preview ??= { revision, state: finish(this.live.migrated(this.#newest.version)) };
    return this.#preview.state;
  }

  /** Resolves a call once `view` shows the present state or a later one. */
  preview(call: PendingCall): void {
    this.#queue.live.add(this.#makePreview(call, this.live.revision));
  }

  deliver(entry: Uint8Array, timeMs: number): void {
    this.#logBytes += entry.length + ENTRY_OVERHEAD_BYTES;
    this.#queue.live.add(this.#lead(entry, timeMs), entry.length);
  }

  restore(pieces: readonly Uint8Array[]): void {
    this.#logBytes = 0;
    this.#snapshotBytes = sizeOfPieces(pieces);
    this.#queue.live.add(this.#restore(pieces));
  }

  /** Runs a job on the trailing copy, once that has all entries so far. */
  afterTrailing(steps: Steps): void {
    this.#queue.live.addTask(() => this.#addTrailing(steps));
  }

  /** Calls a task once both copies have all entries so far. */
  afterBacklog(task: () => void): void {
    this.#queue.live.addTask(() => this.#queue.trailing.addTask(task));
  }

  /** @param checkRunning throws if the replica has stopped. */
  snapshot(checkRunning: () => void): IterableIterator<Uint8Array> {
    const job: SnapshotJob = { pieces: [], isComplete: false, isAbandoned: false };
    this.#logBytes = 0;
    this.#queue.live.add(this.#beginSnapshot(job));
    const end = { done: true, value: undefined } as const;
    let taken = 0;
    const iterator: IterableIterator<Uint8Array> = {
      next: () => {
        if (job.isAbandoned) return end;
        if (taken === job.pieces.length && !job.isComplete) this.#queue.work();
        const value = job.pieces[taken];
        if (value === undefined && job.isComplete) return end;
        if (value === undefined) checkRunning();
        else job.pieces[taken++] = NOT_READY;
        return { done: false, value: copyOfBytes(value ?? NOT_READY) };
      },
      return: () => {
        job.isAbandoned = true;
        return end;
      },
      [Symbol.iterator]: () => iterator,
    };
    return iterator;
  }

  /** Migrates a copy for `view`, unless one was made at `sinceRevision` or later. */
  *#makePreview(call: PendingCall, sinceRevision: number): Steps {
    const { revision } = this.live;
    try {
      if (!call.isSettled && this.needsPreview && (this.#preview?.revision ?? -1) < sinceRevision)
        this.#preview = { revision, state: yield* this.live.migrated(this.#newest.version) };
      resolveCall(call, undefined);
    } catch (error) {
      if (!isMachineError(error)) throw error;
      rejectCall(call, error);
    }
  }

  /** Lets the trailing copy catch up, and speak for the replica from here on. */
  #wake(): void {
    const dormant = this.#dormant;
    if (dormant === undefined || this.isSingle) return;
    const { index = 0, round = 0 } = this.live.ledger ?? {};
    this.#dormant = undefined;
    this.#handover = { index, round };
    if (dormant.snapshot !== undefined) this.#queue.trailing.add(this.#buildTrailing(dormant.snapshot));
    for (const applied of dormant.entries) this.#queue.trailing.add(this.#follow(applied, undefined), applied.entry.length);
  }

  #addTrailing(steps: Steps): void {
    this.#wake();
    this.#queue.trailing.add(this.#blaming(steps));
  }

  *#lead(entry: Uint8Array, timeMs: number): Steps {
    const { trailing } = this.#queue;
    const records = decodeEntry(entry);
    const applied: Applied = { entry, timeMs, results: [], state: undefined };
    this.#ahead = applied;
    yield* this.live.apply({ records, bytes: entry.length, timeMs });
    this.#events.onApplied(timeMs, records[0]);
    this.memory.onChanged(this.live, entry.length);
    if (this.#dormant === undefined)
      return trailing.add(this.#follow(applied, trailing.backlogBytes > DECODED_BYTES_MAX ? undefined : records), entry.length);
    const isDue = !this.isSingle && this.#dormant.add(applied);
    this.#events.speaker.onApplied();
    if (isDue) yield* this.#renewDormant();
  }

  /** Returns a snapshot of the live copy, or wakes the trailing one if that will not do. */
  *#renewDormant(): Steps<readonly Uint8Array[] | undefined> {
    const pieces = this.#dormant && (yield* collect(this.live.snapshot(), SMALL_BYTES_MAX));
    // A query may have come between two steps.
    if (pieces === undefined || this.#dormant === undefined) return void this.#wake();
    this.#dormant = new DormantCopy(pieces);
    return pieces;
  }

  *#follow(applied: Applied, decoded: Records | undefined): Steps {
    const { entry, timeMs, results } = applied;
    this.#behind = applied;
    this.#followed = 0;
    try {
      yield* this.#trailing.apply({ records: decoded ?? decodeEntry(entry), bytes: entry.length, timeMs });
    } catch (error) {
      throw yield* this.#explain(error);
    }
    assert(this.#differs || this.#followed === results.length, 'copies that agree have run the same commands');
    this.#events.speaker.onApplied();
  }

  *#restore(pieces: readonly Uint8Array[]): Steps {
    yield* this.memory.beforeRestore(pieces);
    yield* this.live.restore(pieces);
    this.memory.onRestored({ isLast: this.isSingle || sizeOfPieces(pieces) <= SMALL_BYTES_MAX });
    this.memory.onChanged(this.live);
    this.#events.onApplied(undefined);
    if (this.#dormant === undefined) return this.#queue.trailing.add(this.#restoreTrailing(pieces));
    if (!this.isSingle) this.#dormant = new DormantCopy(pieces);
    this.#events.speaker.onRestored();
    if (sizeOfPieces(pieces) > SMALL_BYTES_MAX) this.#wake();
  }

  *#buildTrailing(pieces: readonly Uint8Array[]): Steps {
    yield* this.#trailing.restore(pieces);
    this.memory.onRestored({ isLast: true });
  }

  *#restoreTrailing(pieces: readonly Uint8Array[]): Steps {
    yield* this.#buildTrailing(pieces);
    this.#handover = { index: 0, round: 0 };
    this.#events.speaker.onRestored();
  }

  *#beginSnapshot(job: SnapshotJob): Steps {
    if (this.isSingle) return yield* this.#makeSnapshot(job);
    const pieces = yield* this.#renewDormant();
    if (pieces === undefined) return this.#addTrailing(this.#makeSnapshot(job));
    job.pieces.push(...pieces);
    job.isComplete = true;
    this.#snapshotBytes = sizeOfPieces(pieces);
  }

  *#makeSnapshot(job: SnapshotJob): Steps {
    let bytes = 0;
    if (job.isAbandoned) return;
    for (const piece of this.speaker.snapshot()) {
      if (job.isAbandoned) return;
      job.pieces.push(piece);
      bytes += piece.length;
      yield;
    }
    job.isComplete = true;
    this.#snapshotBytes = bytes;
  }

  /** Measures a small state: for the comparison, or to show what queries have done to it. */
  *#measureLive(): Steps<Measure | undefined> {
    if (this.#dormant === undefined && (!this.#isUnchecked || this.#walkedBytes > SMALL_BYTES_MAX)) return undefined;
    this.#isUnchecked = false;
    const walk = measureState(this.live.machine, this.live.state);
    try {
      for (let steps = 0; steps < LIVE_STEPS_MAX; steps++) {
        const step = walk.next();
        if (step.done === true) return step.value;
        yield;
      }
      return void this.#wake();
    } catch {
      // If a command has stored the value, the trailing copy stops the replica. Or they differ.
      this.#wake();
      return { digest: 0, bytes: 0, heapBytes: 0 };
    }
  }

  *#measureTrailing(): Steps<Measure> {
    const measure = yield* measureState(this.#trailing.machine, this.#trailing.state);
    this.#walkedBytes = measure.bytes;
    this.memory.onMeasured(measure, this.#queue.trailing.backlogBytes);
    this.memory.onChanged(this.live);
    yield* this.#suspects.onStorable(this.#trailing, measure.bytes);
    return measure;
  }

  #onFollowed(invocation: Invocation, results: number): void {
    this.#suspects.onCommand(invocation);
    if (invocation.index > this.#handover.index) this.#events.speaker.onCommand(invocation, results);
    if (results !== this.#behind.results[this.#followed++])
      this.#onMismatch(`the result of command ${invocation.index} (${invocation.name})`);
  }

  #onRoundEnd(end: RoundEnd): void {
    const { state } = this.#behind;
    if (state !== undefined && state !== end.state?.digest) this.#onMismatch(`the state after command ${end.index}`);
    if (end.round >= this.#handover.round) this.#events.speaker.onRoundEnd(end);
  }

  #onMismatch(place: string): void {
    if (this.#differs) return;
    this.#differs = true;
    this.isMending = this.#events.onMismatch(place, this.#wasQueried);
    if (this.isMending) this.#queue.live.add(this.#mend());
  }

  /** Replaces the live copy with a copy of the trailing one. Calls wait for that. */
  *#mend(): Steps {
    const job: SnapshotJob = { pieces: [], isComplete: false, isAbandoned: false };
    this.#addTrailing(this.#makeSnapshot(job));
    while (!job.isComplete) yield;
    yield* this.live.restore(job.pieces);
    this.#differs = this.isMending = this.#wasQueried = false;
    this.#events.onApplied(undefined);
  }

  *#blaming(steps: Steps): Steps {
    try {
      yield* steps;
    } catch (error) {
      throw yield* this.#explain(error);
    }
  }

  /** Adds to the error about a value in the state which command has stored it. */
  *#explain(error: unknown): Steps<unknown> {
    if (!isMachineError(error, 'BAD_VALUE')) return error;
    const culprit = (yield* this.#suspects.find()) ?? 'a command';
    const advice = 'Nothing is lost: repair that command or add a codec, and start all replicas again';
    return new MachineError('BAD_VALUE', `${culprit} of ${this.#newest.name} has stored a bad value: ${error.message}. ${advice}`);
  }
}
