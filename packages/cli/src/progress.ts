/**
 * Shows the progress of a long operation. On a terminal it rewrites a single line. Otherwise it
 * prints one line per update, and only with `--progress`.
 */
import type { OnProgress, WorkProgress } from '@quorate/node';
import { type Io, isTerminal } from './io.js';

/** The shortest time between two lines, in milliseconds. */
const INTERVAL_MS = 200;
const ERASE_TO_END = '\u001b[K';
const STEPS = { read: 'reading', write: 'writing' } as const;

export class ProgressLine {
  readonly onProgress: OnProgress;
  readonly #io: Io;
  readonly #isTerminal: boolean;
  #shownAt = Number.NEGATIVE_INFINITY;
  #hidden: string | undefined;

  /** @param asked true if `--progress` was given. A terminal always shows progress. */
  constructor(io: Io, asked = false) {
    this.#io = io;
    this.#isTerminal = isTerminal(io.stderr);
    this.onProgress = this.#isTerminal || asked ? (progress) => this.#throttle(progressText(progress)) : () => {};
  }

  /** Shows the last progress, and clears the line on a terminal. */
  end(): void {
    if (this.#hidden !== undefined) this.#show(this.#hidden);
    if (this.#isTerminal && this.#shownAt > 0) this.#io.stderr.write(`\r${ERASE_TO_END}`);
  }

  #throttle(text: string): void {
    if (performance.now() - this.#shownAt < INTERVAL_MS) this.#hidden = text;
    else this.#show(text);
  }

  #show(text: string): void {
    this.#hidden = undefined;
    this.#shownAt = performance.now();
    this.#io.stderr.write(this.#isTerminal ? `\r${text}${ERASE_TO_END}` : `${text}\n`);
  }
}

export function progressText({ step, done, total, unit }: WorkProgress): string {
  const amount = (count: number): string => (unit === 'bytes' ? bytesText(count) : `${count}`);
  const name = unit === 'bytes' ? '' : ` ${unit}`;
  if (total === undefined) return `${STEPS[step]}: ${amount(done)}${name}`;
  const percent = total === 0 ? 100 : Math.floor((100 * done) / total);
  return `${STEPS[step]}: ${amount(done)} of ${amount(total)}${name}, ${percent} %`;
}

export function bytesText(bytes: number): string {
  if (bytes < 1_000) return `${bytes} bytes`;
  return bytes < 1_000_000 ? `${(bytes / 1_000).toFixed(1)} kB` : `${(bytes / 1_000_000).toFixed(1)} MB`;
}
