/** Judges the retries, time limits and orders of one job by docs/service/jobs.md. */
import { MINUTE_MS } from '../../harness/cron-oracle.ts';
import { SAFE_BLOCK_MS } from '../../harness/leaping-world.ts';
import { hasFailed, iso, type Order, overlaps, type Run } from './chronicle.ts';
import { type JobLife, PROMPT_MS } from './job-life.ts';

/** The share by which a pause may be longer. */
const JITTER = 0.25;

/** @throws Violated */
export function judgeOptions(life: JobLife): void {
  for (const [index, run] of life.runs.entries()) {
    judgePause(life, run);
    judgeTimeout(life, run);
    if (hasFailed(run)) judgeRetry(life, run, life.runs[index + 1]);
  }
  judgeRequestedRuns(life);
  for (const order of life.orders.filter(({ isDone }) => isDone)) {
    if (order.kind === 'runNow') judgeRequest(life, order);
    if (order.kind === 'resume') judgeResumption(life, order);
  }
  judgeHistory(life);
}

/**
 * Only a request begins a run during a pause. Its times run afterwards only with `catchUp`, or
 * within a minute if no instance may have been free to skip them (`JobHandle.resume`).
 */
function judgePause(life: JobLife, { isRequested, claimedMs, fromMs, scheduledAtMs, attempt }: Run): void {
  if (isRequested) return;
  life.check(!life.isPaused(claimedMs, fromMs), 'Paused', `has begun a run at ${iso(fromMs)}, during a pause`);
  if (life.job.catchUp !== false || attempt > 1 || life.isTroubled(fromMs - PROMPT_MS, fromMs)) return;
  const skippedByMs = scheduledAtMs + PROMPT_MS;
  if (claimedMs - scheduledAtMs <= MINUTE_MS && !life.isCalm(scheduledAtMs, skippedByMs)) return;
  const isHeld = life.isPaused(scheduledAtMs, skippedByMs);
  life.check(!isHeld, 'Paused', `has run for ${iso(scheduledAtMs)}, which fell into a pause`);
}

function judgeTimeout(life: JobLife, { fromMs, toMs, end }: Run): void {
  const { timeoutMs = Infinity } = life.job;
  const what = `its run of ${iso(fromMs)} after ${toMs - fromMs} ms`;
  if (end === 'timedOut') life.check(toMs - fromMs >= timeoutMs, 'Timeout', `has aborted ${what}`);
  if (end !== 'killed' && !life.isTroubled(fromMs, toMs)) life.check(toMs - fromMs <= timeoutMs, 'Timeout', `has ended ${what}`);
}

/** A failure is tried again while attempts are left, after its pause, and no later than it must. */
function judgeRetry(life: JobLife, run: Run, next: Run | undefined): void {
  const { attempts = 1, backoff: { firstMs = 0, maxMs = 0 } = {}, catchUp } = life.job;
  const failures = life.attemptsUpTo(run).filter(hasFailed);
  // A failure that was not recorded counts as an interruption.
  if (!failures.every((failure) => life.isRecorded(failure))) return;
  const what = `its run for ${iso(run.scheduledAtMs)} after attempt ${run.attempt}`;
  const isRepeated = next?.scheduledAtMs === run.scheduledAtMs && next.attempt > run.attempt;
  if (failures.length >= attempts || run.pauseMs === Infinity) return life.check(!isRepeated, 'Retries', `repeats ${what}`);
  const grownMs = firstMs * 2 ** (failures.length - 1);
  const earliestMs = run.toMs + (run.pauseMs ?? Math.min(maxMs, grownMs));
  const latestMs = run.toMs + (run.pauseMs ?? Math.min(maxMs, grownMs) * (1 + JITTER));
  const nextMs = next?.fromMs ?? life.ending.endMs;
  if (life.isCalm(latestMs, latestMs + PROMPT_MS) && life.isCalm(run.fromMs, latestMs) && !life.mayBePaused(latestMs, latestMs + PROMPT_MS))
    life.check(nextMs <= latestMs + PROMPT_MS, 'Retries', `has not repeated ${what} by ${iso(latestMs)}`);
  if (life.hasWrongClock(run.fromMs, nextMs)) return;
  if (isRepeated) return life.check(next.isRequested || nextMs >= earliestMs, 'Backoff', `repeats ${what} before ${iso(earliestMs)}`);
  if (life.hasLostClaim(run.toMs, nextMs) || (next === undefined && life.record === undefined)) return;
  const isOvertaken = next?.isRequested === false && catchUp !== 'all';
  life.check(isOvertaken, 'Retries', `has dropped ${what}`);
}

/** Each requested run has a request of its own, which no earlier one has served. */
function judgeRequestedRuns(life: JobLife): void {
  let requests = life.orders.filter(({ kind }) => kind === 'runNow');
  for (const { fromMs, claimedMs } of life.runs.filter(({ isRequested }) => isRequested)) {
    const [first] = requests.filter((request) => request.fromMs <= fromMs).sort((a, b) => a.toMs - b.toMs);
    life.check(first !== undefined, 'Unrequested', `has begun a run at ${iso(fromMs)} for no request`);
    requests = requests.filter((request) => request !== first && request.toMs >= claimedMs);
  }
}

/** A run begins after each request, as soon as the job is free. */
function judgeRequest(life: JobLife, { fromMs, toMs }: Order): void {
  const startMs = life.runs.find((run) => run.fromMs >= fromMs)?.fromMs ?? Infinity;
  const freeMs = life.freeAt(toMs);
  const isOwed = life.isCalm(fromMs, freeMs + PROMPT_MS)
    ? startMs > freeMs + PROMPT_MS
    : startMs === Infinity && life.record !== undefined && !life.hasLostClaim(fromMs, Infinity);
  life.check(!isOwed, 'Requested', `has not run for the request of ${iso(fromMs)}`);
}

/** With `catchUp`, the last time of a pause runs at its end. */
function judgeResumption(life: JobLife, { fromMs, toMs }: Order): void {
  const { timetable } = life;
  const untilMs = toMs + PROMPT_MS;
  if (life.job.catchUp === false || timetable === undefined || life.mayBePaused(toMs + 1, untilMs)) return;
  const pausedMs = life.orders.findLast((order) => order.kind === 'pause' && order.toMs < fromMs)?.toMs ?? fromMs;
  const lastMs = timetable.times(Math.max(pausedMs, life.sinceMs), fromMs - 1).at(-1);
  if (lastMs === undefined || !life.isPaused(lastMs, fromMs - 1) || !life.isCalm(fromMs, untilMs) || life.hasWrongClock(0, toMs)) return;
  const isBusy = life.runs.some((run) => overlaps(run, fromMs, untilMs));
  life.check(isBusy || life.mayWaitForRetry(toMs), 'Resumed', `has not caught up ${iso(lastMs)} at ${iso(toMs)}`);
}

/** The history has the last attempts, each with its outcome. */
function judgeHistory(life: JobLife): void {
  const history = life.ending.histories.get(life.job);
  if (history === undefined || life.hasWrongClock(0, Infinity)) return;
  const oldestMs =
    history
      .filter(({ outcome }) => outcome !== 'skipped')
      .at(19)
      ?.scheduledAt.getTime() ?? -Infinity;
  for (const run of life.runs.slice(-5).filter(({ scheduledAtMs }) => scheduledAtMs > oldestMs)) {
    if ((run.end !== 'returned' && !hasFailed(run)) || !life.isRecorded(run) || !life.isCalm(run.toMs, run.toMs + SAFE_BLOCK_MS)) continue;
    const isShown = history.some(
      (entry) =>
        entry.outcome === (hasFailed(run) ? 'failed' : 'succeeded') &&
        entry.scheduledAt.getTime() === run.scheduledAtMs &&
        entry.attempt === run.attempt &&
        entry.isRequested === run.isRequested,
    );
    life.check(isShown, 'History', `does not show attempt ${run.attempt} of its run for ${iso(run.scheduledAtMs)}`);
  }
}
