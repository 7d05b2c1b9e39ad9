/** Finds the jobs, queues and limiters that need a person. */
import { inBatches } from '@quorate/client/internal';
import { joinPath } from '@quorate/protocol';
import { speltName } from '@quorate/recipes/internal';
import type { Job } from '../answers/coordination.js';
import type { Warning } from '../answers/health.js';
import type { Summarized, TaskQueue } from '../answers/queues.js';
import type { Reader } from '../reader.js';
import { readJob } from './jobs.js';
import { readLimiter, readTaskQueue } from './summaries.js';

/** The number of jobs, of queues and of limiters that have warnings of their own. */
const WARNED_MAX = 10;

/**
 * The times without a start after which a queue stands still: with no worker, and with one. The
 * latter grows by the `perMs` of its rate. A paused or empty queue does not stand still.
 */
const UNATTENDED_MS = 60_000;
const STALLED_MS = 5 * 60_000;

/** The share of its memory from which on a queue or a limiter gets a warning. */
const MEMORY_SHARE = 0.7;

/** A folder of a coordinator. */
interface Kind {
  readonly folder: string;
  readonly view: string;
  readonly metric: string;
  warningsOf(reader: Reader, path: string, name: string): Promise<(Warning | undefined)[]>;
}

const KINDS: readonly Kind[] = [
  {
    folder: 'jobs',
    view: 'Jobs',
    metric: 'their last success',
    async warningsOf(reader, path, name) {
      const job = await readJob(reader, path, speltName(name));
      return [job && jobWarning(job)];
    },
  },
  {
    folder: 'queues',
    view: 'Queues',
    metric: 'their oldest task',
    async warningsOf(reader, path) {
      const queue = await readTaskQueue(reader, path);
      if (queue === undefined) return [];
      const found = [standstillWarning(queue, reader.client.clock.wallNow()), failureWarning(queue), memoryWarning('queue', queue)];
      return found.map((warning) => warning && { ...warning, queue: path });
    },
  },
  {
    folder: 'limiters',
    view: 'Limiters',
    metric: 'their memory',
    async warningsOf(reader, path) {
      const limiter = await readLimiter(reader, path);
      return [limiter && memoryWarning('limiter', limiter)];
    },
  },
];

/** @param roots the roots of the coordinators. */
export async function readWarnings(reader: Reader, roots: readonly string[]): Promise<Warning[]> {
  return (await Promise.all(KINDS.map((kind) => readKind(reader, roots, kind)))).flat();
}

async function readKind(reader: Reader, roots: readonly string[], { folder, view, metric, warningsOf }: Kind): Promise<Warning[]> {
  const troubled: Warning[][] = [];
  let unread = 0;
  for (const parent of roots.map((root) => joinPath(root, folder))) {
    const { names = [], count = 0 } = (await reader.list(parent)) ?? {};
    const found = await inBatches(names.toSorted(), (name) => warningsOf(reader, joinPath(parent, name), name));
    troubled.push(...found.map((own) => own.filter((warning) => warning !== undefined)).filter(({ length }) => length > 0));
    unread += count - names.length;
  }
  const further = troubled.splice(WARNED_MAX).length;
  const warnings = troubled.flat();
  if (further > 0) warnings.push({ text: `${further} more of the ${folder} are in trouble.`, advice: `The view ${view} shows them.` });
  if (unread > 0) warnings.push({ text: `${unread} of the ${folder} are not checked here.`, advice: `Alert on the metric of ${metric}.` });
  return warnings;
}

function standstillWarning(queue: TaskQueue, nowMs: number): Warning | undefined {
  const { name, counts, reporter, reportedAtMs, lastStartAtMs, limit } = queue;
  // If the last instance has died, nobody has given its tasks back.
  const oldestAtMs = queue.oldestAtMs ?? (reporter === undefined && counts.running > 0 ? reportedAtMs : undefined);
  if (queue.isPaused || oldestAtMs === undefined) return undefined;
  const hasWorker = reporter !== undefined && queue.workerCount > 0;
  // The summary of a queue of version 1 has no start, but each start has changed it.
  const sinceMs = Math.max(oldestAtMs, lastStartAtMs ?? (hasWorker ? reportedAtMs : 0));
  if (nowMs - sinceMs < (hasWorker ? STALLED_MS + (limit.rate?.perMs ?? 0) : UNATTENDED_MS)) return undefined;
  const text = `The queue ${JSON.stringify(name)} stands still: tasks wait, and none has started since ${utc(sinceMs)}.`;
  if (!hasWorker) return { text, advice: 'It has no worker. Start an instance that works on it, or delete the queue if it is unused.' };
  if (counts.running > 0)
    return { text, advice: 'Its running tasks may hang. Cancel them, or give the workers timeoutMs or more concurrency.' };
  return { text, advice: 'A deferred task may hold up its key or the whole queue. Otherwise read the logs of the workers.' };
}

function failureWarning({ name, counts }: TaskQueue): Warning | undefined {
  const parts = (['failed', 'rejected'] as const)
    .filter((state) => counts[state] > 0)
    .map((state) => `${counts[state]} ${state} ${counts[state] === 1 ? 'task' : 'tasks'}`);
  if (parts.length === 0) return undefined;
  return {
    text: `The queue ${JSON.stringify(name)} has ${parts.join(' and ')}.`,
    advice: 'Mend the cause, and then retry or remove them.',
  };
}

function memoryWarning(kind: 'queue' | 'limiter', { name, memory }: Summarized): Warning | undefined {
  if (memory === undefined || memory.bytes < MEMORY_SHARE * memory.bytesMax) return undefined;
  const [used, all] = [memory.bytes, memory.bytesMax].map((bytes) => Math.round(bytes / 2 ** 20));
  const step = kind === 'queue' ? 'tasks. Add workers' : 'keys. Use fewer keys';
  return {
    text: `The ${kind} ${JSON.stringify(name)} takes ${used} of the ${all} MiB of memory that its smallest instance has for it.`,
    advice: `When that is used up, it refuses new ${step}, or give the instances more memory.`,
  };
}

function jobWarning({ name, path, isOverdue, isHanging, pausedAtMs, nextAtMs, missed, lastRun: run }: Job): Warning | undefined {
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
