import type { Sid } from '@quorate/zab';
import type { Witness } from './witness.js';

/** The workload of a simulation. */
export interface Load {
  /** The time that the load may need to find a server that serves; 0 if absent. */
  readonly searchMsMax?: number;
  /** Starts the workload at the beginning of the run. */
  start(): void;
  /** Stops issuing operations. Pending ones continue. */
  settle(): void;
  /**
   * Retries one write after the faults have ended for the `healthy` servers, and calls `done` when
   * it is acknowledged.
   */
  probe(done: () => void, healthy: readonly Sid[]): void;
  /** Starts a witness at this server. */
  witnessAt(sid: Sid): Witness;
  /** Runs the checks that are possible only at the end of the run. */
  finish(): void;
}
