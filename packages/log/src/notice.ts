import type { Zxid } from '@quorate/protocol';
import type { Damage } from './recovery.js';

/** A problem that an operator should know about, but that does not stop the server. */
export type Notice =
  /**
   * The disk has no room for the next segment of the log. The server will stop when the present one
   * is full.
   */
  | { readonly type: 'nearlyFull' }
  /**
   * The disk had no room for a snapshot, so the log goes on growing. Snapshots are given up first,
   * so that the rest of the room is for the log.
   */
  | { readonly type: 'snapshotSkipped'; readonly zxid: Zxid }
  /** Some data is unreadable, but another file holds the same data. The store uses that instead. */
  | { readonly type: 'spared'; readonly damage: Damage };
