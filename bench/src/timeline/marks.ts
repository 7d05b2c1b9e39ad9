/** The events that the probe records in a server. */

/** The file in a server's working directory to which the probe writes when the server exits. */
export const MARKS_FILE = 'marks.json';

export type MessageName = 'client' | 'REQUEST' | 'PROPOSAL' | 'ACK' | 'COMMIT';
export type MarkName = `${'read' | 'send'} ${MessageName}` | `${'begin' | 'end'} ${'write' | 'flush'}`;

export interface Mark {
  readonly name: MarkName;
  readonly atUs: number;
  /** The counter of the zxid, if the event is a PROPOSAL, an ACK or a COMMIT. */
  readonly counter: number | undefined;
}

/** Reads the monotonic clock, which all processes of a machine share. */
export function nowUs(): number {
  const [seconds, nanoseconds] = process.hrtime();
  return seconds * 1e6 + nanoseconds / 1e3;
}
