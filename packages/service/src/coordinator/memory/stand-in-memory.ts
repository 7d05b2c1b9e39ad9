/**
 * Admission control for the *stand-in* of one queue. An instance without a worker holds no replica,
 * and its calls are answered by the workers. If those are away or busy, it may stand in: it loads
 * the queue, and answers itself. This class decides whether the process has the memory for that.
 *
 * A wrong yes can kill a process that only wanted to add a task. A wrong no makes calls wait, and
 * for ever if nobody else can load the queue. So the rules are strict if the calls *can wait*:
 * another replica exists, or a larger process has built the queue. Otherwise they are lenient. They
 * use both the *estimates* in the memory account, which omit the application's data, and
 * *measurements* of the process, which include garbage.
 *
 * `ZnodeCaller` first calls `weigh`, which reads the queue's size from its *summary*, a znode that
 * may be stale. `reserve` and `release` enclose the load, during which the replica asks `mayTake`.
 * After a successful load, `watch` decides when the stand-in must step down.
 *
 * Invariants, checked after each step in packages/service/test/invariants/stand-in.test.ts:
 *
 * 1. From `reserve` to `release`, the account's `loads` holds the part of the reservation that the
 *    state has not taken yet. At other times it holds nothing for this queue.
 * 2. Unless its size is negligible, a load begins only if it fits into the measured free heap
 *    beside all other reservations. `reserve` decides and reserves without an `await`, because a
 *    busy worker makes all its queues load at once.
 * 3. No load is admitted with `standIn: false`, or during a backoff.
 * 4. If the calls cannot wait, `mayTake` never stops the load.
 * 5. Two warnings are at least `REPEAT_MS` apart.
 *
 * The values of all constants are judgements. They are local to a process, and may be tuned.
 */
import { onAbort } from '@quorate/client/internal';
import { mibOf, STRETCH, type StandInFacts, type StandInPolicy } from '@quorate/machine/internal';
import type { Context } from '../context.js';
import type { MachineSpec, OpenReplica } from '../reopening-replica.js';
import { BYTES_OF } from './heap-budget.js';
import { type ReportedSize, reportedSize } from './shortage.js';

/**
 * The share of the free memory that a state may need at its load, if it may outgrow the process or
 * if the calls can wait.
 *
 * The stand-in steps down only at 100%, so the rest is hysteresis. Nearer to 1, a growing queue is
 * loaded and dropped again at once. With a smaller share, calls wait although the queue would fit.
 */
const LOADING_SHARE = 0.8;

/**
 * The share of the budget below which the permanent replicas of this process are ignored, so that
 * it may try a load against the estimates. With a smaller share, one small limiter could keep a
 * lone process from its queue. With a larger one, the attempt endangers those replicas.
 */
const NEGLIGIBLE_SHARE = 1 / 8;

/**
 * The total size up to which stand-ins are admitted without a measurement. With a smaller value,
 * garbage in the heap makes calls of nearly empty queues wait. With a larger one, unmeasured loads
 * can kill a process that is really full.
 */
const NEGLIGIBLE_BYTES = 2 * 1024 * 1024;

/**
 * The resident bytes for each byte of a state, with its garbage and its encoded snapshot. The
 * memory budget has the same factor for opening a state without a server. A smaller value risks an
 * OOM kill, and a larger one declines queues that fit.
 */
const RESIDENT_COST = 2;

/**
 * The least time between two measurements while the footprints do not change. A shorter time makes
 * more commands pay for a measurement. A longer one notices later that the application has grown.
 */
const MEASURE_MS = 250;

/**
 * The first backoff after the memory has run out. It holds whatever the summary says, and doubles
 * with each failure of this queue; a success does not reset it. With a shorter backoff, futile
 * loads keep the process near its limit. With a longer one, calls wait long after memory is free.
 */
const BACKOFF_MS = 30_000;

/** The cap on the backoff, with the same trade-off for a process that has failed many times. */
const BACKOFF_MS_MAX = 600_000;

/**
 * The least time between two warnings; the option `standIn` promises one a minute. A refused
 * instance tries again every few seconds, so a shorter time floods the log. A longer one leaves
 * waiting calls unexplained.
 */
const REPEAT_MS = 60_000;

interface StandInHost<State, C> {
  /** Returns the replica of this instance, if it has one. */
  current(): OpenReplica<State, C> | undefined;
  /** Reports that the last replica is about to step down. */
  onLastLeaving(opened: OpenReplica<State, C>): void;
}

export class StandInMemory<State, C> implements StandInPolicy {
  readonly #context: Context;
  readonly #spec: MachineSpec<State, C>;
  readonly #host: StandInHost<State, C>;
  /** The summary that `weigh` has read last. Its `bytesMax` is the queue's stored memory limit. */
  #reported: ReportedSize = { footprintBytes: 0, bytesMax: 0, mzxid: 0 };
  /** The load that is under way: the size that it has reserved, and its footprint so far. */
  #load: { readonly bytes: number; readonly hasOthers: boolean; takenBytes: number } | undefined;
  /** The mzxid of the summary by which the last load was admitted. */
  #trustedZxid: number | undefined;
  /** The size at which the state has last outgrown this process; 0 if it never has. */
  #outgrownBytes = 0;
  /**
   * True if the state has outgrown this process although that summary said it would fit. Until the
   * summary is written again, the state is taken to need at least `#outgrownBytes`.
   */
  #wasMisled = false;
  #failures = 0;
  #backsOffUntilMs = -Infinity;
  #warnedAtMs = -Infinity;

  constructor(context: Context, spec: MachineSpec<State, C>, host: StandInHost<State, C>) {
    this.#context = context;
    this.#spec = spec;
    this.#host = host;
  }

  async weigh(facts: StandInFacts): Promise<number | undefined> {
    if (this.#declines(facts)) return undefined;
    this.#reported = await reportedSize(this.#context, this.#spec.path);
    this.#wasMisled &&= this.#reported.mzxid === this.#trustedZxid;
    return this.#sizeIfFitting(facts);
  }

  reserve(facts: StandInFacts): boolean {
    const bytes = this.#declines(facts) ? undefined : this.#sizeIfFitting(facts);
    if (bytes === undefined) return false;
    this.#trustedZxid = this.#reported.mzxid;
    this.#load = { bytes, hasOthers: facts.hasReplicas, takenBytes: 0 };
    this.#context.memory.use.loads.set(this, bytes);
    return true;
  }

  release(): void {
    this.#load = undefined;
    this.#context.memory.use.loads.set(this, undefined);
  }

  /**
   * Charges the growing state to the reservation of its load. Returns false if the load must stop:
   * it has exceeded its reservation, no more memory is free, and the calls can wait.
   *
   * @param bytes the new footprint of the state.
   * @param unbuiltBytes the heap that restores have yet to allocate.
   */
  mayTake(bytes: number, unbuiltBytes: number): boolean {
    const load = this.#load;
    if (load === undefined) return true;
    const moreBytes = bytes - load.takenBytes;
    load.takenBytes = bytes;
    this.#context.memory.use.loads.set(this, Math.max(0, load.bytes - bytes));
    if (bytes <= load.bytes || !this.#canWait(this.#reported.bytesMax, load.hasOthers)) return true;
    return this.#isNegligible(bytes, moreBytes) || unbuiltBytes <= this.#measuredBytes(load.hasOthers);
  }

  watch(onOutgrown: () => void): void {
    // With `standIn: false`, the instance has opened the queue only to create or convert it.
    if (!this.#context.standsIn) return onOutgrown();
    const opened = this.#host.current();
    if (opened === undefined) return;
    const { memory, atEndOfTurn, sessions } = this.#context;
    let isWatching = true;
    let lookedAtMs = 0;
    const look = (): void => {
      lookedAtMs = sessions.clock.now();
      if (!isWatching || opened.ended.aborted || !opened.isStandIn()) return;
      const bytesMax = this.#spec.memory.storedRoomOf(opened.state)?.bytes ?? 0;
      const { stateBytes } = opened;
      const isLast = opened.names.replicas.length === 1;
      const measuredBytes =
        this.#canWait(bytesMax, !isLast) && !this.#isNegligible(stateBytes, 0) ? this.#measuredBytes(!isLast) : Infinity;
      const freeBytes = Math.min(this.#freeBytes(bytesMax), measuredBytes);
      if (freeBytes >= 0) return;
      // A measurement may consist of garbage, so it says nothing about the size of the queue. It
      // only delays the next load.
      if (measuredBytes < 0) this.#backOff();
      else this.#noteOutgrown(stateBytes);
      isWatching = false;
      this.#warnOfMemory(sizesText(stateBytes, stateBytes + freeBytes));
      if (isLast) this.#host.onLastLeaving(opened);
      onOutgrown();
    };
    const stopListening = memory.use.footprints.onChange(() => atEndOfTurn(look));
    onAbort(opened.ended, stopListening);
    // The application's data may grow while no footprint does, so commands trigger a check too.
    opened.onChange(() => {
      if (sessions.clock.now() >= lookedAtMs + MEASURE_MS) atEndOfTurn(look);
    });
    look();
  }

  onTooLarge(): void {
    const { bytesMax, use } = this.#context.memory;
    this.#noteOutgrown(bytesMax - use.footprints.bytes);
    // A state that is small now may have been large within the log that a new replica reads.
    this.#backOff();
  }

  /** Returns true, and logs the reason, if this instance would not even load an empty queue. */
  #declines({ isWaiting }: StandInFacts): boolean {
    const { standsIn, sessions } = this.#context;
    if (!standsIn) {
      if (isWaiting) this.#warn('has the option standIn: false', 'remove that option');
      return true;
    }
    const backsOff = sessions.clock.now() < this.#backsOffUntilMs;
    if (backsOff) this.#warnOfMemory('the memory of this process has just run out for it');
    return backsOff;
  }

  /** Returns the size of the state, if that fits beside all that others hold or have reserved. */
  #sizeIfFitting({ knownBytes, hasReplicas }: StandInFacts): number | undefined {
    const { memory } = this.#context;
    const { loads, unbuilt } = memory.use;
    const { footprintBytes, bytesMax } = this.#reported;
    const bytes = Math.max(footprintBytes, knownBytes, this.#wasMisled ? this.#outgrownBytes : 0);
    const mayOutgrow = this.#outgrownBytes > 0 || this.#isForLarger(bytesMax);
    const estimatedBytes = (mayOutgrow ? LOADING_SHARE : 1) * (this.#freeBytes(bytesMax) - loads.bytes);
    // The resident size includes memory that Node has freed but keeps. So if nobody else can load
    // the state, only the heap is checked.
    const unusedBytes = this.#canWait(bytesMax, hasReplicas)
      ? LOADING_SHARE * this.#measuredBytes(hasReplicas)
      : (memory.measureFree()?.heapBytes ?? Infinity);
    const freeBytes = Math.min(estimatedBytes, this.#isNegligible(bytes, bytes) ? Infinity : unusedBytes - loads.bytes - unbuilt.bytes);
    if (bytes <= freeBytes) return bytes;
    this.#warnOfMemory(sizesText(bytes, freeBytes));
    return undefined;
  }

  /**
   * Returns true if this state, or all stand-ins together, are too small to be worth a measurement.
   *
   * @param uncountedBytes the part of the state that the account does not have yet.
   */
  #isNegligible(stateBytes: number, uncountedBytes: number): boolean {
    const { footprints, loads } = this.#context.memory.use;
    return stateBytes <= BYTES_OF.replica || footprints.standInBytes + loads.bytes + uncountedBytes <= NEGLIGIBLE_BYTES;
  }

  #backOff(): void {
    this.#backsOffUntilMs = this.#context.sessions.clock.now() + Math.min(BACKOFF_MS * 2 ** this.#failures++, BACKOFF_MS_MAX);
  }

  #noteOutgrown(bytes: number): void {
    // The size is at least 1, because 0 means that the state has never outgrown the process.
    this.#outgrownBytes = Math.max(1, bytes);
    this.#wasMisled = true;
  }

  /** Returns true if the queue's memory limit is so high that a larger process must have set it. */
  #isForLarger(bytesMax: number): boolean {
    return bytesMax > this.#context.memory.bytesMax;
  }

  /**
   * Returns the memory that is free by the estimates. For a queue from a process of this size or
   * less, it is unlimited until a load has failed, so that no estimate locks stored data away.
   * That holds only while the permanent replicas stay below `NEGLIGIBLE_SHARE`.
   *
   * @param bytesMax the queue's stored memory limit.
   */
  #freeBytes(bytesMax: number): number {
    const { memory } = this.#context;
    const { bytes, standInBytes } = memory.use.footprints;
    // For larger workers, a stand-in holds only what its own queues could grow to, or half of its
    // budget if that is more. A larger share leaves the application less, and a smaller one makes
    // calls wait sooner.
    if (this.#isForLarger(bytesMax)) return Math.max(STRETCH * memory.roomBytes, memory.bytesMax / 2) - bytes;
    const mayTry = this.#outgrownBytes === 0 && bytes - standInBytes < NEGLIGIBLE_SHARE * memory.bytesMax;
    return mayTry ? Infinity : memory.bytesMax - bytes;
  }

  /** Returns true if the calls can wait for another holder, or for a larger process. */
  #canWait(bytesMax: number, hasOthers: boolean): boolean {
    return hasOthers || this.#isForLarger(bytesMax);
  }

  /** Returns the size of the largest state that fits in the measured free memory. */
  #measuredBytes(hasOthers: boolean): number {
    const free = this.#context.memory.measureFree({ withinStated: hasOthers });
    return free === undefined ? Infinity : Math.min(free.heapBytes, free.residentBytes / RESIDENT_COST);
  }

  #warnOfMemory(cause: string): void {
    this.#warn(`cannot hold it: ${cause}`, 'give this process more memory');
  }

  #warn(cause: string, cure: string): void {
    const { sessions, logger } = this.#context;
    const { path, subject } = this.#spec;
    if (sessions.clock.now() < this.#warnedAtMs + REPEAT_MS) return;
    this.#warnedAtMs = sessions.clock.now();
    const step = `Nothing is lost: keep a worker running whose event loop is free, or ${cure}`;
    logger.warn({ path }, `calls of ${subject} wait for a worker, because this instance ${cause}. ${step}`);
  }
}

function sizesText(bytes: number, freeBytes: number): string {
  return `it needs ${mibOf(bytes)} MiB of memory, and this process can spare less than ${Math.max(1, mibOf(freeBytes))} MiB`;
}
