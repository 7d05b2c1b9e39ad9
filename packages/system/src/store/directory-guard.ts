/**
 * Notices that somebody else has changed the directory of a store
 * (docs/decisions/storage.md#torn-writes). It runs for each write, so it makes few system calls.
 *
 * Before a change and after a flush, the path must still lead to the lock and the open files. That
 * is checked in full only if the directory's ctime has changed, or after 0.5 s on a mount that may
 * cache it. Copying over the files leaves that ctime, so the start of each file's last write is
 * read back too. At the first difference the store fails, and writes nothing more. With these
 * checks and the note, a write takes about seven system calls.
 */
import { type Stats, statSync } from 'node:fs';
import type { DiskError } from '@quorate/ports';
import { ignoringErrors } from '../ignoring-errors.js';
import { tampered } from './disk-errors.js';
import type { Sample } from './file-call.js';
import { LOCK_TRUST_MS } from './lock/shut-out.js';
import type { LockedDirectory } from './locked-directory.js';
import type { OpenFile, WrittenFiles } from './written-files.js';

/** The time for which a look at the contents is trusted. No copy of a store is made faster. */
const TRUST_MS = 1;

/** The longest time in which two changes get one ctime: with fractions of a second, and without. */
const GRAIN_MS = { fine: 20, coarse: 2_000 };

/** A look at the contents: the samples that the files must contain, and the time of its start. */
export interface Look {
  readonly samples: readonly Sample[];
  readonly beganMs: number;
}

export class DirectoryGuard {
  readonly #directory: LockedDirectory;
  readonly #written: WrittenFiles;
  /** The first change that was found. Every later look reports it. */
  #tampering: DiskError | undefined;
  /** The start of the latest look that has found its samples. */
  #readAtMs = Number.NEGATIVE_INFINITY;
  #seen: Stats | undefined;
  /** The time after which a further change of an entry must give another ctime. */
  #distinctFromMs = 0;
  /** True if the entries were found intact after that time. */
  #isSettled = false;
  /** The start of the last look that no cache could mislead, by both clocks. */
  #sureAtMs = Number.NEGATIVE_INFINITY;
  #sureAtWallMs = Number.NEGATIVE_INFINITY;

  constructor(directory: LockedDirectory, written: WrittenFiles) {
    this.#directory = directory;
    this.#written = written;
  }

  /** Returns an error if the directory, its lock or a written file is no longer in its place. */
  checkEntries(): DiskError | undefined {
    if (this.#tampering !== undefined) return this.#tampering;
    const nowMs = performance.now();
    const wallMs = Date.now();
    const { isDirect } = this.#directory;
    const looksAtAll = this.#mayHaveChanged(nowMs) || (!isDirect && this.#isStale());
    if (looksAtAll) this.#tampering = this.#directory.loss() ?? changeOf(this.#written.findMoved());
    if (this.#tampering === undefined && (looksAtAll || isDirect)) {
      this.#sureAtMs = nowMs;
      this.#sureAtWallMs = wallMs;
    }
    return this.#tampering;
  }

  /** Looks again if the last look is so old that another process may have taken over since. */
  checkIfStale(): DiskError | undefined {
    return this.#isStale() ? this.checkEntries() : undefined;
  }

  /**
   * Returns the look that must precede a change; undefined if a write can trust the last one. The
   * thread that makes the change reads the samples, because a read may hang.
   * @param target the file of a write; undefined for a change of the directory's entries.
   */
  lookBefore(target: OpenFile | undefined): Look | undefined {
    const beganMs = performance.now();
    if (target !== undefined && beganMs - this.#readAtMs < TRUST_MS) return undefined;
    return { samples: this.#written.samples(target), beganMs };
  }

  /** Lets writes trust a look. One that is still under way may yet find a change. */
  onFound({ beganMs }: Look): void {
    this.#readAtMs = Math.max(this.#readAtMs, beganMs);
  }

  /** @param path the file that lacks its sample; undefined if the store itself has changed it. */
  onMissing(path: string | undefined): void {
    this.#tampering ??= changeOf(path);
    this.#readAtMs = Number.NEGATIVE_INFINITY;
  }

  /** The monotonic clock stands still while a computer sleeps. */
  #isStale(): boolean {
    return Math.max(performance.now() - this.#sureAtMs, Date.now() - this.#sureAtWallMs) > LOCK_TRUST_MS;
  }

  #mayHaveChanged(nowMs: number): boolean {
    const before = this.#seen;
    const found = ignoringErrors(() => statSync(this.#directory.path));
    if (found === undefined || found.ctimeMs !== before?.ctimeMs || found.ino !== before.ino) {
      this.#seen = found;
      this.#distinctFromMs = performance.now() + GRAIN_MS[(found?.ctimeMs ?? 0) % 1_000 === 0 ? 'coarse' : 'fine'];
      this.#isSettled = false;
    }
    if (this.#isSettled) return false;
    this.#isSettled = nowMs > this.#distinctFromMs;
    return true;
  }
}

function changeOf(path: string | undefined): DiskError | undefined {
  return path === undefined ? undefined : tampered(`${path} was removed or overwritten`);
}
