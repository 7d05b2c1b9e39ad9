/** The size of the file system that a directory is on. */
import * as fs from 'node:fs';
import type { DiskSpace } from '@quorate/server/internal';
import { ignoringErrors } from '../ignoring-errors.js';
import { system } from '../system.js';

/** The greatest `bsize` that is surely the unit of the counts, and not a size for transfers. */
const PLAIN_BLOCK_BYTES_MAX = 4_096;

const STAT_TIMEOUT_MS = 2_000;

/** Node 26.0 leaves out `frsize`. */
type Counts = Omit<fs.StatsFs, 'frsize'> & { readonly frsize?: number };

export class Volume {
  readonly #directory: string;
  #unitBytes: number | undefined;

  constructor(directory: string) {
    this.#directory = directory;
  }

  /** Returns the free and the whole space; undefined if the file system does not tell. */
  space(): DiskSpace | undefined {
    return ignoringErrors(() => this.#spaceOf(fs.statfsSync(this.#directory)));
  }

  /** Returns the free bytes. If they are unknown, only a write can find out that there are none. */
  freeBytesOf(counts: Counts | undefined): number {
    return (counts && this.#spaceOf(counts))?.free ?? Number.POSITIVE_INFINITY;
  }

  /** ramfs, a tmpfs without a limit, and FUSE without statfs all report no blocks. */
  #spaceOf({ bavail, blocks, bsize, frsize }: Counts): DiskSpace | undefined {
    if (blocks === 0) return undefined;
    this.#unitBytes ??= frsize || (bsize > PLAIN_BLOCK_BYTES_MAX && this.#askForUnit()) || bsize;
    return { free: bavail * this.#unitBytes, total: blocks * this.#unitBytes };
  }

  /** Asks `stat` for `f_frsize`. On the virtiofs of Docker Desktop, `f_bsize` is 256 times that. */
  #askForUnit(): number | undefined {
    if (!system().isLinux) return undefined;
    const args = ['-f', '-c', '%S', '--', this.#directory];
    // Few volumes need this module, so no start waits for it to load.
    const { execFileSync } = process.getBuiltinModule('node:child_process');
    return ignoringErrors(() => Number(execFileSync('stat', args, { stdio: 'pipe', timeout: STAT_TIMEOUT_MS })));
  }
}
