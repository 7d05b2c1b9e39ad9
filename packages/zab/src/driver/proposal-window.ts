/**
 * Flow control for a leader's proposals. They wait here in runs while too many earlier ones are not
 * committed. A burst would otherwise fill the channels and the disks' queues, and a sound follower
 * would look like one that has stopped reading.
 */
import { Fifo, type Zxid } from '@quorate/protocol/internal';
import type { Input } from '../io.js';
import { RUN_TXNS_MAX } from '../log.js';

/** The cost of uncommitted proposals at which the next ones wait. */
export const WINDOW_BYTES = 8 * 1024 * 1024;

/** The cost of a payload beyond its bytes. So a window also limits the number of tiny payloads. */
export const PAYLOAD_OVERHEAD_BYTES = 256;

/**
 * The size at which a run takes no further proposal. A run must be stored whole before any of it
 * is delivered, and only then can a snapshot free its room on the disk.
 */
const RUN_BYTES_FULL = 512 * 1024;

export interface ProposedRun {
  readonly payloads: Uint8Array[];
  lastZxid: Zxid;
  bytes: number;
  /** The inputs that the core gets after this run. */
  behind: Input[] | undefined;
}

export class ProposalWindow {
  /** The number of proposals that the core has not received yet. */
  waitingCount = 0;
  /** The cost of all proposals that are not committed, whether or not they wait. */
  cost = 0;
  /** True from the moment at which a run finds the window full until no run waits. */
  isBlocked = false;
  readonly #waiting = new Fifo<ProposedRun>();
  #newestWaiting: ProposedRun | undefined;
  readonly #inFlight = new Fifo<ProposedRun>();
  #inFlightCost = 0;

  add(zxid: Zxid, payload: Uint8Array): void {
    const run = this.#newestWaiting;
    this.waitingCount++;
    this.cost += payload.length + PAYLOAD_OVERHEAD_BYTES;
    if (run === undefined || run.payloads.length === RUN_TXNS_MAX || run.bytes >= RUN_BYTES_FULL) {
      this.#newestWaiting = { payloads: [payload], lastZxid: zxid, bytes: payload.length, behind: undefined };
      this.#waiting.push(this.#newestWaiting);
      return;
    }
    run.payloads.push(payload);
    run.lastZxid = zxid;
    run.bytes += payload.length;
  }

  /** Lets an input wait behind all proposals so far. The window must be blocked. */
  addBehind(input: Input): void {
    const run = this.#newestWaiting as ProposedRun;
    run.behind ??= [];
    run.behind.push(input);
  }

  /** Returns the next run for the core; undefined if there is none, or if it must wait. */
  take(lastCommitted: Zxid): ProposedRun | undefined {
    this.#release(lastCommitted);
    if (this.waitingCount === 0) return undefined;
    if (this.#inFlightCost >= WINDOW_BYTES) {
      this.isBlocked = true;
      return undefined;
    }
    const run = this.#waiting.shift() as ProposedRun;
    this.waitingCount -= run.payloads.length;
    this.#inFlight.push(run);
    this.#inFlightCost += costOf(run);
    if (this.waitingCount === 0) {
      this.#newestWaiting = undefined;
      this.isBlocked = false;
    }
    return run;
  }

  #release(lastCommitted: Zxid): void {
    for (let run = this.#inFlight.peek(); run !== undefined && run.lastZxid <= lastCommitted; run = this.#inFlight.peek()) {
      this.#inFlight.shift();
      this.#inFlightCost -= costOf(run);
      this.cost -= costOf(run);
    }
  }
}

function costOf({ bytes, payloads }: ProposedRun): number {
  return bytes + payloads.length * PAYLOAD_OVERHEAD_BYTES;
}
