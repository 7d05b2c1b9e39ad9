import type { Zxid } from '@quorate/protocol';

/**
 * Converts an application's payloads to and from Apache ZooKeeper's formats. Zab treats payloads as
 * opaque, but Apache servers understand only their own. A snapshot from an Apache leader is passed
 * on unconverted.
 */
export interface ZookeeperPayloads {
  /** Converts a txn from an Apache leader into the payload to log. Default: unchanged. */
  txn?(data: Uint8Array): Uint8Array;
  /** Converts a payload into PROPOSAL data for an Apache follower. Default: unchanged. */
  txnForApache?(payload: Uint8Array): Uint8Array;
  /**
   * Converts a snapshot into pieces in Apache's format: sessions, ACL lists and znodes. Without
   * this method, an Apache follower that lacks any txn is refused.
   *
   * @param zxid the last txn that the snapshot includes.
   */
  snapshotForApache?(pieces: readonly Uint8Array[], zxid: Zxid): Iterable<Uint8Array>;
  /** Converts a REQUEST into its packet's data and encoded list of ids. */
  request(payload: Uint8Array): { readonly data: Uint8Array; readonly authinfo: Uint8Array };
  /** Returns the data of a REQUEST packet that the leader answers with SYNC. */
  syncRequest(): Uint8Array;
  /** Converts a REVALIDATE into the data of one or more packets. */
  revalidations(payload: Uint8Array): readonly Uint8Array[];
  /**
   * Converts the leader's reply to a REVALIDATE packet into a payload.
   *
   * @param lastZxid the last txn that the leader has sent.
   * @throws ProtocolError if the reply is malformed.
   */
  revalidated(data: Uint8Array, lastZxid: Zxid): Uint8Array;
  /** Converts the payload of a reply to PING. */
  heartbeat(payload: Uint8Array): Uint8Array;
}
