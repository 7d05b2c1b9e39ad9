/** The submits and reads of a replica: their limits, their timeouts, and their repetition. */

import { Backlog, type Clock, type Timer } from '@quorate/ports/internal';
import type { Steps } from '@quorate/protocol/internal';
import type { Machine } from '../definition.js';
import { MachineError } from '../machine-error.js';
import type { Limits } from '../machine-options.js';
import { mibOf } from '../memory-budget.js';
import type { Ledger } from '../state/ledger.js';
import { sizeOfIds } from '../state/used-ids.js';
import { Barriers } from './barriers.js';
import { countCall, type PendingCall, resolveCall, sharedError } from './call.js';
import { checkCallBytes, checkCalls } from './call-limits.js';
import { type Command, encodeCommand } from './command-encoding.js';
import type { Outbox, Submission } from './outbox.js';
import type { Sender } from './sender.js';
import type { StateCopies } from './state-copies.js';
import type { WorkQueue } from './work-queue.js';

/** The interval at which waiting calls are looked after. */
const TICK_MS = 250;
/** The number of ticks without an answer before the first repetition, and between later ones. */
const RETRY_TICKS_MIN = 4;
const RETRY_TICKS_MAX = 16;
/** The number of reads that one step lets go on. Their queries run after the turn's last step. */
const READS_PER_STEP = 256;

interface PendingCallsParts {
  readonly machine: Machine;
  readonly clock: Clock;
  readonly limits: Limits;
  readonly queue: WorkQueue;
  readonly copies: StateCopies;
  readonly outbox: Outbox;
  readonly sender: Sender;
  checkRunning(): void;
  timeoutError(): MachineError;
}

export class PendingCalls {
  readonly barriers = new Barriers();
  readonly #parts: PendingCallsParts;
  readonly #backlog: Backlog;
  readonly #appendRetries = new RetrySchedule();
  readonly #syncRetries = new RetrySchedule();
  /** The tag of the last answered `sync`. */
  #synced = 0;
  #timer: Timer | undefined;

  constructor(parts: PendingCallsParts) {
    this.#parts = parts;
    this.#backlog = new Backlog(parts.clock);
  }

  /** @throws MachineError if the replica takes no further call. */
  checkRoom(): void {
    this.#parts.checkRunning();
    checkCalls(this.#parts.limits, this.#count, this.#backlog);
  }

  /**
   * Copies a command into a record for `submit`.
   *
   * @throws MachineError if the command is refused.
   */
  encode(command: Command, shrinks: boolean): Uint8Array {
    const { machine, limits, queue, outbox } = this.#parts;
    this.checkRoom();
    const record = encodeCommand(machine, command, limits.commandBytesMax);
    const refusal = shrinks ? undefined : this.stateRefusal;
    if (refusal !== undefined) {
      // There may be ids to forget by now.
      queue.schedule();
      throw new MachineError('STATE_TOO_LARGE', refusal);
    }
    checkCallBytes(limits, outbox.bytes, record);
    return record;
  }

  /** The reason why the state must not grow; undefined if it may. */
  get stateRefusal(): string | undefined {
    const { limits, copies } = this.#parts;
    const shrink = 'or submit commands that remove data with { shrinks: true }';
    if (copies.stateBytes > limits.stateBytesMax) {
      const size = `${copies.stateBytes} bytes, about ${sizeOfIds((copies.live.ledger as Ledger).ids)} of them for used ids`;
      return `the state has ${size}, and stateBytesMax is ${limits.stateBytesMax}: raise the limit, lower idLifetimeMs, ${shrink}`;
    }
    if (copies.memory.spareBytes >= 0) return undefined;
    const fact = `the two copies of the state take about ${mibOf(copies.memory.bytes)} MiB, which is all that this process has for them`;
    return `${fact}: give it more memory, set stateBytesMax, ${shrink}`;
  }

  submit(submission: Submission): void {
    countCall(submission, this.#backlog, submission.record.length);
    this.#parts.outbox.add(submission);
    this.#parts.queue.schedule();
  }

  /** Resolves a call once this replica has applied every command that had completed before. */
  sync(call: PendingCall): void {
    countCall(call, this.#backlog, 0);
    this.barriers.add(call);
    this.#parts.queue.schedule();
  }

  onSynced(tag: number): void {
    this.#synced = tag;
    this.#parts.queue.live.add(this.#serveReads(tag));
  }

  *#serveReads(tag: number): Steps {
    for (;;) {
      const calls = this.barriers.release(tag, READS_PER_STEP);
      for (const call of calls) resolveCall(call, undefined);
      if (calls.length < READS_PER_STEP) return;
      yield;
    }
  }

  /** Lets the next turn repeat all that an earlier connection may have lost. */
  repeat(): void {
    this.#appendRetries.reset();
    this.#syncRetries.reset();
    this.#parts.sender.repeat();
    this.barriers.repeat();
  }

  /** Sets the timer of the next tick, if anything waits. */
  endTurn(isConnected: boolean): void {
    if (this.#timer === undefined && (this.#count > 0 || (isConnected && this.#parts.sender.isWaiting)))
      this.#timer = this.#parts.clock.setTimer(TICK_MS, this.#onTick);
  }

  stop(error: MachineError): void {
    this.#timer?.cancel();
    this.#failOverdue(Number.POSITIVE_INFINITY, () => error);
  }

  get #count(): number {
    return this.#parts.outbox.count + this.barriers.count;
  }

  readonly #onTick = (): void => {
    const { clock, queue, outbox, sender, timeoutError } = this.#parts;
    const { own } = sender;
    this.#timer = undefined;
    // An entry may take long, and its first callers need not wait for its last command.
    if (own !== undefined) outbox.settle(own);
    this.#failOverdue(clock.now(), sharedError(timeoutError));
    // The answers may be among the entries that wait to be applied.
    if (queue.live.isIdle) {
      const isWaiting = outbox.sent.length > 0 || (queue.trailing.isIdle && sender.isWaiting);
      if (this.#appendRetries.isDue(isWaiting, outbox.answered)) sender.repeat();
      if (this.#syncRetries.isDue(this.barriers.count > 0, this.#synced)) this.barriers.repeat();
    }
    queue.schedule();
  };

  #failOverdue(nowMs: number, error: () => MachineError): void {
    this.#parts.outbox.failOverdue(nowMs, error);
    this.barriers.failOverdue(nowMs, error);
  }
}

/** Decides when to repeat what the log has not answered. The wait doubles with each repetition. */
class RetrySchedule {
  #progress = 0;
  #ticks = 0;
  #ticksMax = RETRY_TICKS_MIN;

  /**
   * Counts a tick, and returns true if it is time to repeat.
   *
   * @param progress a number that changes with each answer.
   */
  isDue(isWaiting: boolean, progress: number): boolean {
    if (!isWaiting || progress !== this.#progress) this.reset();
    this.#progress = progress;
    if (++this.#ticks <= this.#ticksMax) return false;
    this.#ticks = 0;
    this.#ticksMax = Math.min(2 * this.#ticksMax, RETRY_TICKS_MAX);
    return true;
  }

  reset(): void {
    this.#ticks = 0;
    this.#ticksMax = RETRY_TICKS_MIN;
  }
}
