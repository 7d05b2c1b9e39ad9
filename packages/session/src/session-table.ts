/**
 * The sessions that exist, on which all servers agree (ZooKeeper:
 * `ZKDatabase.sessionsWithTimeouts`). They are part of the replicated state: only createSession and
 * closeSession txns change them, and every snapshot contains them. This table does not say where a
 * client is connected, nor when its session expires.
 */
import { assert, checkSessionId, JuteReader, JuteWriter, ProtocolError, refuse } from '@quorate/protocol/internal';

const FORMAT_VERSION = 1;

/** The bytes of an entry: the session's id as an i64, and its timeout as an i32. */
const SESSION_BYTES = 12;

/**
 * Session ids and their timeouts.
 *
 * @example
 * const table = new SessionTable();
 * table.add(7n, 4_000);
 * console.log(SessionTable.deserialize(table.serialize()).timeoutMs(7n)); // → 4000
 */
export class SessionTable {
  private readonly timeouts = new Map<bigint, number>();

  get size(): number {
    return this.timeouts.size;
  }

  /**
   * Applies a createSession txn. If the session exists, it gets the new timeout, as in ZooKeeper.
   */
  add(id: bigint, timeoutMs: number): void {
    checkSessionId('a session id', id);
    if (typeof timeoutMs !== 'number') refuse('timeoutMs', 'a number', timeoutMs);
    assert(id !== 0n, 'a session id must not be 0n');
    assert(Number.isInteger(timeoutMs) && timeoutMs >= 0 && timeoutMs <= 0x7fff_ffff, 'timeoutMs must be an int32, 0 or more');
    this.timeouts.set(id, timeoutMs);
  }

  /** Applies a closeSession txn. Returns false if the session does not exist. */
  remove(id: bigint): boolean {
    return this.timeouts.delete(keyOf(id));
  }

  has(id: bigint): boolean {
    return this.timeouts.has(keyOf(id));
  }

  /** Returns the negotiated timeout; undefined if the session does not exist. */
  timeoutMs(id: bigint): number | undefined {
    return this.timeouts.get(keyOf(id));
  }

  /** Returns all sessions and their timeouts, in the order of their creation. */
  entries(): IterableIterator<[id: bigint, timeoutMs: number]> {
    return this.timeouts.entries();
  }

  /**
   * Returns the whole table as bytes: the int 1, then a list of (long id, int timeoutMs) in the
   * order of creation.
   */
  serialize(): Uint8Array {
    const writer = new JuteWriter();
    writer.int(FORMAT_VERSION);
    writer.vector([...this.timeouts], (list, [id, timeoutMs]) => {
      list.long(id);
      list.int(timeoutMs);
    });
    return writer.finish();
  }

  /**
   * Returns the table that `serialize` has written.
   *
   * @throws ProtocolError if `serialize` did not write these bytes.
   */
  static deserialize(bytes: Uint8Array): SessionTable {
    if (!ArrayBuffer.isView(bytes)) refuse('bytes', 'a Uint8Array', bytes);
    const reader = new JuteReader(bytes);
    if (reader.int() !== FORMAT_VERSION)
      throw new ProtocolError('BAD_VALUE', 'the snapshot of a session table is of a version that is not known');
    const table = new SessionTable();
    const entries = reader.vector((list): [bigint, number] => [list.long(), list.int()], SESSION_BYTES);
    reader.finish();
    for (const [id, timeoutMs] of entries) {
      if (id === 0n || table.has(id)) throw new ProtocolError('BAD_VALUE', 'a session in a table has an id of its own');
      if (timeoutMs < 0) throw new ProtocolError('BAD_VALUE', 'a session timeout is not negative');
      table.add(id, timeoutMs);
    }
    return table;
  }
}

/** Refuses 7 and '7', which would not find the session 7n. */
function keyOf(id: bigint): bigint {
  return typeof id === 'bigint' ? id : refuse('a session id', 'a bigint', id);
}
