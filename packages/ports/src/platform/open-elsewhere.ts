/**
 * On Windows, a file that any program has open is in the way, and virus scanners open every file.
 *
 * - `fs__rename` of libuv calls MoveFileExW. That neither replaces an open file nor moves a folder
 *   that contains one: EPERM.
 * - `fs__unlink` may only mark an open file. Its name then stays, and cannot be used: EPERM. Nor
 *   can its folder be removed: ENOTEMPTY.
 * - A program may open a file without sharing it: EBUSY.
 */
import { platform, time } from './platform.js';

const CODES: readonly unknown[] = ['EPERM', 'ENOTEMPTY', 'EBUSY'];

const WAIT_MS_MAX = 5_000;
const PAUSE_MS_MAX = 100;

/** Returns true if an error of the file system may pass when another program closes a file. */
export function mayBeOpenElsewhere(error: unknown): boolean {
  return platform.process?.platform === 'win32' && CODES.includes(Object(error).code);
}

/** Repeats a call of the file system while an open file may be in its way, for up to 5 s. */
export async function onceClosed<T>(call: () => T | Promise<T>): Promise<T> {
  const untilMs = time.monotonicNow() + WAIT_MS_MAX;
  for (let pauseMs = 1; ; pauseMs = Math.min(2 * pauseMs, PAUSE_MS_MAX)) {
    try {
      return await call();
    } catch (error) {
      if (!mayBeOpenElsewhere(error)) throw error;
      if (time.monotonicNow() >= untilMs) throw withAdvice(error as Error);
    }
    await new Promise<void>((resolve) => time.setTimeout(resolve, pauseMs));
  }
}

function withAdvice(error: Error): Error {
  const advice =
    'Unless this user lacks the right, another program keeps it open: close that program, or exclude the folder from its scans';
  return Object.assign(error, { message: `${error.message}. ${advice}` });
}
