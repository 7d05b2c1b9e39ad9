/**
 * Reads how Linux has scheduled threads (proc(5), and Documentation/scheduler/sched-stats.rst of
 * the kernel). On other systems there are no threads to read, so no check excuses anything.
 */
import { readdirSync, readFileSync } from 'node:fs';

export interface ThreadTimes {
  /** The thread's folder in /proc, which identifies it. */
  readonly path: string;
  /** The time that it has had a processor. */
  readonly ranMs: number;
  /** The time that it has waited for one. A wait counts once it is over. */
  readonly queuedMs: number;
}

/** Returns the times of a process's threads since their start; none if the process has ended. */
export function threadsOf(pid: number): ThreadTimes[] {
  return namesIn(`/proc/${pid}/task`).flatMap((name) => {
    const path = `/proc/${pid}/task/${name}`;
    const [ranMs = 0, queuedMs] = textOf(`${path}/schedstat`)
      .split(' ')
      .map((ns) => Number(ns) / 1e6);
    return queuedMs === undefined ? [] : [{ path, ranMs, queuedMs }];
  });
}

/** Returns true if a thread waits for a disk, or a signal has stopped it. */
export function isHeld({ path }: ThreadTimes): boolean {
  const [state] = statOf(path);
  return state === 'D' || state === 'T';
}

/** Returns the pids of this process and of all its descendants. */
export function ownFamily(): number[] {
  const pids = namesIn('/proc').map(Number).filter(Number.isInteger);
  const processes = pids.map((pid) => ({ pid, parent: Number(statOf(`/proc/${pid}`)[1]) }));
  const family = new Set([process.pid]);
  for (const member of family) for (const { pid, parent } of processes) if (parent === member) family.add(pid);
  return [...family];
}

/** Returns the fields after the name, which may contain spaces: the state, the parent, and more. */
function statOf(path: string): string[] {
  const text = textOf(`${path}/stat`);
  return text.slice(text.lastIndexOf(')') + 2).split(' ');
}

const namesIn = (folder: string): string[] => unlessGone(() => readdirSync(folder)) ?? [];
const textOf = (file: string): string => unlessGone(() => readFileSync(file, 'latin1')) ?? '';

function unlessGone<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch {
    return undefined;
  }
}
