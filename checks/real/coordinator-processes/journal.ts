/** The file in which all instances note what they do. It outlives `kill -9` and needs no parent. */
import { appendFileSync, existsSync, readFileSync } from 'node:fs';

export type Fact =
  | { readonly type: 'opened' | 'hosts' | 'leads' | 'resigns' | 'closing' | 'closed' | 'blocks' }
  | { readonly type: 'unblocked'; readonly wasAborted: boolean }
  | { readonly type: 'ran'; readonly scheduledAtMs: number }
  | { readonly type: 'counted'; readonly scheduledAtMs: number; readonly skipped: number }
  | { readonly type: 'locked'; readonly name: string }
  | { readonly type: 'wrote'; readonly count: number }
  /** At `seenMs`, the signal of this process's hold with the number `serial` had not aborted. */
  | { readonly type: 'holds'; readonly name: string; readonly serial: number; readonly token: number; readonly seenMs: number }
  | { readonly type: 'complains'; readonly message: string };

export type Entry<T = Fact['type']> = Fact & { readonly type: T; readonly pid: number; readonly atMs: number };

/** Returns the time of a monotonic clock that all processes of the machine share. */
export const nowMs = (): number => Number(process.hrtime.bigint()) / 1e6;

export class Journal {
  readonly path: string;

  constructor(path: string) {
    this.path = path;
  }

  note(fact: Fact): void {
    appendFileSync(this.path, `${JSON.stringify({ ...fact, pid: process.pid, atMs: nowMs() })}\n`);
  }

  /** Returns the entries of one type, or only those after a time. */
  all<T extends Fact['type']>(type: T, afterMs = 0): Entry<T>[] {
    // The last line may be incomplete.
    const lines = existsSync(this.path) ? readFileSync(this.path, 'utf8').split('\n').slice(0, -1) : [];
    return lines.map((line): Entry<T> => JSON.parse(line)).filter((entry) => entry.type === type && entry.atMs > afterMs);
  }

  /** Returns the process that was the last to note a fact. */
  lastPid(type: Fact['type']): number | undefined {
    return this.all(type).at(-1)?.pid;
  }
}
