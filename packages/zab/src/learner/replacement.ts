/** The history buffered since SNAP. It atomically replaces the learner's history at NEWLEADER. */
import type { Zxid } from '@quorate/protocol';
import { Log } from '../log.js';

export interface Replacement {
  readonly zxid: Zxid;
  /** The snapshot pieces received so far. */
  readonly pieces: Uint8Array[];
  /** True once the last piece has arrived. */
  complete: boolean;
  /** The txns above the snapshot received so far. */
  readonly log: Log;
  /** The last of these txns that is committed. */
  lastCommitted: Zxid;
}

export function beginReplacement(zxid: Zxid): Replacement {
  return { zxid, pieces: [], complete: false, log: new Log(zxid), lastCommitted: zxid };
}
