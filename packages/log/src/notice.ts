import type { Zxid } from '@quorate/protocol';
import type { Damage } from './recovery.js';

/** A problem that an operator should know about, but that does not stop the server. */
export type Notice =
  /**
   * The disk has little room for the log, or none for its next segment. The server will stop if a
   * snapshot cannot free enough.
   */
  | { readonly type: 'nearlyFull' }
  /**
   * The disk had no room for a snapshot, so the log goes on growing.
   */
  | { readonly type: 'snapshotSkipped'; readonly zxid: Zxid }
  /** Some data is unreadable, but another file holds the same data. The store uses that instead. */
  | { readonly type: 'spared'; readonly damage: Damage }
  /** A part of the log that a peer needs is unreadable. The peer gets a snapshot instead. */
  | { readonly type: 'unreadable'; readonly damage: Damage };
