/** Reads the resource usage of processes from Linux's /proc. */
import { readFileSync } from 'node:fs';

/** Linux counts in hundredths of a second. */
const MS_PER_CLOCK_TICK = 10;
/** Field indexes in /proc/PID/stat, counted after the program name, which may contain spaces. */
const USER_TIME = 11;
const SYSTEM_TIME = 12;

/** Returns the processor time that the processes have used together. */
export function processorMs(pids: readonly number[]): number {
  let ticks = 0;
  for (const pid of pids) {
    const stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
    const fields = stat.replace(/^.*\) /s, '').split(' ');
    ticks += Number(fields[USER_TIME]) + Number(fields[SYSTEM_TIME]);
  }
  return ticks * MS_PER_CLOCK_TICK;
}

export function residentBytes(pid: number): number {
  return Number(/^VmRSS:\s*(\d+) kB/m.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1]) * 1024;
}
