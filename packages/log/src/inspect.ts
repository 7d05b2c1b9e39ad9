import { type Disk, isError } from '@quorate/ports/internal';
import type { StoredImage } from '@quorate/zab';
import { fileName } from './file-names.js';
import { ManifestStore } from './manifest-store.js';
import { type Damage, type Recovered, recover } from './recovery.js';
import { run } from './steps.js';

/** The state of a store, and what a server would recover from it. */
export interface Inspection {
  readonly image: StoredImage;
  /** The store's damage; undefined if everything that was ever durable is readable. */
  readonly damage: Damage | undefined;
  /** The unreadable parts that are not needed, because other files hold the same data. */
  readonly spared: readonly Damage[];
  /** The orphaned files of operations that a crash interrupted. */
  readonly garbage: readonly string[];
  /**
   * The end of the log in a segment that was not closed. If the bytes after it are not zeros, a
   * crash has left them. The next start cuts them off.
   */
  readonly openEnd: { readonly file: string; readonly offset: number } | undefined;
}

/** Inspects a store without changing it. Lock the disk first if a server might be using it. */
export function inspect(disk: Disk, done: (result: Inspection | Error) => void): void {
  const store = new ManifestStore(disk);
  run(recover(disk, store), (result) => {
    store.close();
    if (isError(result)) return done(result);
    const { image, damage, spared, garbage } = result;
    done({ image, damage, spared, garbage, openEnd: openEndOf(result) });
  });
}

function openEndOf({ manifest, segments }: Recovered): Inspection['openEnd'] {
  const entry = manifest.segments[manifest.segments.length - 1];
  const last = segments[segments.length - 1];
  if (entry === undefined || entry.end !== undefined || last?.id !== entry.id) return undefined;
  return { file: fileName('segment', last.id), offset: last.end.offset };
}
