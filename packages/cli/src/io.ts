/** The input and output of a command. Tests pass their own to run a command in process. */
import type { Readable, Writable } from 'node:stream';
import { printable } from '@quorate/ports/internal';

export interface Io {
  readonly stdin: Readable;
  readonly stdout: Writable;
  readonly stderr: Writable;
  /** Aborted by SIGINT and SIGTERM. A server then closes its connections and exits. */
  readonly stop: AbortSignal;
}

/** The exit codes of all commands. */
export const ExitCode = {
  OK: 0,
  /** The command could not do its work. */
  FAILED: 1,
  /** The options are invalid. The command has printed the reason. */
  USAGE: 2,
} as const;

/** The exit code of a command. */
export type ExitCode = (typeof ExitCode)[keyof typeof ExitCode];

/** The options of a command are wrong. */
export class UsageError extends Error {
  override readonly name = 'UsageError';
}

export function isTerminal(stream: Readable | Writable): boolean {
  return (stream as { isTTY?: boolean }).isTTY === true;
}

/** Writes lines that may hold users' text: exactly to a pipe, and printable to a terminal. */
export function writeLines(stream: Writable, text: string, onWritten?: (error?: Error | null) => void): void {
  stream.write(isTerminal(stream) ? text.replace(/[^\n\t]+/g, printable) : text, onWritten);
}
