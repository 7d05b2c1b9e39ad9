/**
 * The record of a run as plain data that survives JSON. `story` turns it into text and `picture`
 * into a web page. A simulated run gets one from `RunRecorder`; other code can write one directly.
 */
import type { Violation } from '../check/verdict.js';

export interface RunRecord {
  /** The name of the run, such as "seed 42". */
  readonly title: string;
  readonly lanes: readonly Lane[];
  /** All events, oldest first. Other parts of the record refer to an event by its index. */
  readonly events: readonly RunEvent[];
  readonly faults?: readonly FaultSpan[] | undefined;
  /** The committed txns, in commit order. */
  readonly txns?: readonly RecordedTxn[] | undefined;
  readonly violation?: RecordedViolation | undefined;
  /** Source code that repeats the run, for "Copy as test". */
  readonly test?: string | undefined;
}

/** A participant of the run. */
export interface Lane {
  /** A unique name, such as "S1" or "alice". */
  readonly name: string;
  readonly kind: 'server' | 'observer' | 'program';
}

/** The subject of an event, by which readers filter. The last three are between servers. */
export type Topic = 'note' | 'fault' | 'client' | 'role' | 'disk' | 'commit' | 'message' | 'vote' | 'heartbeat';

export interface RunEvent {
  readonly atMs: number;
  /** The name of the lane; absent if the event concerns the whole run. */
  readonly lane?: string | undefined;
  readonly topic: Topic;
  readonly text: string;
  /** The addressee's lane, if the event is the sending of a message. */
  readonly to?: string | undefined;
  /** The sender's lane, if the event is the arrival of a message. */
  readonly from?: string | undefined;
  /** The index of the event that sent this message, if it is known. */
  readonly sent?: number | undefined;
  /** The range of txns that the event concerns. */
  readonly zxids?: readonly [first: number, last: number] | undefined;
  /** The parts of the server's state that the event changes. */
  readonly state?: Partial<ServerState> | undefined;
}

export interface ServerState {
  readonly role: 'leader' | 'follower' | 'observer' | 'electing' | 'syncing' | 'down';
  /** The zxid of the last txn that would survive a power loss. */
  readonly onDisk: number;
  /** The zxid of the last txn that the server has applied to its tree. */
  readonly applied: number;
}

/** A period during which a fault affects a lane. */
export interface FaultSpan {
  readonly lane: string;
  /** A few words, such as "paused". */
  readonly text: string;
  readonly fromMs: number;
  /** The end of the fault; absent if it lasts until the end of the run. */
  readonly toMs?: number | undefined;
}

export interface RecordedTxn {
  readonly zxid: number;
  /** A summary, such as "create /lock"; empty if the payload is not a ZooKeeper txn. */
  readonly text: string;
  readonly changes: readonly ZnodeChange[];
  /** The index of the event in which a client sent the request, if there is one. */
  readonly request?: number | undefined;
}

export interface ZnodeChange {
  readonly path: string;
  /** A preview of the new data; absent if the znode is deleted. */
  readonly data?: string;
  readonly ephemeral?: boolean;
}

export interface RecordedViolation extends Violation {
  /** The index of the last event before the violation was found; the run's last if absent. */
  readonly after?: number | undefined;
  /** The indexes of the events to show at first; derived from the message if absent. */
  readonly focus?: readonly number[] | undefined;
}

/** A record, or the result of a run that has one. */
export type Recorded = RunRecord | { readonly record?: RunRecord | undefined };

/** Returns the record of a run. @throws TypeError if the run was not recorded. */
export function recordOf(run: Recorded): RunRecord {
  const record = 'lanes' in run ? run : run.record;
  if (record === undefined) throw new TypeError('this run has no record: repeat it with the option `record: true`');
  return record;
}
