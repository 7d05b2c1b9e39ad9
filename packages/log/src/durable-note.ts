/**
 * A note records how much of a segment is durable. An idle log has written one, without a flush.
 * Without it, a corrupted last record would look like a write torn by a crash.
 *
 * A segment has two slots for notes and alternates between them. If a crash tears one note, the
 * previous one remains. Each slot has its own sector, so a bad sector destroys at most one note and
 * never a note together with records.
 */
import { counterOf, EPOCH_MAX, epochOf, makeZxid } from '@quorate/protocol/internal';
import { decodeWords, encodeWords } from './checked-words.js';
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
  return encodeWords([MAGIC, file, slot, offset, chain, epochOf(zxid), counterOf(zxid)]);
}

/** Decodes a note. Returns undefined if it is missing, corrupt or written for another slot. */
export function decodeNote(bytes: Uint8Array, file: number, slot: NoteSlot): SegmentEnd | undefined {
  const [magic, fileRead, slotRead, offset = 0, chain = 0, epoch = 0, counter = 0] = decodeWords(bytes, NOTE_BYTES);
  if (magic !== MAGIC || fileRead !== file || slotRead !== slot || epoch > EPOCH_MAX) return undefined;
  return { offset, chain, zxid: makeZxid(epoch, counter) };
}
