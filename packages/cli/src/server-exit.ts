/** Ends the process of a server in time, whatever its disk and the reader of its log do. */
import { setTimeout as sleep } from 'node:timers/promises';
import { diskThreads, hasHungDisk, killProcess } from '@quorate/node/internal';
import { ExitCode, type Io } from './io.js';
import { delaysExit } from './server-output.js';

/** The time after a signal at which a stop is cut short. Kubernetes kills a pod after 30 s. */
const STOP_MS_MAX = 25_000;

/** The time that the reader of the log gets for the last lines. */
const LAST_LINES_MS = 2_000;

/** The time that threads get to finish their calls, and the time between two looks at them. */
const THREADS_MS = 500;
const LOOK_MS = 5;

/** Limits the time from now to the end of the process. */
export function limitStop(io: Io): void {
  setTimeout(() => {
    io.stderr.write(`quorate: the server has not stopped within ${STOP_MS_MAX} ms, and is ended: check its disk\n`);
    void exitNow(io, ExitCode.FAILED);
  }, STOP_MS_MAX).unref();
}

/** Ends the process of a server that has stopped, unless it soon ends by itself. */
export function exitSoon(io: Io, code: ExitCode): void {
  setTimeout(() => void exitNow(io, code), LAST_LINES_MS).unref();
}

/** Exits with a code. If a thread hangs in a call, only a kill can end the process. */
export async function exitNow({ stdout, stderr }: Io, code: number): Promise<never> {
  const untilMs = performance.now() + THREADS_MS;
  while (hasHungDisk() || diskThreads.isInCall || delaysExit(stdout) || delaysExit(stderr)) {
    if (performance.now() > untilMs) killProcess();
    await sleep(LOOK_MS);
  }
  return process.exit(code);
}
