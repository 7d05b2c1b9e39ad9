/**
 * Ends the process of a server in time, whatever its disk and the reader of its log do. Each wait
 * counts steps and reads no clock, because a process that was frozen has given them no time.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { diskThreads, hasHungDisk, killProcess } from '@quorate/system/internal';
import { ExitCode, type Io } from './io.js';
import { delaysExit } from './server-output.js';

/** The time after a signal at which a stop is cut short. Kubernetes kills a pod after 30 s. */
const STOP_MS_MAX = 25_000;

/** The time that the reader of the log gets for the last lines. */
const LAST_LINES_MS = 2_000;

/** The time that threads get to finish their calls, and the time between two looks at them. */
const THREADS_MS = 500;
const LOOK_MS = 10;

/** The step of the longer waits. */
const STEP_MS = 500;

/** Limits the time from now to the end of the process. */
export function limitStop(io: Io): void {
  afterRunning(STOP_MS_MAX, () => {
    io.stderr.write(`quorate: the server has not stopped within ${STOP_MS_MAX} ms, and is ended: check its disk\n`);
    void exitNow(io, ExitCode.FAILED);
  });
}

/** Ends the process of a server that has stopped, unless it soon ends by itself. */
export function exitSoon(io: Io, code: ExitCode): void {
  afterRunning(LAST_LINES_MS, () => void exitNow(io, code));
}

/** Exits with a code. If a thread hangs in a call, only a kill can end the process. */
export async function exitNow({ stdout, stderr }: Io, code: number): Promise<never> {
  for (let waitedMs = 0; ; waitedMs += LOOK_MS) {
    const waitsForDisk = hasHungDisk() || diskThreads.isInCall;
    if (!waitsForDisk && !delaysExit(stdout) && !delaysExit(stderr)) return process.exit(code);
    if (waitedMs >= THREADS_MS) killProcess(waitsForDisk ? 'disk' : 'log file or terminal');
    await sleep(LOOK_MS);
  }
}

/** Calls back when this process has run for a time. It does not keep the process alive. */
function afterRunning(ms: number, callback: () => void): void {
  if (ms <= 0) callback();
  else setTimeout(afterRunning, STEP_MS, ms - STEP_MS, callback).unref();
}
