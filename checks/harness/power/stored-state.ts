/** Reads the store in the files that a loss of power has left. */
import { inspect } from '@quorate/log';
import { MemoryDisk, VirtualClock } from '@quorate/ports';
import { counterOf } from '@quorate/protocol/internal';
import { lastZxidOf, type StoredImage } from '@quorate/zab/internal';
import { decodeNote, NOTE_BYTES } from '../../../packages/log/src/durable-note.ts';
import { parseFileName } from '../../../packages/log/src/file-names.ts';
import type { SegmentEnd } from '../../../packages/log/src/manifest.ts';
import { noteOffset, SEGMENT_HEAD_BYTES } from '../../../packages/log/src/segment-header.ts';
import type { Image, Inode } from './page-cache.ts';
import { remembering } from './trial.ts';

/** The checksums of a store vouch for its contents, so the counters of zxids stand for them. */
export interface StoredState {
  readonly acceptedEpoch: number;
  readonly currentEpoch: number;
  readonly isMarked: boolean;
  readonly snapshot: number | undefined;
  readonly last: number;
  readonly isDamaged: boolean;
}

export function summaryOf({ acceptedEpoch, currentEpoch, mark, snapshot, runs, damage }: StoredImage): StoredState {
  const [run, base] = [runs.at(-1), snapshot && counterOf(snapshot.zxid)];
  const last = run === undefined ? (base ?? 0) : counterOf(lastZxidOf(run));
  return { acceptedEpoch, currentEpoch, isMarked: mark !== undefined, snapshot: base, last, isDamaged: damage !== undefined };
}

const read = remembering((files): StoredState => {
  const clock = new VirtualClock();
  const disk = MemoryDisk.of(files, { clock });
  let state: StoredState | undefined;
  disk.lock(() =>
    inspect(disk, (result) => {
      if (result instanceof Error) throw result;
      state = { ...summaryOf(result.image), ...(result.spared.length > 0 && { isDamaged: true }) };
    }),
  );
  clock.advance(1);
  return state as StoredState;
});

export function storeIn(image: Image, directory: string): StoredState {
  const files = [...image].filter(([path]) => path.startsWith(`${directory}/`));
  return read(new Map(files.map(([path, bytes]) => [path.slice(directory.length + 1), bytes])));
}

/** Returns the notes among the bytes at a position of a file. */
export function notesIn(path: string, position: number, bytes: Uint8Array): SegmentEnd[] {
  const id = parseFileName(path.slice(path.lastIndexOf('/') + 1))?.id ?? 0;
  return ([0, 1] as const).flatMap((slot) => {
    const at = noteOffset(slot) - position;
    return at < 0 ? [] : (decodeNote(bytes.subarray(at, at + NOTE_BYTES), id, slot) ?? []);
  });
}

/** Objects to a note of records that are not flushed. Zeros count as a missing record. */
export function objectToEarlyNote(file: Inode, position: number | null, bytes: Uint8Array): string | undefined {
  for (const { offset } of notesIn(file.path, position ?? 0, bytes)) {
    const flushed = file.flushedBytes.subarray(SEGMENT_HEAD_BYTES, offset);
    if (!flushed.subarray(-16).some(Boolean) || !flushed.equals(file.read().subarray(SEGMENT_HEAD_BYTES, offset)))
      return `a note says that ${file.path} is flushed up to byte ${offset}, before it is`;
  }
  return undefined;
}
