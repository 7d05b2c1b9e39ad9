/** Faults as plain data, which can be generated, shrunk, printed as code and stored as JSON. */
import type { Sid } from '@quorate/zab';

/** A list of faults, in any order. Faults with the same time begin in the order of the list. */
export type FaultSchedule = readonly Fault[];

/** Something that goes wrong `atMs` virtual milliseconds after the start of a run. */
export type Fault = { readonly atMs: number } & (ServerFault | ProgramFault);

/** A sid, or the server that leads when the fault begins. */
export type ServerTarget = Sid | 'leader';

/**
 * A fault of the ensemble. Without `forMs`, it lasts until `heal` or until the run winds down.
 * A fault has no effect if its server is already in that state, or if it names an absent leader.
 */
export type ServerFault =
  /** The server loses power, and possibly its unflushed writes. It restarts after `forMs`. */
  | { readonly type: 'crash'; readonly server: ServerTarget; readonly forMs?: number }
  /** The server starts. If it is running, it crashes first. */
  | { readonly type: 'restart'; readonly server: ServerTarget }
  /** The server runs no code, as during a long garbage collection. */
  | { readonly type: 'pause'; readonly server: ServerTarget; readonly forMs?: number }
  /** These servers are cut off from the other servers. Clients still reach all of them. */
  | { readonly type: 'partition'; readonly servers: readonly ServerTarget[]; readonly forMs?: number }
  /** The link between two servers is cut in one direction. */
  | { readonly type: 'cut'; readonly from: ServerTarget; readonly to: ServerTarget; readonly forMs?: number }
  /** Each flush takes `factor` times as long. */
  | { readonly type: 'slowDisk'; readonly server: ServerTarget; readonly factor: number; readonly forMs?: number }
  /**
   * Each flush, read of the log or snapshot hangs, while the server runs on. With `delayMs`, it
   * takes that much longer instead. `operation` is 'flush' if absent. In a run with this fault, the
   * times for a degraded disk are a fifth of the real ones.
   */
  | {
      readonly type: 'stallDisk';
      readonly server: ServerTarget;
      readonly operation?: 'flush' | 'read' | 'snapshot';
      readonly delayMs?: number;
      readonly forMs?: number;
    }
  /** The server stops at its next write, and restarts when there is space again. */
  | { readonly type: 'fullDisk'; readonly server: ServerTarget; readonly forMs?: number }
  /**
   * The server crashes, and restarts after `forMs` with an empty disk. It keeps its disk if the
   * others with their data would be no quorum.
   */
  | { readonly type: 'loseDisk'; readonly server: ServerTarget; readonly forMs?: number }
  /**
   * All servers crash, and restart after `forMs` with their disks as they were `backMs` earlier.
   * A session that those have may survive.
   */
  | { readonly type: 'restoreStore'; readonly backMs: number; readonly forMs?: number }
  /** All servers crash, and restart after `forMs` as a new ensemble without data or sessions. */
  | { readonly type: 'replaceStore'; readonly forMs?: number }
  /** All faults of the ensemble end. */
  | { readonly type: 'heal' };

/**
 * The name that a program was given in `spawn`, or an index into the unfinished programs. An index
 * wraps around, so that schedules can be generated without knowing the programs.
 */
export type ProgramTarget = string | number;

/**
 * A fault of one of the programs under test. It has no effect if the program has ended, or sends no
 * request that could be lost.
 */
export type ProgramFault =
  /**
   * The process dies. The program soon starts over in a new process, with a new session. The old
   * session stays until it times out.
   */
  | { readonly type: 'crashProgram'; readonly program: ProgramTarget }
  /** The process runs no code. */
  | { readonly type: 'pauseProgram'; readonly program: ProgramTarget; readonly forMs: number }
  /** The process keeps running, but its messages are held up in both directions. */
  | { readonly type: 'isolateProgram'; readonly program: ProgramTarget; readonly forMs: number }
  /** The connections of the process break. */
  | { readonly type: 'disconnect'; readonly program: ProgramTarget }
  /** The connection breaks at the next request, before the server receives it. */
  | { readonly type: 'loseRequest'; readonly program: ProgramTarget }
  /** The connection breaks at the next request, after the server has executed it. */
  | { readonly type: 'loseReply'; readonly program: ProgramTarget }
  /** The leader ends the sessions of the process at once, without waiting for their timeout. */
  | { readonly type: 'expireSession'; readonly program: ProgramTarget };

export const PROGRAM_FAULT_TYPES: readonly ProgramFault['type'][] = [
  'crashProgram',
  'pauseProgram',
  'isolateProgram',
  'disconnect',
  'loseRequest',
  'loseReply',
  'expireSession',
];

/** Returns a fault as the lists `unreached` name it. */
export function nameFault(type: string): string {
  return `the fault ${type}`;
}

/** Returns true for a type of fault that undoes writes which the ensemble has acknowledged. */
export function losesWrites(type: Fault['type']): boolean {
  return type === 'restoreStore' || type === 'replaceStore';
}

/** Returns a schedule as a JavaScript array literal, with one fault on each line. */
export function formatSchedule(schedule: FaultSchedule): string {
  return formatRecords(schedule.map(({ atMs, type, ...rest }) => ({ atMs, type, ...rest })));
}

/** Does the same for any flat objects. */
export function formatRecords(records: readonly object[]): string {
  const lines = records.map((record) => {
    const fields = Object.entries(record).map(([name, value]) => `${name}: ${literal(value)}`);
    return `  { ${fields.join(', ')} },\n`;
  });
  return lines.length === 0 ? '[]' : `[\n${lines.join('')}]`;
}

/** Returns the statement that replays a schedule. `options` stands for the test's own options. */
export function formatReplay(schedule: FaultSchedule, options = 'options'): string {
  return `await replay(${formatSchedule(schedule)}, ${options});`;
}

/** Returns a field of a fault as JavaScript. */
export function literal(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(literal).join(', ')}]`;
  if (typeof value !== 'string') return String(value);
  return `'${JSON.stringify(value).slice(1, -1).replaceAll("'", "\\'")}'`;
}
