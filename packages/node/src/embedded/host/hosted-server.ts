/** The server that a host runs: the single one of `file:`, or a member of an ensemble. */
import type { PlainUserHost } from './plain-users.js';

export interface HostedServer extends PlainUserHost {
  /** Resolves when it has stopped, with the error if it has failed. */
  readonly ended: Promise<Error | undefined>;
  /** Hands a member's vote over. */
  retire?(): Promise<void>;
  close(): Promise<void>;
}
