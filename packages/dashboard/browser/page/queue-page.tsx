/** The page of one queue. */
import { isNewestFirst, LISTED_TASKS_MAX } from '@quorate/recipes/internal';
import type { JSX } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import type { Task, TaskQueueDetail, TaskState } from '../../src/answers/queues.js';
import { get, post, usePoll } from './api.js';
import { Order } from './dialogs.js';
import { Pager, usePage } from './lists.js';
import { Facts, PathLink, SessionLink, Trouble } from './parts.js';
import { isStuck, State, wordsOf } from './queue-views.js';
import { AllActions, type Outcome, type QueuePage } from './task-actions.js';
import { useAnswer } from './task-answers.js';
import { Search } from './task-search.js';
import { TaskTable } from './task-table.js';
import { counted, size } from './words.js';

const HEADINGS: Readonly<Record<TaskState, string>> = {
  failed: 'Failed',
  rejected: 'Rejected',
  running: 'Running',
  waiting: 'Waiting',
  deferred: 'Deferred',
};

export function QueueView({ path }: { readonly path: string }): JSX.Element {
  const polled = usePoll(path, 1_000, () => get<TaskQueueDetail>('queue', { path }));
  const { data: queue, again } = polled;
  const [outcome, setOutcome] = useState<Outcome>();
  if (queue === undefined) return <Trouble of={polled} />;
  const { name, reporter, isPaused, workers, workerCount, counts } = queue;
  const states = (Object.keys(HEADINGS) as TaskState[]).filter((state) => counts[state] > 0);
  const act = (route: string) => () => post(route, { path }).then(again);
  const onChanged = (done: Outcome): void => {
    setOutcome(done);
    again();
  };
  const page = { queue, outcome, onChanged };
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
            <Order verb="Resume" title={`Resume the queue ${name}`} act={act('resume-queue')}>
              Its workers get tasks again.
            </Order>
          ) : (
            <Order verb="Pause" title={`Pause the queue ${name}`} act={act('pause-queue')}>
              No worker gets a further task until it is resumed. Running tasks go on, and tasks can still be added.
            </Order>
          )}
        </div>
      )}
      {outcome !== undefined && <Report outcome={outcome} />}
      {reporter !== undefined && queue.isReadable && <Search page={page} />}
      {states.map((state) => (
        <Tasks key={state} page={page} state={state} />
      ))}
      {states.length === 0 && queue.isReadable && <p class="empty">It has no task.</p>}
    </>
  );
}

/** Says what a change has done. It takes the focus, because the button goes with its task. */
function Report({ outcome }: { readonly outcome: Outcome }): JSX.Element {
  const { verb, changed, shown } = outcome;
  const element = useRef<HTMLParagraphElement>(null);
  const isComplete = changed === shown;
  useEffect(() => element.current?.focus({ preventScroll: isComplete }), [outcome]);
  return (
    <p ref={element} tabIndex={-1} class={isComplete ? 'muted' : 'notice amber'} role="status">
      {isComplete
        ? `${verb} ${counted(changed, 'task')}.`
        : `${verb} ${changed.toLocaleString()} of ${counted(shown, 'task')}. ${(shown - changed).toLocaleString()} had changed or left since the dialog was opened.`}
    </p>
  );
}

/** The first page is the summary's, so it needs no instance and costs no write. */
function Tasks({ page, state }: { readonly page: QueuePage; readonly state: TaskState }): JSX.Element {
  const { path, counts, tasks } = page.queue;
  const [first, count, number] = [tasks[state], counts[state], usePage(state)];
  const offset = first.length + (number - 2) * LISTED_TASKS_MAX;
  const later = useAnswer<{ tasks: readonly Task[] }>(page, number > 1 ? String(number) : undefined, () =>
    get('tasks', { path, state, offset: String(offset) }),
  );
  const rows = number > 1 ? later.data?.tasks : first;
  const pages = 1 + Math.ceil(Math.max(0, count - first.length) / LISTED_TASKS_MAX);
  return (
    <>
      <div class="bar">
        <h3>
          {HEADINGS[state]}{' '}
          <small>
            {counted(count, 'task')}
            {pages > 1 && `, the ${isNewestFirst(state, count) ? 'newest' : 'oldest'} first`}
          </small>
        </h3>
        <Pager parameter={state} pages={pages} />
        {isStuck(state) && <AllActions page={page} state={state} />}
      </div>
      {number > 1 && <Trouble of={later} />}
      {rows !== undefined && <TaskTable page={page} state={state} rows={rows} />}
    </>
  );
}
