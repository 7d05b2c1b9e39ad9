/** Finds the jobs whose last time was missed, has failed or hangs. */
import { inBatches } from '@quorate/client/internal';
import { joinPath } from '@quorate/protocol';
import { speltName } from '@quorate/recipes/internal';
import type { Job, Warning } from '../answers.js';
import type { Reader } from '../reader.js';
import { readJob } from './jobs.js';

/** The number of jobs that have a warning of their own. */
const WARNINGS_MAX = 10;

/** @param roots the roots of the coordinators. */
export async function readJobWarnings(reader: Reader, roots: readonly string[]): Promise<Warning[]> {
  const warnings: Warning[] = [];
  let unread = 0;
  for (const folder of roots.map((root) => joinPath(root, 'jobs'))) {
    const { names = [], count = 0 } = (await reader.list(folder)) ?? {};
    const jobs = await inBatches(names.toSorted(), (name) => readJob(reader, joinPath(folder, name), speltName(name)));
    warnings.push(...jobs.flatMap((job) => (job && warningOf(job)) ?? []));
    unread += count - names.length;
  }
  const further = warnings.splice(WARNINGS_MAX).length;
  if (further > 0) warnings.push({ text: `${further} more of the jobs are in trouble.`, advice: 'The view Jobs shows them.' });
  if (unread > 0)
    warnings.push({ text: `${unread} of the jobs are not checked here.`, advice: 'Alert on the metric of their last success.' });
  return warnings;
}

function warningOf({ name, path, isOverdue, isHanging, pausedAtMs, nextAtMs, missed, lastRun: run }: Job): Warning | undefined {
  // Whoever has paused a job knows of its trouble.
  if (pausedAtMs !== undefined && !isHanging) return undefined;
  const warning = (text: string, advice: string): Warning => ({ text: `The job ${JSON.stringify(name)} ${text}.`, advice, job: path });
  if (isOverdue)
    return warning(
      `was due at ${utc(nextAtMs ?? run?.retryAtMs ?? 0)}, and no instance has taken it`,
      `Start an instance that schedules it. If the job was removed for good, delete ${path}.`,
    );
  if (missed !== undefined && missed.reason !== 'paused') {
    const failure = run?.outcome === 'failed' ? ` Its last run has failed: ${firstLine(run.error)}` : '';
    return warning(`did not run at ${utc(missed.lastScheduledAtMs)}`, `That time was skipped: ${missed.explanation}.${failure}`);
  }
  if (run === undefined) return undefined;
  const where = `at ${utc(run.startedAtMs)} on ${run.instance}`;
  if (isHanging) return warning(`seems to hang: it began ${where}`, 'No other run begins until this one ends, or its instance stops.');
  const retry = run.retryAtMs === undefined ? '' : `, and is tried again at ${utc(run.retryAtMs)}`;
  if (run.outcome === 'failed') return warning(`has failed ${where}${retry}`, firstLine(run.error));
  if (run.outcome !== 'interrupted') return undefined;
  const why = run.endedAtMs === undefined ? 'Its instance has died, or has lost its session.' : firstLine(run.error ?? run.cause);
  return warning(`began ${where}, and was interrupted`, why);
}

function utc(atMs: number): string {
  return new Date(atMs).toISOString().replace(/T(.{8}).*/, ' $1 UTC');
}

function firstLine(text = 'Its log says more.'): string {
  return text.replace(/\n.*/s, '');
}
