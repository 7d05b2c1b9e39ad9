/** Some tasks of one state, with their data, their errors and their buttons. */
import type { ComponentChildren, JSX } from 'preact';
import { useContext, useState } from 'preact/hooks';
import type { Task, TaskState } from '../../src/answers/queues.js';
import { get } from './api.js';
import { Failure, Shared, Table, When } from './parts.js';
import { isStuck } from './queue-views.js';
import { type QueuePage, TaskActions } from './task-actions.js';
import { counted, sentence } from './words.js';

const TIME_HEADINGS: Readonly<Record<TaskState, string>> = {
  failed: 'Failed',
  rejected: 'Rejected',
  running: 'Began',
  waiting: 'Waits since',
  deferred: 'Due',
};

interface TaskTableProps {
  readonly page: QueuePage;
  readonly state: TaskState;
  readonly rows: readonly Task[];
}

export function TaskTable({ page, state, rows }: TaskTableProps): JSX.Element {
  const { path, reporter } = page.queue;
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
    [TIME_HEADINGS[state]]: ({ atMs, instance }) => (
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
    Data: (task) => <Data key={task.stamp} path={path} task={task} />,
  };
  if (rows.some(({ error }) => error !== undefined)) columns[isStuck(state) ? 'Error' : 'Last error'] = (task) => <Failure of={task} />;
  if (mayChange && reporter !== undefined) columns.Action = (task) => <TaskActions page={page} state={state} task={task} />;
  return <Table rows={rows} keyOf={({ id }) => id} columns={columns} />;
}

function Data({ path, task }: { readonly path: string; readonly task: Task }): JSX.Element {
  const { id, data, dataLength } = task;
  const [whole, setWhole] = useState<string | Error>();
  const isWhole = typeof whole === 'string';
  const read = async (): Promise<string> => {
    const found = await get<Task>('task', { path, id, data: 'whole' });
    if (!hasDataOf(found, task)) throw new Error('another task has this id by now: find it by its id');
    if (found.data.length < dataLength) throw new Error('the instance that answers gives only the beginning: upgrade its Quorate');
    return found.data;
  };
  return (
    <div class="task">
      <code class="wraps">{isWhole ? whole : data}</code>
      {dataLength > data.length && (
        <>
          {!isWhole && '…'}{' '}
          <button type="button" onClick={() => (isWhole ? setWhole(undefined) : void read().then(setWhole, setWhole))}>
            {isWhole ? 'Show less' : `Show all ${counted(dataLength, 'character')}`}
          </button>
        </>
      )}
      {whole instanceof Error && (
        <p class="notice amber" role="alert">
          {sentence(whole)}
        </p>
      )}
    </div>
  );
}

/** Returns true if a task has the data of one that was shown, as far as that is known. */
export function hasDataOf(task: Task, shown: Task): boolean {
  return task.dataLength === shown.dataLength && task.data.startsWith(shown.data);
}
