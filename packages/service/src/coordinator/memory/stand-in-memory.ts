/** Decides whether an instance without a worker has the memory to stand in for the workers. */
import { onAbort } from '@quorate/client/internal';
import { mibOf, STRETCH, type StandInPolicy } from '@quorate/machine/internal';
import type { Context } from '../context.js';
import type { MachineSpec, OpenReplica } from '../reopening-replica.js';
import { reportedSize } from './shortage.js';

/** The share of its memory up to which a process loads a state that may outgrow it. */
const LOADING_SHARE = 0.8;
/** The share of the memory that the other states of a process may take, and still count as none. */
const NEGLIGIBLE_SHARE = 1 / 8;
/** The size of a state that ends no process, however full that is. */
const HARMLESS_BYTES = 2 * 1024 * 1024;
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

  async weigh({ knownBytes, hasReplicas }: { readonly knownBytes: number; readonly hasReplicas: boolean }): Promise<number | undefined> {
    if (this.#context.sessions.clock.now() < this.#backsOffUntilMs) {
      this.#warn('the memory of this process has just run out for it');
      return undefined;
    }
    const { footprintBytes, bytesMax, mzxid } = await reportedSize(this.#context, this.#spec.path);
    this.#wasMisled &&= mzxid === this.#trustedZxid;
    const bytes = Math.max(footprintBytes, knownBytes, this.#wasMisled ? this.#outgrownBytes : 0);
    const mayOutgrow = this.#outgrownBytes > 0 || this.#isForLarger(bytesMax);
    const measuredBytes = Math.max(HARMLESS_BYTES, LOADING_SHARE * this.#measuredBytes(bytesMax, hasReplicas));
    const freeBytes = Math.min((mayOutgrow ? LOADING_SHARE : 1) * this.#freeBytes(bytesMax), measuredBytes);
    if (bytes <= freeBytes) {
      this.#trustedZxid = mzxid;
      return bytes;
    }
    this.#warn(sizesText(bytes, freeBytes));
    return undefined;
  }

  watch(onOutgrown: () => void): void {
    const opened = this.#host.current();
    if (opened === undefined) return;
    const { memory, atEndOfTurn, sessions } = this.#context;
    let isWatching = true;
    let lookedAtMs = 0;
    const look = (): void => {
      lookedAtMs = sessions.clock.now();
      if (!isWatching || opened.ended.aborted || !opened.isStandIn()) return;
      const bytesMax = this.#spec.memory.storedRoomOf(opened.state)?.bytes ?? 0;
      const { stateBytes } = opened.replica.status;
      const isLast = opened.names.replicas.length === 1;
      const measuredBytes = stateBytes > HARMLESS_BYTES ? this.#measuredBytes(bytesMax, !isLast) : Infinity;
      const freeBytes = Math.min(this.#freeBytes(bytesMax), measuredBytes);
      if (freeBytes >= 0) return;
      // The measurement may be garbage, which must not lead to one load after the other.
      if (measuredBytes < 0) this.#backOff();
      else this.#noteOutgrown(stateBytes);
      isWatching = false;
      this.#warn(sizesText(stateBytes, stateBytes + freeBytes));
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
    const { bytes, lentBytes } = memory.use.footprints;
    if (this.#isForLarger(bytesMax)) return Math.max(STRETCH * memory.roomBytes, memory.bytesMax / 2) - bytes;
    const mayTry = this.#outgrownBytes === 0 && bytes - lentBytes < NEGLIGIBLE_SHARE * memory.bytesMax;
    return mayTry ? Infinity : memory.bytesMax - bytes;
  }

  /** Returns the memory that the application leaves. It counts if the calls can wait for others. */
  #measuredBytes(bytesMax: number, hasOthers: boolean): number {
    return hasOthers || this.#isForLarger(bytesMax) ? (this.#context.memory.measureFree(RESIDENT_COST) ?? Infinity) : Infinity;
  }

  #warn(cause: string): void {
    const { sessions, logger } = this.#context;
    const { path, subject } = this.#spec;
    if (sessions.clock.now() < this.#warnedAtMs + REPEAT_MS) return;
    this.#warnedAtMs = sessions.clock.now();
    const step = 'Nothing is lost: keep a worker running whose event loop is free, or give this process more memory';
    logger.warn({ path }, `calls of ${subject} wait for a worker, because this instance cannot hold it: ${cause}. ${step}`);
  }
}

function sizesText(bytes: number, freeBytes: number): string {
  return `it needs ${mibOf(bytes)} MiB of memory, and this process can spare less than ${Math.max(1, mibOf(freeBytes))} MiB`;
}
