/** Samples the resident memory of a process, in bytes. */
import { execFile } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';

const SAMPLE_MS = 100;
const KILOBYTE = 1024;

export class Memory {
  readonly #pid: number;
  readonly before: number;
  #most: number;
  #last: number;
  #isSampling = true;

  private constructor(pid: number, before: number) {
    this.#pid = pid;
    this.before = before;
    this.#most = before;
    this.#last = before;
    void this.#sampleMemory();
  }

  static async of(pid: number): Promise<Memory> {
    return new Memory(pid, await residentBytes(pid));
  }

  get most(): number {
    return this.#most;
  }

  /** The latest sample. */
  get after(): number {
    return this.#last;
  }

  end(): void {
    this.#isSampling = false;
  }

  async #sampleMemory(): Promise<void> {
    while (this.#isSampling) {
      this.#last = await residentBytes(this.#pid);
      this.#most = Math.max(this.#most, this.#last);
      await sleep(SAMPLE_MS);
    }
  }
}

/** Returns 0 if the process has exited. */
async function residentBytes(pid: number): Promise<number> {
  try {
    const { stdout } = await promisify(execFile)('ps', ['-o', 'rss=', '-p', String(pid)]);
    return Number(stdout) * KILOBYTE;
  } catch {
    return 0;
  }
}
