/** The file in which all instances note what they do. It outlives `kill -9` and needs no parent. */
import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { nowMs } from '../../harness/stall-meter.ts';

export { nowMs };

export type Fact =
  | { readonly type: 'started' | 'opened' | 'hosts' | 'leads' | 'resigns' | 'closing' | 'closed' | 'blocks' }
  | { readonly type: 'unblocked'; readonly wasAborted: boolean }
  | { readonly type: 'ran'; readonly scheduledAtMs: number }
  | { readonly type: 'counted'; readonly scheduledAtMs: number; readonly skipped: number }
  | { readonly type: 'locked'; readonly name: string }
  | { readonly type: 'wrote'; readonly count: number }
  /** At `seenMs`, the signal of this process's hold with the number `serial` had not aborted. */
  | { readonly type: 'holds'; readonly name: string; readonly serial: number; readonly token: number; readonly seenMs: number }
  | { readonly type: 'complains'; readonly message: string };

export type Entry<T = Fact['type']> = Fact & { readonly type: T; readonly pid: number; readonly atMs: number };

export class Journal {
  readonly path: string;
  /** The entries that are parsed, and their bytes. Checks poll, and must not load the computer. */
  readonly #entries: Entry[] = [];
  #parsedBytes = 0;

  constructor(path: string) {
    this.path = path;
  }

  /** A logger that notes errors, and that this process has become the host. */
  get logger() {
    return {
      info: (_: object, message: string) => void (message === 'this process runs the server' && this.note({ type: 'hosts' })),
      warn() {},
      error: (_: object, message: string) => this.note({ type: 'complains', message }),
    };
  }

  note(fact: Fact): void {
    appendFileSync(this.path, `${JSON.stringify({ ...fact, pid: process.pid, atMs: nowMs() })}\n`);
  }

  /** Returns the entries of one type, or only those after a time. */
  all<T extends Fact['type']>(type: T, afterMs = 0): Entry<T>[] {
    const bytes = existsSync(this.path) ? readFileSync(this.path) : Buffer.alloc(0);
    // The last line may be incomplete.
    const end = bytes.lastIndexOf('\n') + 1;
    for (const line of bytes.toString('utf8', this.#parsedBytes, end).split('\n').slice(0, -1)) this.#entries.push(JSON.parse(line));
    this.#parsedBytes = end;
    return this.#entries.filter((entry) => entry.type === type && entry.atMs > afterMs) as Entry<T>[];
  }

  /** Returns the process that was the last to note a fact. */
  lastPid(type: Fact['type']): number | undefined {
    return this.all(type).at(-1)?.pid;
  }
}
