/**
 * Stops without a disk that does not answer. A call of the file system cannot be cancelled, and
 * Node joins every thread before it exits. So only a signal ends a process with a call that hangs.
 *
 * The time for which the process is frozen does not count in a wait. The kernel may keep even a
 * killed process until its device answers.
 *
 * A last line goes to stderr before the kill. The first process of a container cannot kill itself,
 * and aborts instead.
 */
import { write } from 'node:fs';
import { endsWithinRunning } from '@quorate/client/internal';
import { realClock } from '@quorate/ports';
import type { Logger } from '../logging/logger.js';

/** The time for which a close waits for the calls that are under way. */
export const DISK_WAIT_MS = 2_000;

/** The time that the last line gets before a kill. */
const LAST_LINE_MS = 200;
const STDERR = 2;

/** The work that a close has left behind. Like the exit that it delays, it is the process's. */
const unfinished = new Set<Promise<unknown>>();

interface DiskWait {
  readonly dataDir: string | undefined;
  readonly log: Pick<Logger, 'warn'>;
  readonly ms?: number;
}

/** Waits until a directory is released, or warns and gives up. The release then comes later. */
export async function awaitRelease(released: Promise<unknown>, { dataDir, log, ms = DISK_WAIT_MS }: DiskWait): Promise<void> {
  if (await endsWithinDiskWait(released, ms)) return;
  const forget = (): void => void unfinished.delete(released);
  unfinished.add(released);
  released.then(forget, forget);
  log.warn(
    { dataDir },
    `the disk of ${dataDir} has not answered for ${ms} ms, so the close goes on without it. Until it answers, the directory stays locked, and only a kill ends this process: check the disk`,
  );
}

/** Returns true if work ends within the time that a sound disk needs. */
export function endsWithinDiskWait(work: Promise<unknown>, ms = DISK_WAIT_MS): Promise<boolean> {
  return endsWithinRunning(realClock, ms, work);
}

/** Returns true if a close has left a call behind, for which `process.exit` would wait. */
export function hasHungDisk(): boolean {
  return unfinished.size > 0;
}

/**
 * Says why, and ends this process without waiting for its threads. The line goes to stderr, and is
 * lost if that hangs too.
 */
export function killProcess(hanging: 'disk' | 'log file or terminal'): never {
  // Node's pool writes the line, because that write may hang too.
  write(STDERR, `quorate: this process kills itself, because its ${hanging} does not answer: check it\n`, () => {});
  Atomics.wait(new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT)), 0, 0, LAST_LINE_MS);
  process.kill(process.pid, 'SIGKILL');
  // The first process of a container ignores even that signal from itself (pid_namespaces(7)).
  return process.abort();
}
