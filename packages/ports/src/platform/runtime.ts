/**
 * The process in which code runs, as a port: its event loop and its memory. Every part of Quorate
 * is given a clock, so the clock carries the runtime. The real clock has that of the platform, and
 * a simulator can give each of its processes another.
 *
 * Under a clock without a runtime, code takes no time and memory has no limit. So a test in virtual
 * time runs alike on any computer.
 */
import type { Clock } from '../clock.js';
import type { Pacer } from './pacer.js';
import type { MemoryLimits, MemoryUsage } from './process-memory.js';

export interface Runtime {
  readonly pacer: Pacer;
  memoryLimits(): MemoryLimits;
  /** Absent if only estimates are known. */
  readonly memoryUsage?: () => MemoryUsage;
  /** A quick way to continue a CRC-32. It returns undefined if the platform has none. */
  readonly nativeCrc32?: (bytes: Uint8Array, checksum: number) => number | undefined;
}

const RUNTIME = Symbol('runtime');

/** Gives a clock its runtime. A copy of the clock may keep another time, and does not get it. */
export function withRuntime<C extends Clock>(clock: C, runtime: Runtime): C {
  return Object.defineProperty(clock, RUNTIME, { value: runtime });
}

export function runtimeOf(clock: Partial<Clock>): Runtime | undefined {
  return (clock as { [RUNTIME]?: Runtime })[RUNTIME];
}

/** Runs a task that resumes the application's code, when the event loop has time for it. */
export function pace(clock: Clock, task: () => void): void {
  const runtime = runtimeOf(clock);
  if (runtime === undefined) task();
  else runtime.pacer.add(task);
}

/** Returns a promise for the application, which gets the outcome of a call as a task of `pace`. */
export function paced<T>(clock: Clock, call: Promise<T>): Promise<T> {
  const pacer = runtimeOf(clock)?.pacer;
  if (pacer === undefined) return call;
  return new Promise((resolve, reject) => {
    call.then(
      (value) => pacer.add(() => resolve(value)),
      (error) => pacer.add(() => reject(error)),
    );
  });
}
