/**
 * Applies the log to the two copies of a replica's state (docs/decisions/services.md#machines).
 *
 * The *live* copy gives the results of commands, and answers queries. The *trailing* copy applies
 * each entry a second time. It can stand still while it is walked for a digest or a snapshot, so
 * calls do not wait for that. A user's query may change the live copy by mistake. If the copies
 * then differ, the live one is rebuilt from the trailing one, which is called *mending*.
 *
 * The *speaker* is the copy whose digests and snapshots represent this replica to the others. At
 * first that is the live copy, and the trailing copy is *dormant*: only a small snapshot and the
 * entries since are kept. The first query, a slow command or a large state wakes it. A trusted
 * machine (a queue or a limiter) has harmless queries, and never wakes its trailing copy.
 *
 * Invariants, checked after each step in packages/machine/test/invariants/state-copies.test.ts:
 *
 * 1. Once a query has seen the live copy of a user's machine, the trailing copy is the speaker for
 *    good. So no query affects a digest or a snapshot.
 * 2. `events.speaker` hears of each command and each round of comparison exactly once and in log
 *    order, also across the change of the speaker. A restore begins this sequence anew.
 * 3. The trailing copy applies an entry only after the live copy has.
 * 4. A snapshot holds exactly the entries that were delivered before `snapshot` was called. This is
 *    why jobs for the trailing copy first pass through the live lane of the work queue.
 *
 * No constant here affects the replicated state, so replicas may differ in them.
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

/**
 * The number of steps after which a walk of the live copy is abandoned, and left to the trailing
 * copy. A step covers about 8 KiB, so this matches `SMALL_BYTES_MAX`. With more steps, calls wait
 * longer behind a digest. With fewer, small states pay for running each command twice.
 */
const LIVE_STEPS_MAX = 32;

/**
 * The overrun of a time slice at which a command counts as slow, and wakes the trailing copy. The
 * value is a judgement, and `MachineReplica` states it. With a smaller one, a pause for
 * garbage collection wakes the copy for good. With a larger one, slower commands are repeated at
 * some later time, and delay unrelated calls.
 */
const SLOW_MS = 100;

/**
 * The backlog of the trailing copy up to which its entries are kept in decoded form. The value is a
 * judgement. Decoded entries are far larger than their bytes, so a larger value costs heap that no
 * budget counts. With a smaller one, more entries are decoded twice.
 */
const DECODED_BYTES_MAX = 512 * 1024;

/**
 * The backlog of the trailing copy above which the reader of the log gets backpressure. The value
 * is a judgement. With a smaller one, calls stall during a long snapshot. With a larger one, more
 * entries wait in memory.
 */
const LAG_BYTES_MAX = 64 * 1024 * 1024;

/**
 * The least growth of the log between two snapshots. The value is a judgement. With a smaller one,
 * frequent snapshots cost throughput. With a larger one, the log takes more space, and a restart
 * replays more of it. `startMachine` gives the same figure to its store.
 */
export const LOG_BYTES = 16 * 1024 * 1024;

/** The empty piece that the reader of a snapshot gets while the next piece is not encoded yet. */
const NOT_READY = new Uint8Array(0);

export interface CopyEvents extends Required<Pick<StateHost, 'onGap' | 'onUpgraded' | 'onTimerFailed' | 'onSilent'>> {
  /** Called when the live copy has applied an entry, or was restored (`timeMs` is undefined). */
  onApplied(timeMs: number | undefined, header?: Header): void;
  /** The events of the copy that speaks for the replica. */
  readonly speaker: Required<Pick<StateHost, 'onCommand' | 'onRoundEnd' | 'onVote'>> & {
    onApplied(): void;
    onRestored(): void;
  };
  /** Reports that the copies differ. Returns true if the live one is to be replaced. */
  onMismatch(place: string, wasQueried: boolean): boolean;
}

/** The buffer between the job that encodes a snapshot and the iterator that reads it. */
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
  /**
   * The point at which the speaker changed. The live copy has reported the commands up to `index`
   * and the rounds before `round`, so the trailing copy replays those without reporting them.
   */
  #handover = { index: 0, round: 0 };
  /** The entry that the live copy is applying. */
  #ahead: Applied = { entry: NOT_READY, timeMs: 0, results: [], state: undefined };
  /** The entry that the trailing copy is applying, with the live copy's digests to compare. */
  #behind = this.#ahead;
  /** The number of commands of its entry that the trailing copy has run. */
  #followed = 0;
  /** True if a query has seen the live copy since the start, or since that copy was mended. */
  #wasQueried = false;
  /** True if a query has seen the live copy since its digest was last taken. */
  #isUnchecked = false;
  /** The size of the state when the trailing copy was last walked. */
  #walkedBytes = 0;
  /** True if a mismatch of the copies has been reported, and is not mended. */
  #differs = false;
  /** True from a mismatch until the live copy is replaced. */
  isMending = false;
  /** The state in the newest version's form, while an older version is in force. */
  #preview: { readonly revision: number; readonly state: unknown } | undefined;
  /** The number of snapshots that the live copy has got, and has not yet restored. */
  #restores = 0;
  #snapshotBytes = 0;
  /**
   * The size of the entries since the last snapshot, with their overhead. A new version sets it to
   * infinity, which asks for a snapshot at once.
   */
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
        // The second run of a slow command should delay its own caller, and not a later one.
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

  /** The size of the unapplied entries that counts for backpressure on the reader of the log. */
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

  /**
   * True if the log should be compacted. The log must also reach twice the size of the last
   * snapshot, so the cost of snapshots stays proportional to the writes. The factor is a judgement,
   * with the same trade-off as `LOG_BYTES`.
   */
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
    this.#restores++;
    this.#queue.live.add(this.#restore(pieces));
  }

  /** True while the live copy is still to be replaced by a snapshot. */
  get isRestoring(): boolean {
    return this.#restores > 0;
  }

  /** Runs a job on the trailing copy, once that has all entries so far. */
  afterTrailing(steps: Steps): void {
    this.#queue.live.addTask(() => this.#addTrailing(steps));
  }

  /** Calls a task once both copies have all entries so far. */
  afterBacklog(task: () => void): void {
    this.#queue.live.addTask(() => this.#queue.trailing.addTask(task));
  }

  /**
   * Returns the pieces of a snapshot of all entries delivered so far. Reading drives the work
   * queue, and gives empty pieces while the encoding lags behind.
   *
   * @param checkRunning throws if the replica has stopped.
   */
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

  /** Applies an entry to the live copy, and passes it on to the trailing or dormant copy. */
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

  /**
   * Replaces the dormant copy by a new snapshot of the live copy, and returns that snapshot. If the
   * state is too large, cannot be encoded or was queried, the trailing copy takes over instead.
   */
  *#renewDormant(): Steps<readonly Uint8Array[] | undefined> {
    const pieces = this.#dormant && (yield* collect(this.live.snapshot(), SMALL_BYTES_MAX));
    // A query may have come between two steps.
    if (pieces === undefined || this.#dormant === undefined) return void this.#wake();
    this.#dormant = new DormantCopy(pieces);
    return pieces;
  }

  /** Applies an entry to the trailing copy. */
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
    this.#restores--;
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

  /**
   * Takes the digest of the live copy, if the state is small. While the live copy is the speaker,
   * the digest is compared with other replicas. Later it shows whether a query has changed the
   * copy.
   */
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
      // The state holds a value that cannot be encoded. If a command has stored it, the trailing
      // copy meets it too, and stops the replica. If a query has, this digest causes a mismatch.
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

  /** Returns a BAD_VALUE error that names the command at fault. Other errors pass unchanged. */
  *#explain(error: unknown): Steps<unknown> {
    if (!isMachineError(error, 'BAD_VALUE')) return error;
    const culprit = (yield* this.#suspects.find()) ?? 'a command';
    const advice = 'Nothing is lost: repair that command or add a codec, and start all replicas again';
    return new MachineError('BAD_VALUE', `${culprit} of ${this.#newest.name} has stored a bad value: ${error.message}. ${advice}`);
  }
}
