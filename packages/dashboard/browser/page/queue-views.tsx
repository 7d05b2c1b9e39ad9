/** The lists of queues and of limiters, and the tasks of one queue. */
import type { ComponentChildren, JSX } from 'preact';
import { useContext, useState } from 'preact/hooks';
import type { Queue } from '../../src/answers/coordination.js';
import type {
  FoundTask,
  KeyUse,
  Limit,
  Limiter,
  Summarized,
  Task,
  TaskQueue,
  TaskQueueDetail,
  TaskState,
} from '../../src/answers/queues.js';
import { linkTo } from './address.js';
import { get, post, usePoll } from './api.js';
import { Order } from './dialogs.js';
import { Badge, Facts, Failure, PathLink, SessionLink, Shared, Table, Trouble, When } from './parts.js';
import { counted, duration, size } from './words.js';

/** The number of tasks that one call of the API changes. */
const ORDER_TASKS_MAX = 1_000;

/** The parts of a queue's page: their heading, that of the time, and which tasks they show. */
const STATES: Readonly<Record<TaskState, readonly [string, string, string]>> = {
  failed: ['Failed', 'Failed', 'newest'],
  rejected: ['Rejected', 'Rejected', 'newest'],
  running: ['Running', 'Began', 'oldest'],
  waiting: ['Waiting', 'Waits since', 'oldest'],
  deferred: ['Deferred', 'Due', 'newest'],
};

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

export function QueueView({ path }: { readonly path: string }): JSX.Element {
  const polled = usePoll(path, 1_000, () => get<TaskQueueDetail>('queue', { path }));
  const { data: queue, again } = polled;
  if (queue === undefined) return <Trouble of={polled} />;
  const { name, reporter, isPaused, workers, workerCount, counts } = queue;
  const states = (Object.keys(STATES) as TaskState[]).filter((state) => counts[state] > 0);
  const act = (route: string) => () => post(route, { path }).then(again);
  return (
    <>
      <Trouble of={polled} />
      <h2>
        Queue <bdi>{name}</bdi>
      </h2>
      {reporter === undefined && (
        <p class="notice amber" role="status">
          No instance has this queue open. No task runs, these figures may be old, and nothing can be changed until one opens it.
        </p>
      )}
      <Facts
        of={{
          State: <State queue={queue} />,
          Workers: reporter !== undefined && workerCount > 0 && (
            <ul>
              {workers.map(({ path: member, session, instance, running, concurrency }) => (
                <li key={member}>
                  <SessionLink id={session}>{instance}</SessionLink>{' '}
                  <small>{concurrency === 0 ? `stops, and still runs ${running}` : `runs ${running} of ${concurrency}`}</small>
                </li>
              ))}
              {workerCount > workers.length && <li class="muted">and {(workerCount - workers.length).toLocaleString()} more</li>}
            </ul>
          ),
          Limit: wordsOf(queue.limit),
          Size: size(queue.bytes),
          Znode: <PathLink path={path} />,
        }}
      />
      {reporter !== undefined && queue.isReadable && (
        <div class="actions">
          {isPaused ? (
            <Order key="resume" verb="Resume" title={`Resume the queue ${name}`} act={act('resume-queue')}>
              Its workers get tasks again.
            </Order>
          ) : (
            <Order key="pause" verb="Pause" title={`Pause the queue ${name}`} act={act('pause-queue')}>
              No worker gets a further task until it is resumed. Running tasks go on, and tasks can still be added.
            </Order>
          )}
        </div>
      )}
      {reporter !== undefined && queue.isReadable && <Search key={path} queue={queue} onChanged={again} />}
      {states.map((state) => (
        <Tasks key={state} queue={queue} state={state} onChanged={again} />
      ))}
      {states.length === 0 && queue.isReadable && <p class="empty">It has no task.</p>}
    </>
  );
}

interface TasksProps {
  readonly queue: TaskQueueDetail;
  readonly state: TaskState;
  readonly onChanged: () => void;
}

function Search({ queue, onChanged }: Omit<TasksProps, 'state'>): JSX.Element {
  const [typed, setTyped] = useState('');
  const [found, setFound] = useState<FoundTask | Error>();
  const find = (id: string): void => void get<FoundTask>('task', { path: queue.path, id }).then(setFound, setFound);
  const submit = (event: Event): void => {
    event.preventDefault();
    setFound(undefined);
    find(typed);
  };
  const findAgain = ({ id }: Task): void => {
    find(id);
    onChanged();
  };
  return (
    <section class="search" aria-label="Search">
      <div class="bar">
        <form onSubmit={submit}>
          <input
            aria-label="Id of a task"
            placeholder="Id of a task"
            required
            spellcheck={false}
            autocapitalize="off"
            value={typed}
            onInput={({ currentTarget }) => setTyped(currentTarget.value)}
          />
          <button type="submit">Find</button>
        </form>
      </div>
      {found instanceof Error ? (
        <p class="notice amber" role="status">
          {found.message}
        </p>
      ) : (
        found !== undefined && (
          <>
            <h3>
              Found <small>a {found.state} task</small>
            </h3>
            <TaskTable queue={queue} state={found.state} rows={[found]} onChanged={() => findAgain(found)} />
          </>
        )
      )}
    </section>
  );
}

function Tasks({ queue, state, onChanged }: TasksProps): JSX.Element {
  const { path, counts, tasks, reporter } = queue;
  const [heading, , shown] = STATES[state];
  const [rows, count] = [tasks[state], counts[state]];
  const mayChange = useContext(Shared).mayChange && reporter !== undefined && isStuck(state);
  const changeAll = async (route: string): Promise<void> => {
    for (let left = count; left > 0; left -= ORDER_TASKS_MAX) await post(route, { path, state, count: Math.min(left, ORDER_TASKS_MAX) });
    onChanged();
  };
  return (
    <>
      <div class="bar">
        <h3>
          {heading}{' '}
          <small>
            {count > rows.length && `the ${shown} ${rows.length} of `}
            {counted(count, 'task')}
          </small>
        </h3>
        {mayChange && <Mending what={counted(count, `${state} task`)} suffix=" all" act={changeAll} />}
      </div>
      <TaskTable queue={queue} state={state} rows={rows} onChanged={onChanged} />
    </>
  );
}

function TaskTable({ queue: { path, reporter }, state, rows, onChanged }: TasksProps & { readonly rows: readonly Task[] }): JSX.Element {
  const [, time] = STATES[state];
  const { mayChange } = useContext(Shared);
  const columns: Record<string, (task: Task) => ComponentChildren> = {
    Task: ({ id, key, priority, attempt }) => (
      <div class="task">
        <bdi>{id}</bdi>
        <br />
        <small>
          <bdi>
            {[key !== undefined && `key ${key}`, priority !== 0 && `priority ${priority}`, attempt > 1 && `attempt ${attempt}`]
              .filter(Boolean)
              .join(' · ')}
          </bdi>
        </small>
      </div>
    ),
    [time]: ({ atMs, instance }) => (
      <>
        {atMs !== undefined && <When atMs={atMs} />}
        {instance !== undefined && (
          <>
            {' '}
            on <bdi>{instance}</bdi>
          </>
        )}
      </>
    ),
    Data: ({ data, dataLength }) => (
      <div class="task">
        <code class="wraps">{data}</code>
        {dataLength > data.length && <small>… of {counted(dataLength, 'character')}</small>}
      </div>
    ),
  };
  if (rows.some(({ error }) => error !== undefined)) columns[isStuck(state) ? 'Error' : 'Last error'] = (task) => <Failure of={task} />;
  const actionsOf = ({ id }: Task): JSX.Element => {
    const act = (route: string): Promise<void> => post(route, { path, id }).then(onChanged);
    if (isStuck(state)) return <Mending what={`the task ${id}`} suffix="" act={act} />;
    return (
      <Order verb="Cancel task" title={`Cancel the task ${id}`} act={() => act('cancel-task')}>
        The task is dropped, and its data is lost. If it runs, its signal aborts.
      </Order>
    );
  };
  if (mayChange && reporter !== undefined) columns.Action = actionsOf;
  return <Table rows={rows} keyOf={({ id }) => id} columns={columns} />;
}

interface MendingProps {
  readonly what: string;
  readonly suffix: string;
  readonly act: (route: string) => Promise<unknown>;
}

function Mending({ what, suffix, act }: MendingProps): JSX.Element {
  return (
    <div class="actions">
      <Order verb={`Retry${suffix}`} title={`Retry ${what}`} act={() => act('retry-tasks')}>
        A task that is retried waits behind the others, and has all its attempts again.
      </Order>
      <Order verb={`Remove${suffix}`} title={`Remove ${what}`} act={() => act('remove-tasks')}>
        A task that is removed never runs, and its data is lost.
      </Order>
    </div>
  );
}

function State({ queue }: { readonly queue: TaskQueue }): JSX.Element {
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

function wordsOf({ atOnce, rate }: Limit): string {
  return [atOnce && `${atOnce} at once`, rate && `${counted(rate.count, 'start')} in ${duration(rate.perMs)}`].filter(Boolean).join(', ');
}

/** Returns true if a task in this state waits for a person. */
function isStuck(state: TaskState): boolean {
  return state === 'failed' || state === 'rejected';
}
