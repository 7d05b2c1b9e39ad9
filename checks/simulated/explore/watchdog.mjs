/**
 * A thread that kills its process if a seed hangs, or if the parent is gone. It counts processor
 * time, so a busy or sleeping computer causes no alarm.
 */
import { writeSync } from 'node:fs';
import { parentPort, workerData } from 'node:worker_threads';

const TICK_MS = 100;
/** The least that a tick counts, so that a seed which only waits is ended too. */
const IDLE_TICK_MS = TICK_MS / 10;
const STDERR = 2;

const { seedMsMax, parentPid } = workerData;
/** @type {string | undefined} */
let running;
let usedMs = 0;
let lastUsage = process.cpuUsage();

parentPort?.on('message', (name) => {
  running = name;
  usedMs = 0;
  lastUsage = process.cpuUsage();
});

setInterval(() => {
  const { user, system } = process.cpuUsage(lastUsage);
  lastUsage = process.cpuUsage();
  usedMs += Math.max((user + system) / 1_000, IDLE_TICK_MS);
  const hangs = running !== undefined && usedMs > seedMsMax;
  // The console of a thread needs the main thread.
  if (hangs) writeSync(STDERR, `${running} hangs: it has used up its ${seedMsMax / 1_000} s\n`);
  if (hangs || process.ppid !== parentPid) process.kill(process.pid, 'SIGKILL');
}, TICK_MS);
