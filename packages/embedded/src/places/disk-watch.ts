/** Notices a disk that is nearly full. A server stalls for seconds before that makes it fail. */
import type { DiskSpace } from '@quorate/server/internal';

/** The time between two looks at the disk. */
const LOOK_MS = 1_000;

/** A disk is nearly full if its free part is below both of these. */
const FREE_SHARE_MIN = 0.1;
const FREE_BYTES_MIN = 64 * 2 ** 20;

/** Returns a function that says if the disk of a directory is nearly full. */
export function diskWatch(directory: string, volume: { space(): DiskSpace | undefined }): () => string | undefined {
  let lookedAtMs = Number.NEGATIVE_INFINITY;
  let finding: string | undefined;
  return () => {
    if (performance.now() - lookedAtMs < LOOK_MS) return finding;
    lookedAtMs = performance.now();
    const { free = 0, total = 0 } = volume.space() ?? {};
    const isLow = free < Math.min(FREE_BYTES_MIN, FREE_SHARE_MIN * total);
    finding = isLow ? `the disk of ${directory} is ${free < 2 ** 20 ? 'full' : 'nearly full'}: free some space` : undefined;
    return finding;
  };
}
