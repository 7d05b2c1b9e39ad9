/** The network between the servers, and the faults that it can inject. */
import type { Sid } from '@quorate/zab';

export interface Network {
  /** Cuts all connections between two servers in mid-message, and refuses new ones. */
  cut(one: Sid, other: Sid): Promise<void>;
  /** Silently blocks all traffic from `from` to `to`. */
  stall(from: Sid, to: Sid): Promise<void>;
  /** Delays or otherwise degrades everything that a server sends. */
  impair(sid: Sid): Promise<void>;
  /** Removes all faults. */
  heal(): Promise<void>;
  close(): Promise<void>;
}
