/**
 * Measures how long the computer keeps processes from working: a thread waits for a processor or a
 * disk, or is stopped. A thread that sleeps or computes has no stall. But the worst thread of a
 * process counts, so a stall of any one can excuse a bug that strikes at the same time.
 */
import { isHeld, threadsOf } from './thread-times.ts';

const READ_EVERY_MS = 200;

/** Returns the time of a monotonic clock that all processes of the machine share. */
export const nowMs = (): number => Number(process.hrtime.bigint()) / 1e6;

/** The thread has lost `lostMs`, somewhere between `fromMs` and `toMs`. */
interface Stall {
  readonly fromMs: number;
  readonly toMs: number;
  readonly lostMs: number;
}

interface Thread {
  readonly pid: number;
  readonly ranMs: number;
  readonly queuedMs: number;
  readonly isHeld: boolean;
  readonly stalls: Stall[];
}

export class StallMeter implements Disposable {
  readonly #pids: () => readonly number[];
  readonly #threads = new Map<string, Thread>();
  readonly #timer = setInterval(() => this.#read(), READ_EVERY_MS).unref();
  /** The time of the last reading; undefined before the first. */
  #readAtMs: number | undefined;

  /** @param pids returns the processes to watch. One that is added later should be new. */
  constructor(pids: () => readonly number[]) {
    this.#pids = pids;
    this.#read();
  }

  /** Returns the most time that one thread of a process has lost between two times of `nowMs`. */
  stalledMs(pid: number, span: { readonly fromMs: number; readonly toMs: number }): number {
    this.#read();
    const within = ({ fromMs, toMs, lostMs }: Stall): number =>
      Math.max(0, Math.min(lostMs, Math.min(toMs, span.toMs) - Math.max(fromMs, span.fromMs)));
    const threads = [...this.#threads.values()].filter((thread) => thread.pid === pid);
    return Math.round(Math.max(0, ...threads.map(({ stalls }) => stalls.reduce((sum, stall) => sum + within(stall), 0))));
  }

  [Symbol.dispose](): void {
    clearInterval(this.#timer);
  }

  #read(): void {
    const [lastMs, toMs] = [this.#readAtMs, nowMs()];
    this.#readAtMs = toMs;
    for (const pid of new Set(this.#pids()))
      for (const times of threadsOf(pid)) {
        const before = this.#threads.get(times.path);
        const thread = { ...times, pid, isHeld: isHeld(times), stalls: before?.stalls ?? [] };
        this.#threads.set(times.path, thread);
        if (lastMs === undefined) continue;
        const queuedMs = thread.queuedMs - (before?.queuedMs ?? 0);
        if (before?.isHeld === true && before.ranMs === thread.ranMs) thread.stalls.push({ fromMs: lastMs, toMs, lostMs: toMs - lastMs });
        // Linux counts a wait at its end, so it may have begun before the last reading.
        else if (queuedMs > 0) thread.stalls.push({ fromMs: lastMs - queuedMs, toMs, lostMs: queuedMs });
      }
  }
}
