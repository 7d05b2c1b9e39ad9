/** Makes the flushes of a running process hang or crawl, in Node or Java. Needs Linux and gcc. */
import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

/** The path begins at the root, so that it also holds for a bundle in `bench/dist`. */
const SOURCE = fileURLToPath(new URL('../../checks/harness/sick-disks.c', import.meta.url));

/** The time of a flush with each fault. */
export const FLUSH_MS = { hangs: Number.POSITIVE_INFINITY, crawls: 2_000 } as const;

export type Fault = keyof typeof FLUSH_MS;

export class SickDisks {
  /** The environment that a process needs. With io_uring, a flush would bypass the C library. */
  readonly env: { readonly LD_PRELOAD: string; readonly UV_USE_IO_URING: '0' };
  readonly #folder: string;

  /** Builds the library below a folder. @throws RangeError if gcc cannot. */
  constructor(folder: string) {
    this.#folder = mkdtempSync(join(folder, 'disks-'));
    this.env = { LD_PRELOAD: join(this.#folder, 'sick-disks.so'), UV_USE_IO_URING: '0' };
    const options = ['-shared', '-fPIC', `-DFOLDER=${JSON.stringify(this.#folder)}`, '-o', this.env.LD_PRELOAD, SOURCE];
    const { status, error, stderr } = spawnSync('gcc', options, { encoding: 'utf8' });
    if (status !== 0) throw new RangeError(`cannot build ${SOURCE}; install Debian's gcc and libc6-dev: ${error?.message ?? stderr}`);
  }

  /** The prefix that gives a command `env`. The command keeps the pid. */
  get launcher(): readonly string[] {
    return ['env', ...Object.entries(this.env).map(([name, value]) => `${name}=${value}`)];
  }

  sicken(pid: number, fault: Fault): void {
    this.delay(pid, FLUSH_MS[fault]);
  }

  delay(pid: number, flushMs: number): void {
    writeFileSync(join(this.#folder, String(pid)), String(flushMs));
  }

  /** Ends the fault, also for flushes that wait. @throws if no flush has met the fault. */
  heal(pid: number): void {
    const order = join(this.#folder, String(pid));
    rmSync(order);
    if (!existsSync(`${order}.hit`)) throw new Error(`process ${pid} has called neither fsync nor fdatasync, so the fault had no effect`);
    rmSync(`${order}.hit`, { recursive: true });
  }
}
