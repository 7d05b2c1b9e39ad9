/** The checks excuse only what they have measured. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { setTimeout as pause } from 'node:timers/promises';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { FairTime } from '../harness/fair-time.ts';
import { nowMs, StallMeter } from '../harness/stall-meter.ts';
import { IS_LINUX } from '../harness/system.ts';
import { ownFamily, threadsOf } from '../harness/thread-times.ts';
import { until } from '../harness/until.ts';
import { isAboutStalledHost } from '../real/coordinator-processes/complaints.ts';

/** Starts a process that sleeps, and returns its pid. */
async function sleeper(): Promise<number> {
  const child = spawn('sh', ['-c', 'echo; exec sleep 600']);
  onTestFinished(() => void child.kill('SIGKILL'));
  await once(child.stdout, 'data');
  return Number(child.pid);
}

describe('the time of a deadline', () => {
  test.each([
    ['is that of the clock while threads sleep', { threads: 1, ran: 0, queued: 0 }, 102_000],
    ['leaves out the waits for a processor', { threads: 1, ran: 0.25, queued: 0.75 }, 27_000],
    ['goes on while many threads wait at once', { threads: 4, ran: 0.125, queued: 0.875 }, 50_000],
    ['is that of the clock if the threads take the processors from each other', { threads: 4, ran: 0.5, queued: 0.5 }, 102_000],
  ])('%s', (_, { threads, ran, queued }, expectedMs) => {
    let clockMs = 0;
    const clock = vi.spyOn(performance, 'now').mockImplementation(() => clockMs);
    onTestFinished(() => clock.mockRestore());
    const time = new FairTime(() =>
      Array.from({ length: threads }, (_, index) => ({ path: String(index), ranMs: ran * clockMs, queuedMs: queued * clockMs })),
    );
    for (; clockMs < 102_000; clockMs += 2_000) time.elapsedMs();
    expect(time.elapsedMs()).toBe(expectedMs);
  });

  test('ends a wait for something that never happens', async () => {
    await expect(until('never', () => false, 100)).rejects.toThrow('timed out after 100 ms waiting until never');
  });

  test.runIf(IS_LINUX)('is about the threads of this process and of its children', async () => {
    const pid = await sleeper();
    expect(ownFamily()).toContain(pid);
    expect(ownFamily()).not.toContain(process.ppid);
    expect(threadsOf(process.pid)[0]?.ranMs).toBeGreaterThan(0);
  });
});

test.runIf(IS_LINUX)('a stopped process has a stall at that time, and one that sleeps has none', async () => {
  const [stopped, sleeping] = [await sleeper(), await sleeper()];
  using meter = new StallMeter(() => [stopped, sleeping]);
  const beganMs = nowMs();
  process.kill(stopped, 'SIGSTOP');
  await until('the stall is seen', () => meter.stalledMs(stopped, { fromMs: beganMs, toMs: nowMs() }) > 500);
  const fromMs = nowMs();
  await pause(500);
  const span = { fromMs, toMs: nowMs() };
  expect(meter.stalledMs(stopped, span)).toBeGreaterThan(450);
  expect(meter.stalledMs(sleeping, span)).toBeLessThan(meter.stalledMs(stopped, span) / 2);
  expect(meter.stalledMs(stopped, { fromMs: 0, toMs: beganMs - 60_000 })).toBe(0);
});

test.each([
  ['process 1 that runs the server does not answer', { 1: 1_300 }, true],
  ['process 1 that runs the server does not answer', { 1: 1_200, 2: 3_000, 3: 3_000 }, false],
  ['the process that runs the server does not answer', { 1: 1_300 }, true],
  ['the process that runs the server does not answer', { 3: 3_000 }, false],
  ['the server has failed', { 1: 3_000, 2: 3_000 }, false],
])('"%s" from process 2, with the stalls %o, is excused: %s', (message, stalls: Record<number, number>, isExcused) => {
  const hosts = [{ type: 'hosts', pid: 1, atMs: 0 }] as const;
  const meter = { stalledMs: (pid: number) => stalls[pid] ?? 0 };
  expect(isAboutStalledHost({ type: 'complains', message, pid: 2, atMs: 9_000 }, hosts, meter)).toBe(isExcused);
});
