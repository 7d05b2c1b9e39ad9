/**
 * Translates this server's payloads for an Apache leader (`Learner`, `LearnerHandler`).
 *
 * An Apache leader has no owner stamps and does not expect connections to survive a leader change.
 * So this server revalidates each session, and a positive reply makes it the owner. An Apache
 * leader answers a request from any other server with an error txn. It answers a sync without
 * consulting a quorum.
 */
import {
  decodeTxn,
  isApacheTxn,
  isReconfigTxn,
  JuteReader,
  JuteWriter,
  markApacheTxn,
  OpCode,
  ProtocolError,
} from '@quorate/protocol/internal';
import type { ZookeeperPayloads } from '@quorate/zab';
import { splitForwardedRequest } from '../messages/forwarded-request.js';
import { decodeSessionMessage, encodeSessionMessage } from '../messages/session-messages.js';
import { configOfTxn, Database } from '../state/database.js';
import { joined } from '../state/pieces.js';
import { apacheState } from './apache-state.js';

const COUNT_BYTES = 4;
/** The session id in a sync request, which the leader does not check. */
const NO_SESSION = 0n;

/** The payload translation to pass to `zookeeperWire` when it carries a `Server`. */
export const zookeeperPayloads: ZookeeperPayloads = {
  txn(data) {
    const payload = markApacheTxn(data);
    // A server that acknowledged a change without reading it would go on counting the old voters.
    if (isReconfigTxn(payload) && configOfTxn(decodeTxn(payload).txn) === undefined)
      throw new ProtocolError('BAD_VALUE', "the leader's configuration is unusable: sids must be 1 to 254, and groups list only voters");
    return payload;
  },

  // The mark toggles one bit, so marking again removes it.
  txnForApache: (payload) => (isApacheTxn(payload) ? markApacheTxn(payload) : payload),

  snapshotForApache: (pieces, zxid) => apacheState(Database.deserialize(joined(pieces), zxid)),

  request: splitForwardedRequest,

  syncRequest() {
    const writer = new JuteWriter();
    writer.long(NO_SESSION);
    writer.int(0);
    writer.int(OpCode.sync);
    writer.string('/');
    return writer.finish();
  },

  revalidations(payload) {
    const message = decodeSessionMessage(payload);
    if (message.type === 'renew') return [sessionBytes(message.session, message.timeOut)];
    return message.type === 'hold' ? message.sessions.map(({ id, timeOut }) => sessionBytes(id, timeOut)) : [];
  },

  revalidated(data, lastZxid) {
    const reader = new JuteReader(data);
    const session = reader.long();
    const lives = reader.bool();
    // With the zxid as its stamp, a later reply outranks an earlier one if a txn came in between.
    return encodeSessionMessage({ type: 'renewed', session, lives, zxid: lastZxid, stamp: lastZxid });
  },

  // Apache expects the same list without the leading count.
  heartbeat: (payload) => payload.subarray(COUNT_BYTES),
};

function sessionBytes(session: bigint, timeOut: number): Uint8Array {
  const writer = new JuteWriter();
  writer.long(session);
  writer.int(timeOut);
  return writer.finish();
}
