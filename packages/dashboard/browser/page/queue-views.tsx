/** The lists of queues and of limiters. */
import type { ComponentChildren, JSX } from 'preact';
import type { Queue } from '../../src/answers/coordination.js';
import type { KeyUse, Limit, Limiter, Summarized, TaskQueue, TaskState } from '../../src/answers/queues.js';
import { linkTo } from './address.js';
import { Badge, PathLink, Table, When } from './parts.js';
import { counted, duration } from './words.js';

export function Queues({ rows }: { readonly rows: readonly (TaskQueue | Queue)[] }): JSX.Element {
  const [ours, recipes] = [rows.filter((row) => 'counts' in row), rows.filter((row) => 'length' in row)];
  const columns: Record<string, (queue: Queue) => ComponentChildren> = {
    Queue: ({ path }) => <PathLink path={path} />,
    Length: ({ length }) => counted(length, 'item'),
    Claimed: ({ claimed }) => claimed?.toLocaleString(),
  };
  return (
    <>
      {ours.length > 0 && <TaskQueues rows={ours} />}
      {ours.length > 0 && recipes.length > 0 && <h2>Queues of recipes</h2>}
      {recipes.length > 0 && <Table rows={recipes} keyOf={({ path }) => path} columns={columns} />}
    </>
  );
}

function TaskQueues({ rows }: { readonly rows: readonly TaskQueue[] }): JSX.Element {
  const countOf =
    (state: TaskState) =>
    ({ counts: { [state]: count }, isReadable }: TaskQueue): ComponentChildren =>
      isReadable && (count > 0 && isStuck(state) ? <Badge tone="red">{count.toLocaleString()}</Badge> : count.toLocaleString());
  const columns: Record<string, (queue: TaskQueue) => ComponentChildren> = {
    Queue: ({ path, name }) => (
      <a href={linkTo('queues', { path })}>
        <bdi>{name || '""'}</bdi>
      </a>
    ),
    State: (queue) => <State queue={queue} />,
    Waiting: countOf('waiting'),
    Oldest: ({ oldestAtMs }) => oldestAtMs !== undefined && <When atMs={oldestAtMs} />,
    Deferred: countOf('deferred'),
    Running: countOf('running'),
    Failed: countOf('failed'),
    Rejected: countOf('rejected'),
  };
  return <Table rows={rows} keyOf={({ path }) => path} columns={columns} />;
}

export function State({ queue }: { readonly queue: TaskQueue }): JSX.Element {
  const { isPaused, workerCount, counts } = queue;
  return (
    <>
      {isPaused && <Badge tone="amber">paused</Badge>}{' '}
      {staleness(queue) ??
        (workerCount > 0 ? counted(workerCount, 'worker') : <Badge tone={counts.waiting > 0 ? 'amber' : 'muted'}>no worker</Badge>)}
    </>
  );
}

/** Says why the figures cannot be trusted; undefined if they can. */
function staleness({ isReadable, reporter, reportedAtMs }: Summarized): JSX.Element | undefined {
  if (!isReadable) return <Badge tone="amber">reported by a later release: upgrade this dashboard</Badge>;
  if (reporter !== undefined) return undefined;
  return (
    <>
      <Badge tone="amber">no instance has it open</Badge>{' '}
      <small>
        last reported <When atMs={reportedAtMs} />
      </small>
    </>
  );
}

export function Limiters({ rows }: { readonly rows: readonly Limiter[] }): JSX.Element {
  const total = (count: number, { isLowerBound }: Limiter): string => `${isLowerBound ? 'at least ' : ''}${count.toLocaleString()}`;
  const columns: Record<string, (limiter: Limiter) => ComponentChildren> = {
    Limiter: (limiter) => (
      <>
        <PathLink path={limiter.path}>{limiter.name || '""'}</PathLink> {staleness(limiter)}
      </>
    ),
    Limit: ({ limit }) => wordsOf(limit),
    Running: (limiter) => total(limiter.running, limiter),
    Waiting: (limiter) => total(limiter.waiting, limiter),
    Use: ({ keys, keyCount, limit }) => (
      <ul>
        {keys.map((use, at) => (
          <li key={at}>
            {use.key !== undefined && <bdi>{use.key}: </bdi>}
            {useOf(use, limit)} {use.waiting > 0 && <Badge tone="amber">{use.waiting.toLocaleString()} waiting</Badge>}
          </li>
        ))}
        {keyCount > keys.length && <li class="muted">and {counted(keyCount - keys.length, 'further key')}</li>}
        {keyCount === 0 && <li class="muted">idle</li>}
      </ul>
    ),
    'Calls so far': ({ calls }) => calls.toLocaleString(),
  };
  return <Table rows={rows} keyOf={({ path }) => path} columns={columns} />;
}

function useOf({ running, spent }: KeyUse, { atOnce, rate }: Limit): string {
  const starts = rate === undefined ? '' : `, ${spent} of ${counted(rate.count, 'start')}`;
  return `${running}${atOnce === undefined ? '' : ` of ${atOnce}`} running${starts}`;
}

export function wordsOf({ atOnce, rate }: Limit): string {
  return [atOnce && `${atOnce} at once`, rate && `${counted(rate.count, 'start')} in ${duration(rate.perMs)}`].filter(Boolean).join(', ');
}

/** Returns true if a task in this state waits for a person. */
export function isStuck(state: TaskState): boolean {
  return state === 'failed' || state === 'rejected';
}
