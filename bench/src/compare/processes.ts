/** Reads the resource usage of processes from Linux's /proc. */
import { readdirSync, readFileSync } from 'node:fs';

/** Linux counts in hundredths of a second. */
const MS_PER_CLOCK_TICK = 10;
/**
 * The fields of /proc/PID/stat with the user and system time of a process, and of its children
 * that have ended. They are counted after the program name, which may contain spaces.
 */
const TIME_FIELDS = [11, 12, 13, 14];

/** Returns the processor time that the processes and their children have used together. */
export function processorMs(pids: readonly number[]): number {
  const children = pids.flatMap((pid) => readIfThere(`/proc/${pid}/task/${pid}/children`).match(/\d+/g) ?? []);
  return msOf([
    ...pids.map((pid) => readFileSync(`/proc/${pid}/stat`, 'utf8')),
    ...children.map((pid) => readIfThere(`/proc/${pid}/stat`)),
  ]);
}

/** Returns the CPU time of the threads in which these processes compile Java. */
export function compilingMs(pids: readonly number[]): number {
  const threads = pids.flatMap((pid) => readdirSync(`/proc/${pid}/task`).map((thread) => `/proc/${pid}/task/${thread}`));
  const compilers = threads.filter((thread) => /^C[12] Compiler/.test(readIfThere(`${thread}/comm`)));
  return msOf(compilers.map((thread) => readIfThere(`${thread}/stat`)));
}

function msOf(stats: readonly string[]): number {
  let ticks = 0;
  for (const stat of stats) {
    const fields = stat.replace(/^.*\) /s, '').split(' ');
    for (const index of TIME_FIELDS) ticks += Number(fields[index] ?? 0);
  }
  return ticks * MS_PER_CLOCK_TICK;
}

/** Returns an empty string if the file is gone, because a child may end at any time. */
function readIfThere(path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return '';
  }
}

export function residentBytes(pid: number): number {
  return statusBytes(pid, /^VmRSS:\s*(\d+) kB/m);
}

/** Returns the most resident memory that a process has had. */
export function peakResidentBytes(pid: number): number {
  return statusBytes(pid, /^VmHWM:\s*(\d+) kB/m);
}

function statusBytes(pid: number, line: RegExp): number {
  return Number(line.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1]) * 1024;
}
