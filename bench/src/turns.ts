/** Times the turns of the event loop. */

/**
 * Starts timing turns. The returned function stops that, and returns their lengths in milliseconds,
 * in ascending order.
 *
 * A turn counts with its elapsed time or the CPU time of the process, whichever is less. The former
 * includes other processes on a busy machine, and the latter includes V8's background threads.
 */
export function watchTurns(): () => Promise<number[]> {
  const turns: number[] = [];
  let last = { elapsedMs: performance.now(), cpuMs: cpuMs() };
  let next: NodeJS.Immediate;
  const endTurn = (): void => {
    const now = { elapsedMs: performance.now(), cpuMs: cpuMs() };
    turns.push(Math.min(now.elapsedMs - last.elapsedMs, now.cpuMs - last.cpuMs));
    last = now;
    // Without `unref`, an idle event loop would spin.
    next = setImmediate(endTurn).unref();
  };
  next = setImmediate(endTurn).unref();
  return async () => {
    await new Promise((resolve) => setImmediate(resolve));
    clearImmediate(next);
    return turns.sort((a, b) => a - b);
  };
}

/** Returns the CPU time that all threads of this process have used, in milliseconds. */
export function cpuMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1_000;
}
