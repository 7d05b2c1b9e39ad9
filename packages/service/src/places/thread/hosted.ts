/** The thing that a process can host: a single server, or a member of an ensemble. */
import type { PlainUserHost } from '@quorate/node/internal';

export interface Hosted extends PlainUserHost {
  /** Resolves when it has stopped, with the error if it has failed. */
  readonly ended: Promise<Error | undefined>;
  retire(): Promise<void>;
  close(): Promise<void>;
}
