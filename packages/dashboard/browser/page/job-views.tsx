/** The list of jobs, and the history of one. */
import type { ComponentChildren, JSX } from 'preact';
import { useContext } from 'preact/hooks';
import type { Job, JobDetail, JobRun, Skip } from '../../src/answers/coordination.js';
import { get, post, usePoll } from './api.js';
import { Order } from './dialogs.js';
import { Badge, Facts, Failure, JobLink, PathLink, Shared, Table, type Tone, Trouble, When } from './parts.js';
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
  if (useContext(Shared).mayChange) columns.Action = (job) => <Orders job={job} />;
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
      <Facts
        of={{
          Schedule: <Schedule job={job} />,
          'Last success': job.succeededAtMs === undefined ? 'none is known' : <When atMs={job.succeededAtMs} />,
          'Next run': <NextRun job={job} />,
          Znode: <PathLink path={path} />,
        }}
      />
      <Orders job={job} onChanged={polled.again} />
      {job.history.length === 0 ? (
        <p class="empty">It has not been due yet.</p>
      ) : (
        <Table rows={job.history} keyOf={(entry) => `${entry.scheduledAtMs} ${'attempt' in entry && entry.attempt}`} columns={columns} />
      )}
    </>
  );
}

function Orders({ job, onChanged }: { readonly job: Job; readonly onChanged?: () => void }): JSX.Element {
  const { name, path, pausedAtMs, requestedAtMs } = job;
  const act = (route: string) => () => post(route, { path }).then(onChanged);
  // If somebody else gives the order, the keys close its dialog, which would now do the opposite.
  return (
    <div class="actions">
      {requestedAtMs === undefined ? (
        <Order key="run" verb="Run now" title={`Run the job ${name}`} act={act('run-job')}>
          It runs once, even during a pause, as soon as no other run goes on. If no instance schedules it, the request waits until one does,
          or until you withdraw it.
        </Order>
      ) : (
        <Order key="withdraw" verb="Withdraw" title={`Withdraw the request to run ${name}`} act={act('withdraw-run')}>
          If the run has begun by now, it goes on.
        </Order>
      )}
      {pausedAtMs === undefined ? (
        <Order key="pause" verb="Pause" title={`Pause the job ${name}`} act={act('pause-job')}>
          No scheduled time and no retry begins until it is resumed. A run that has begun goes on.
        </Order>
      ) : (
        <Order key="resume" verb="Resume" title={`Resume the job ${name}`} act={act('resume-job')}>
          If the job catches up, times that it has missed run now.
        </Order>
      )}
    </div>
  );
}

function Schedule({ job: { schedule = '', timeZone } }: { readonly job: Job }): JSX.Element {
  const [, everyMs, at = ''] = /^@every (\d+)ms$|^@at (.+)$/.exec(schedule) ?? [];
  if (everyMs !== undefined) return <span title={schedule}>every {duration(Number(everyMs))}</span>;
  if (!Number.isNaN(Date.parse(at))) return <span title={schedule}>once, at {zonedTime(Date.parse(at), timeZone)}</span>;
  return (
    <>
      <code>{schedule}</code> <small>{timeZone}</small>
    </>
  );
}

function NextRun({ job: { schedule, nextAtMs, isOverdue, pausedAtMs, requestedAtMs, lastRun } }: { readonly job: Job }): JSX.Element {
  return (
    <>
      {requestedAtMs !== undefined && (
        <p>
          <Badge tone="blue">requested</Badge> <When atMs={requestedAtMs} />
        </p>
      )}
      {pausedAtMs !== undefined ? (
        <p>
          <Badge tone="amber">paused</Badge> <When atMs={pausedAtMs} />
        </p>
      ) : (
        <>
          {lastRun?.retryAtMs !== undefined && (
            <p>
              <Badge tone="blue">attempt {lastRun.attempt + 1}</Badge> <When atMs={lastRun.retryAtMs} />
            </p>
          )}
          {nextAtMs !== undefined ? <When atMs={nextAtMs} /> : schedule !== undefined && <span class="muted">no further time</span>}{' '}
          {isOverdue && <Badge tone="amber">overdue: no instance schedules it</Badge>}
        </>
      )}
    </>
  );
}

function Outcome({ run, isHanging }: { readonly run: JobRun; readonly isHanging: boolean }): JSX.Element {
  const { outcome, startedAtMs, endedAtMs, attempt, isRequested } = run;
  const { nowMs } = useContext(Shared);
  const facts = [
    endedAtMs !== undefined && `after ${duration(endedAtMs - startedAtMs)}`,
    outcome === 'running' && `for ${duration(nowMs - startedAtMs)}`,
    attempt > 1 && `attempt ${attempt}`,
    isRequested && 'on request',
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

function Details({ run }: { readonly run: JobRun }): JSX.Element {
  const { instance, scheduledAtMs, startedAtMs, endedAtMs, outcome, attempt } = run;
  const lateMs = attempt === 1 ? startedAtMs - scheduledAtMs : 0;
  return (
    <>
      <span title={`began at ${localTime(startedAtMs)}`}>
        on <bdi>{instance}</bdi>
        {lateMs >= 1_000 && `, ${duration(lateMs)} late`}
        {outcome === 'interrupted' && endedAtMs === undefined && ', which has died or lost its session'}
      </span>
      <Failure of={run} />
    </>
  );
}

function times(count: number, isLowerBound: boolean): string {
  return `${isLowerBound ? 'at least ' : ''}${counted(count, 'time')}`;
}
