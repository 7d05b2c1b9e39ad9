/** Workloads of jobs. */
import type { Job, JobSchedule } from '@quorate/service';
import { atOnce, countdown } from '../workload.js';
import type { Service } from './setup.js';

export async function jobs({ coordinator, open, size, measure }: Service): Promise<void> {
  let runs = countdown(size);
  const schedule = (instance: typeof coordinator, prefix: string, when: (index: number) => JobSchedule) =>
    atOnce(size, async (i) => instance.job(prefix + i, when(i), () => runs.tick()));
  const each = (all: readonly Job[], call: (job: Job) => Promise<unknown>) => Promise.all(all.map(call));
  const yearly = (i: number): string => `${i % 60} ${Math.floor(i / 60) % 24} 29 2 *`;
  const past = new Date();
  const [single] = await measure('job, all due at once', () => Promise.all([schedule(coordinator, 'once', () => past), runs.done]));
  await measure('job.stop', () => each(single, (job) => job.stop()));

  const all = await measure('job, by cron, and job.pause', async () => {
    const scheduled = await schedule(coordinator, 'n', yearly);
    await each(scheduled, (job) => job.pause());
    return scheduled;
  });
  const other = await open();
  await schedule(other, 'n', yearly);
  await measure('job.resume', () => each(all, (job) => job.resume()));
  runs = countdown(size);
  await measure('job.runNow, two instances', () => Promise.all([each(all, (job) => job.runNow()), runs.done]));
  for (const call of ['isPaused', 'lastRun', 'history'] as const) await measure(`job.${call}`, () => each(all, (job) => job[call]()));
  await measure('job.runNow, one job', () => atOnce(size, () => coordinator.job('n0').runNow()));
  await measure('close', () => other.close());
  await measure('job.delete', () => each(all, (job) => job.delete()));
}
