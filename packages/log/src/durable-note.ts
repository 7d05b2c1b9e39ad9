/**
 * A note records how much of a segment is durable. It is written, without a flush, when the log
 * becomes idle. Without it, a corrupted last record would look like a write torn by a crash.
 *
 * A segment has two slots for notes and alternates between them. If a crash tears one note, the
 * previous one remains. Each slot has its own sector, so a bad sector destroys at most one note and
 * never a note together with records.
 */
import { counterOf, crc32, EPOCH_MAX, epochOf, makeZxid } from '@quorate/protocol/internal';
import type { SegmentEnd } from './manifest.js';

/** The index of a note's slot in the head of a segment. */
export type NoteSlot = 0 | 1;

export const NOTE_BYTES = 32;

const MAGIC = 0x514e_4f54;

/**
 * Encodes a note.
 *
 * @param end the position up to which the segment is durable.
 */
export function encodeNote({ offset, chain, zxid }: SegmentEnd, file: number, slot: NoteSlot): Uint8Array {
  const bytes = new Uint8Array(NOTE_BYTES);
  const view = new DataView(bytes.buffer);
  view.setUint32(0, MAGIC);
  view.setUint32(4, file);
  view.setUint32(8, slot);
  view.setUint32(12, offset);
  view.setUint32(16, chain);
  view.setUint32(20, epochOf(zxid));
  view.setUint32(24, counterOf(zxid));
  view.setUint32(28, crc32(bytes, 0, 28));
  return bytes;
}

/** Decodes a note. Returns undefined if it is missing, corrupt or written for another slot. */
export function decodeNote(bytes: Uint8Array, file: number, slot: NoteSlot): SegmentEnd | undefined {
  if (bytes.length < NOTE_BYTES) return undefined;
  const view = new DataView(bytes.buffer, bytes.byteOffset);
  if (view.getUint32(0) !== MAGIC || view.getUint32(4) !== file || view.getUint32(8) !== slot) return undefined;
  const epoch = view.getUint32(20);
  if (view.getUint32(28) !== crc32(bytes, 0, 28) || epoch > EPOCH_MAX) return undefined;
  return { offset: view.getUint32(12), chain: view.getUint32(16), zxid: makeZxid(epoch, view.getUint32(24)) };
}
