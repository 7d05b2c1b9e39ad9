/** The list of jobs, and the history of one. */
import type { ComponentChildren, JSX } from 'preact';
import { useContext } from 'preact/hooks';
import type { Job, JobDetail, JobRun, Skip } from '../../src/answers.js';
import { get, usePoll } from './api.js';
import { Badge, JobLink, PathLink, Shared, Table, type Tone, Trouble, When } from './parts.js';
import { counted, duration, localTime, zonedTime } from './words.js';

const OUTCOMES: Readonly<Record<string, Tone>> = { running: 'blue', succeeded: 'green', failed: 'red', interrupted: 'amber' };

export function Jobs({ rows }: { readonly rows: readonly Job[] }): JSX.Element {
  const columns: Record<string, (job: Job) => ComponentChildren> = {
    Job: ({ path, name }) => <JobLink path={path}>{name}</JobLink>,
    Schedule: (job) => <Schedule job={job} />,
    'Last run': ({ lastRun: run }) =>
      run === undefined ? (
        <span class="muted">never</span>
      ) : (
        <>
          <When atMs={run.startedAtMs} /> on <bdi>{run.instance}</bdi>
        </>
      ),
    Outcome: ({ lastRun: run, missed, isHanging, skipped, isLowerBound }) => (
      <>
        {missed && (
          <p>
            <Badge tone="amber">missed</Badge> <When atMs={missed.lastScheduledAtMs} />: {missed.explanation}
          </p>
        )}
        {run && missed && <small>before that: </small>}
        {run && <Outcome run={run} isHanging={isHanging} />}
        {skipped > 0 && !missed && <small> · {times(skipped, isLowerBound)} skipped in all</small>}
        {run?.error !== undefined && <pre>{run.error}</pre>}
      </>
    ),
    'Next run': (job) => <NextRun job={job} />,
  };
  return <Table rows={rows} keyOf={({ path }) => path} columns={columns} />;
}

export function JobView({ path }: { readonly path: string }): JSX.Element {
  const polled = usePoll(path, 1_000, () => get<JobDetail>('job', { path }));
  const { data: job } = polled;
  if (job === undefined) return <Trouble of={polled} />;
  const columns: Record<string, (entry: JobRun | Skip) => ComponentChildren> = {
    'Scheduled for': (entry) => (
      <>
        <time>{zonedTime(entry.scheduledAtMs, job.timeZone)}</time>
        {'count' in entry && entry.lastScheduledAtMs > entry.scheduledAtMs && (
          <p>
            <time>to {zonedTime(entry.lastScheduledAtMs, job.timeZone)}</time>
          </p>
        )}
      </>
    ),
    Outcome: (entry) => ('count' in entry ? <Skipped skip={entry} /> : <Outcome run={entry} isHanging={job.isHanging} />),
    Details: (entry) => ('count' in entry ? entry.explanation : <Details run={entry} />),
  };
  return (
    <>
      <Trouble of={polled} />
      <h2>
        Job <bdi>{job.name}</bdi>
      </h2>
      <dl class="facts">
        <div>
          <dt>Schedule</dt>
          <dd>
            <Schedule job={job} />
          </dd>
        </div>
        <div>
          <dt>Last success</dt>
          <dd>{job.succeededAtMs === undefined ? 'none is known' : <When atMs={job.succeededAtMs} />}</dd>
        </div>
        <div>
          <dt>Next run</dt>
          <dd>
            <NextRun job={job} />
          </dd>
        </div>
        <div>
          <dt>Znode</dt>
          <dd>
            <PathLink path={path} />
          </dd>
        </div>
      </dl>
      {job.history.length === 0 ? (
        <p class="empty">It has not been due yet.</p>
      ) : (
        <Table rows={job.history} keyOf={(entry) => `${entry.scheduledAtMs} ${'attempt' in entry && entry.attempt}`} columns={columns} />
      )}
    </>
  );
}

function Schedule({ job: { schedule, timeZone } }: { readonly job: Job }): JSX.Element {
  return (
    <>
      <code>{schedule}</code> <small>{timeZone}</small>
    </>
  );
}

function NextRun({ job: { nextAtMs, isOverdue } }: { readonly job: Job }): JSX.Element {
  return (
    <>
      {nextAtMs !== undefined && <When atMs={nextAtMs} />} {isOverdue && <Badge tone="amber">overdue: no instance schedules it</Badge>}
    </>
  );
}

function Outcome({ run, isHanging }: { readonly run: JobRun; readonly isHanging: boolean }): JSX.Element {
  const { outcome, startedAtMs, endedAtMs, attempt } = run;
  const { nowMs } = useContext(Shared);
  const facts = [
    endedAtMs !== undefined && `after ${duration(endedAtMs - startedAtMs)}`,
    outcome === 'running' && `for ${duration(nowMs - startedAtMs)}`,
    attempt > 1 && `attempt ${attempt}`,
  ];
  const hangs = isHanging && outcome === 'running';
  return (
    <>
      <Badge tone={hangs ? 'amber' : (OUTCOMES[outcome] ?? 'muted')}>{hangs ? 'seems to hang' : outcome}</Badge>{' '}
      <small>{facts.filter(Boolean).join(' · ')}</small>
    </>
  );
}

function Skipped({ skip: { count, isLowerBound } }: { readonly skip: Skip }): JSX.Element {
  return (
    <>
      <Badge tone="amber">skipped</Badge> {count > 1 && <small>{times(count, isLowerBound)}</small>}
    </>
  );
}

function Details({
  run: { instance, scheduledAtMs, startedAtMs, endedAtMs, outcome, error, cause, stack },
}: {
  readonly run: JobRun;
}): JSX.Element {
  const lateMs = startedAtMs - scheduledAtMs;
  const lines = [error, ...(cause?.split('\n').map((line) => `caused by ${line}`) ?? [])].filter((line) => line !== undefined);
  return (
    <>
      <span title={`began at ${localTime(startedAtMs)}`}>
        on <bdi>{instance}</bdi>
        {lateMs >= 1_000 && `, ${duration(lateMs)} late`}
        {outcome === 'interrupted' && endedAtMs === undefined && ', which has died or lost its session'}
      </span>
      {lines.length > 0 && <pre>{lines.join('\n')}</pre>}
      {stack !== undefined && (
        <details>
          <summary>Stack</summary>
          <pre>{stack}</pre>
        </details>
      )}
    </>
  );
}

function times(count: number, isLowerBound: boolean): string {
  return `${isLowerBound ? 'at least ' : ''}${counted(count, 'time')}`;
}
