/**
 * Decides whether an instance without a worker may stand in for the workers. A load reserves its
 * memory in the account of the process before it begins, so no two queues count on the same bytes.
 */
import { onAbort } from '@quorate/client/internal';
import { mibOf, STRETCH, type StandInFacts, type StandInPolicy } from '@quorate/machine/internal';
import type { Context } from '../context.js';
import type { MachineSpec, OpenReplica } from '../reopening-replica.js';
import { BYTES_OF } from './heap-budget.js';
import { type ReportedSize, reportedSize } from './shortage.js';

/** The share of its memory up to which a process loads a state that may outgrow it. */
const LOADING_SHARE = 0.8;
/** The share of the memory that the other states of a process may take, and still count as none. */
const NEGLIGIBLE_SHARE = 1 / 8;
/** Up to this total size, stand-ins are admitted without measuring the free memory. */
const NEGLIGIBLE_BYTES = 2 * 1024 * 1024;
/** The memory of a container for a byte of state, with its garbage and its snapshot. */
const RESIDENT_COST = 2;
/** The least time between two measurements while the state does not grow. */
const MEASURE_MS = 250;
/** The pause after the memory has run out, whatever the summary says. It doubles each time. */
const BACKOFF_MS = 30_000;
const BACKOFF_MS_MAX = 600_000;
/** The least time between two warnings. */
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
  #reported: ReportedSize = { footprintBytes: 0, bytesMax: 0, mzxid: 0 };
  /** The load that is under way: the size that it has reserved, and its footprint so far. */
  #load: { readonly bytes: number; readonly hasOthers: boolean; takenBytes: number } | undefined;
  /** The summary by which the state has last seemed to fit. */
  #trustedZxid: number | undefined;
  /** The size at which the state has last outgrown this process; 0 if it never has. */
  #outgrownBytes = 0;
  /** True if it has done so although the trusted summary says otherwise. */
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

  /** Draws on the reservation of a load. Returns false if that is used up, and no more is free. */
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
    // Such an instance has opened the queue only to create or convert it.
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
      // The measurement may be garbage, which must not lead to one load after the other.
      if (measuredBytes < 0) this.#backOff();
      else this.#noteOutgrown(stateBytes);
      isWatching = false;
      this.#warnOfMemory(sizesText(stateBytes, stateBytes + freeBytes));
      if (isLast) this.#host.onLastLeaving(opened);
      onOutgrown();
    };
    const stopListening = memory.use.footprints.onChange(() => atEndOfTurn(look));
    onAbort(opened.ended, stopListening);
    // The application may grow too.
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
    // RSS includes memory that Node has freed. If nobody else can load the state, check only the
    // heap.
    const unusedBytes = this.#canWait(bytesMax, hasReplicas)
      ? LOADING_SHARE * this.#measuredBytes(hasReplicas)
      : (memory.measureFree()?.heapBytes ?? Infinity);
    const freeBytes = Math.min(estimatedBytes, this.#isNegligible(bytes, bytes) ? Infinity : unusedBytes - loads.bytes - unbuilt.bytes);
    if (bytes <= freeBytes) return bytes;
    this.#warnOfMemory(sizesText(bytes, freeBytes));
    return undefined;
  }

  /** @param uncountedBytes the part of the state that the account does not have yet. */
  #isNegligible(stateBytes: number, uncountedBytes: number): boolean {
    const { footprints, loads } = this.#context.memory.use;
    return stateBytes <= BYTES_OF.replica || footprints.standInBytes + loads.bytes + uncountedBytes <= NEGLIGIBLE_BYTES;
  }

  #backOff(): void {
    this.#backsOffUntilMs = this.#context.sessions.clock.now() + Math.min(BACKOFF_MS * 2 ** this.#failures++, BACKOFF_MS_MAX);
  }

  #noteOutgrown(bytes: number): void {
    this.#outgrownBytes = Math.max(1, bytes);
    this.#wasMisled = true;
  }

  /** Returns true if only a larger process can have set a memory limit. */
  #isForLarger(bytesMax: number): boolean {
    return bytesMax > this.#context.memory.bytesMax;
  }

  /**
   * Returns the memory that the states of this process leave. For larger workers, a stand-in takes
   * no risk. But no estimate keeps it from the data of a process of its own size: it tries once.
   */
  #freeBytes(bytesMax: number): number {
    const { memory } = this.#context;
    const { bytes, standInBytes } = memory.use.footprints;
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
