/** Decides whether an instance without a worker has the memory to stand in for the workers. */
import { onAbort } from '@quorate/client/internal';
import { mibOf, STRETCH, type StandInPolicy } from '@quorate/machine/internal';
import type { Context } from '../context.js';
import type { MachineSpec, OpenReplica } from '../reopening-replica.js';
import type { RoomState } from './room.js';
import { reportedSize } from './shortage.js';

/** The share of its memory up to which a process loads a state that may outgrow it. */
const LOADING_SHARE = 0.8;
/** The share of the memory that the other states of a process may take, and still count as none. */
const NEGLIGIBLE_SHARE = 1 / 8;
/** The time for which a failure to load counts more than any summary. It doubles with each. */
const DISTRUST_MS = 30_000;
const DISTRUST_MS_MAX = 600_000;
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
  #distrustsUntilMs = -Infinity;
  #warnedAtMs = -Infinity;

  constructor(context: Context, spec: MachineSpec<State, C>, host: StandInHost<State, C>) {
    this.#context = context;
    this.#spec = spec;
    this.#host = host;
  }

  async weigh(knownBytes: number): Promise<number | undefined> {
    const { footprintBytes, bytesMax, mzxid } = await reportedSize(this.#context, this.#spec.path);
    this.#wasMisled &&= mzxid === this.#trustedZxid;
    // A state that is small now may have been large within the log that a new replica reads.
    const distrusts = this.#wasMisled || this.#context.sessions.clock.now() < this.#distrustsUntilMs;
    const bytes = Math.max(footprintBytes, knownBytes, distrusts ? this.#outgrownBytes : 0);
    const mayOutgrow = this.#outgrownBytes > 0 || this.#isForLarger(bytesMax);
    const freeBytes = (mayOutgrow ? LOADING_SHARE : 1) * this.#freeBytes(bytesMax);
    if (bytes <= freeBytes) {
      this.#trustedZxid = mzxid;
      return bytes;
    }
    this.#warn(bytes, freeBytes);
    return undefined;
  }

  watch(onOutgrown: () => void): void {
    const opened = this.#host.current();
    if (opened === undefined) return;
    const { memory, atEndOfTurn } = this.#context;
    let isWatching = true;
    const look = (): void => {
      if (!isWatching || opened.ended.aborted || !opened.isStandIn()) return;
      const freeBytes = this.#freeBytes((opened.state as Partial<RoomState>).room?.bytes ?? 0);
      if (freeBytes >= 0) return;
      const { stateBytes } = opened.replica.status;
      isWatching = false;
      this.#noteOutgrown(stateBytes);
      this.#warn(stateBytes, stateBytes + freeBytes);
      if (opened.names.replicas.length === 1) this.#host.onLastLeaving(opened);
      onOutgrown();
    };
    const stopListening = memory.use.footprints.onChange(() => atEndOfTurn(look));
    onAbort(opened.ended, stopListening);
    look();
  }

  onTooLarge(): void {
    const { memory, sessions } = this.#context;
    this.#distrustsUntilMs = sessions.clock.now() + Math.min(DISTRUST_MS * 2 ** this.#failures++, DISTRUST_MS_MAX);
    this.#noteOutgrown(memory.bytesMax - memory.use.footprints.bytes);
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
    if (this.#isForLarger(bytesMax)) return STRETCH * memory.roomBytes - bytes;
    const mayTry = this.#outgrownBytes === 0 && bytes - lentBytes < NEGLIGIBLE_SHARE * memory.bytesMax;
    return mayTry ? Infinity : memory.bytesMax - bytes;
  }

  #warn(bytes: number, freeBytes: number): void {
    const { sessions, logger } = this.#context;
    const { path, subject } = this.#spec;
    if (sessions.clock.now() < this.#warnedAtMs + REPEAT_MS) return;
    this.#warnedAtMs = sessions.clock.now();
    const sizes = `it needs ${mibOf(bytes)} MiB of memory, and this process can spare less than ${Math.max(1, mibOf(freeBytes))} MiB`;
    const step = 'Nothing is lost: keep a worker running whose event loop is free, or give this process more memory';
    logger.warn({ path, bytes }, `calls of ${subject} wait for a worker, because this instance cannot hold it: ${sizes}. ${step}`);
  }
}
