/**
 * The ids of new sessions (ZooKeeper: `SessionTrackerImpl.initializeNextSessionId`). The highest
 * byte is the sid of the server. Then come 40 bits of the wall clock's milliseconds, and then 16
 * bits that begin at zero and count up.
 *
 * After a restart, a server begins above the ids that it gave before, if it gave fewer than 65,536
 * per millisecond and if its wall clock did not go back. Otherwise an id could be given twice, so
 * the leader checks that before it proposes a createSession.
 */
import { assert, CONTAINER_OWNER, SID_MAX } from '@quorate/protocol/internal';

/** The ids that one server gives from its start to its end. */
export class SessionIds {
  private upcoming: bigint;

  /**
   * `sid` is the sid of the server, from 0 to 254. Nothing else keeps the ids of two servers apart.
   * 255 is the first byte of a TTL (`EphemeralType`). `wallMs` is the time of the wall clock, read
   * once at the start of the server.
   */
  constructor({ sid, wallMs }: { readonly sid: number; readonly wallMs: number }) {
    assert(Number.isInteger(sid) && sid >= 0 && sid <= SID_MAX, 'a sid fits into a byte, and is not that of a TTL');
    assert(Number.isSafeInteger(wallMs), 'wall time is a whole number of milliseconds');
    // In Java this is ((time << 24) >>> 8) | (sid << 56), on a signed long.
    const time = BigInt.asUintN(64, BigInt(wallMs) << 24n) >> 8n;
    this.upcoming = BigInt.asIntN(64, time | (BigInt(sid) << 56n));
  }

  /**
   * Returns an id that this object has not given before, as a signed 64-bit number. It is never 0n,
   * which stands for no session on the wire.
   */
  next(): bigint {
    let id = this.upcoming;
    if (id === 0n || id === CONTAINER_OWNER) id++;
    this.upcoming = BigInt.asIntN(64, id + 1n);
    return id;
  }
}
