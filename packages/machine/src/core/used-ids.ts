/**
 * The ids of the applied commands, as fingerprints of 64 bits. They alone decide whether a command
 * is applied, so all replicas must keep and drop the same ones.
 *
 * An arbitrary id shows no age, so its fingerprint stays for ever. A UUIDv7 or a ULID has its own
 * time. Its fingerprint is dropped after a day, and all ids of that age are refused from then on.
 */

/** The time for which the ids of commands are remembered at least. */
export const ID_WINDOW_MS = 24 * 3_600_000;

/** The span of the timed ids that are dropped together. */
const PERIOD_MS = 3_600_000;
/** The period of the ids without a time. */
const TIMELESS = -1;
/** The number of tables for the ids of a period. A small table grows without a long pause. */
const SHARDS = 64;
const SLOT_BYTES = 8;
const SLOTS_MIN = 4;

const UUID_V7 = /^[\da-f]{8}-[\da-f]{4}-7[\da-f]{3}-[89ab][\da-f]{3}-[\da-f]{12}$/i;
/** A ULID from 2004 to 2109. Few other ids look like this. */
const ULID = /^0[1-3][\dA-HJKMNP-TV-Z]{24}$/;
const BASE_32 = '0123456789ABCDEFGHJKMNPQRSTVWXYZ';

export interface UsedIds {
  /** The tables, under `period * SHARDS + shard`. */
  readonly tables: Map<number, Table>;
  /** The newest period that was dropped. */
  dropped: number;
}

/** A hash table with linear probing. A slot of zeros is free. */
interface Table {
  count: number;
  slots: Uint8Array;
}

export function noIds(): UsedIds {
  return { tables: new Map(), dropped: TIMELESS };
}

/** Records an id, and returns what was known of it. */
export function useId(ids: UsedIds, id: string): 'NEW' | 'USED' | 'TOO_OLD' {
  const period = periodOf(id);
  if (period !== TIMELESS && period <= ids.dropped) return 'TOO_OLD';
  const high = hash(id, 0x9e37_79b1) || 1;
  const key = period * SHARDS + (high & (SHARDS - 1));
  const table = ids.tables.get(key) ?? { count: 0, slots: new Uint8Array(SLOTS_MIN * SLOT_BYTES) };
  ids.tables.set(key, table);
  if (!insert(viewOf(table.slots), high, hash(id, 0x5f35_6495))) return 'USED';
  if (++table.count * SLOT_BYTES * 4 > table.slots.length * 3) grow(table);
  return 'NEW';
}

/** Drops the fingerprints of the timed ids that are older than the window. */
export function dropOldIds(ids: UsedIds, nowMs: number): void {
  for (const key of ids.tables.keys()) {
    const period = Math.floor(key / SHARDS);
    if (period === TIMELESS || (period + 1) * PERIOD_MS + ID_WINDOW_MS > nowMs) continue;
    ids.tables.delete(key);
    ids.dropped = Math.max(ids.dropped, period);
  }
}

export function sizeOfIds({ tables }: UsedIds): number {
  let bytes = 0;
  for (const { slots } of tables.values()) bytes += slots.length;
  return bytes;
}

function periodOf(id: string): number {
  if (UUID_V7.test(id)) return Math.floor(Number.parseInt(id.slice(0, 8) + id.slice(9, 13), 16) / PERIOD_MS);
  if (!ULID.test(id)) return TIMELESS;
  let ms = 0;
  for (const digit of id.slice(0, 10)) ms = ms * 32 + BASE_32.indexOf(digit);
  return Math.floor(ms / PERIOD_MS);
}

/** Multiplies and shifts for each code unit, and ends with the finalizer of MurmurHash3. */
function hash(id: string, multiplier: number): number {
  let state = multiplier ^ id.length;
  for (let at = 0; at < id.length; at++) {
    state = Math.imul(state ^ id.charCodeAt(at), multiplier);
    state ^= state >>> 15;
  }
  state = Math.imul(state ^ (state >>> 16), 0x85eb_ca6b);
  state = Math.imul(state ^ (state >>> 13), 0xc2b2_ae35);
  return state ^ (state >>> 16);
}

/** Returns false if the table already has the fingerprint. `high` must not be 0. */
function insert(slots: DataView, high: number, low: number): boolean {
  const mask = slots.byteLength - 1;
  for (let at = (low * SLOT_BYTES) & mask; ; at = (at + SLOT_BYTES) & mask) {
    const found = slots.getInt32(at);
    if (found === high && slots.getInt32(at + 4) === low) return false;
    if (found !== 0) continue;
    slots.setInt32(at, high);
    slots.setInt32(at + 4, low);
    return true;
  }
}

function grow(table: Table): void {
  const old = viewOf(table.slots);
  table.slots = new Uint8Array(old.byteLength * 2);
  const slots = viewOf(table.slots);
  for (let at = 0; at < old.byteLength; at += SLOT_BYTES) if (old.getInt32(at) !== 0) insert(slots, old.getInt32(at), old.getInt32(at + 4));
}

function viewOf(bytes: Uint8Array): DataView {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
}
