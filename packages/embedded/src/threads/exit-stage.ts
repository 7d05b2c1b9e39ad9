/** The state of the server's thread, in memory that a blocked service can read and wait on. */

/**
 * - ABSENT: the thread has not begun, or has nothing more to do.
 * - RUNNING: it hosts or stands by.
 * - RETIRED: the process exits, and the member has handed over.
 */
export const Stage = { ABSENT: 0, RUNNING: 1, RETIRED: 2 } as const;
type StageNumber = (typeof Stage)[keyof typeof Stage];

export function newStage(): Int32Array {
  return new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
}

export function setStage(cell: Int32Array, stage: StageNumber): void {
  Atomics.store(cell, 0, stage);
  Atomics.notify(cell, 0);
}

/**
 * Blocks until the thread is at a stage, or is absent. Returns false if the time is up first.
 *
 * @param untilMs a time of `process.uptime`, which fake timers leave alone.
 */
export function awaitStage(cell: Int32Array, stage: StageNumber, untilMs: number): boolean {
  for (;;) {
    const current = Atomics.load(cell, 0);
    if (current === stage || current === Stage.ABSENT) return true;
    if (Atomics.wait(cell, 0, current, Math.max(0, untilMs - uptimeMs())) === 'timed-out') return false;
  }
}

export function uptimeMs(): number {
  return process.uptime() * 1_000;
}
