/** Finds a task by its id, and follows it to its end. */
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { FollowedTask, FoundTask } from '../../src/answers/queues.js';
import { amendAddress, useAddress } from './address.js';
import { get } from './api.js';
import { Trouble } from './parts.js';
import { isStuck } from './queue-views.js';
import type { Outcome, QueuePage } from './task-actions.js';
import { useAnswer } from './task-answers.js';
import { hasDataOf, TaskTable } from './task-table.js';

interface Followed extends FollowedTask {
  /** True if the task was ever seen. */
  readonly wasFound: boolean;
  /** The last failure in which it was seen. */
  readonly failure: FoundTask | undefined;
  /** The thing that has happened to it since it was found. */
  readonly news: string | undefined;
  /** The change by which this page has dropped it. */
  readonly drop: Outcome | undefined;
}

export function Search({ page }: { readonly page: QueuePage }): JSX.Element {
  const { task: id } = useAddress().query;
  const [typed, setTyped] = useState(id ?? '');
  const [searches, setSearches] = useState(0);
  useEffect(() => setTyped(id ?? ''), [id]);
  const submit = (event: Event): void => {
    event.preventDefault();
    amendAddress({ task: typed });
    setSearches(searches + 1);
  };
  return (
    <section class="search" aria-label="Search">
      <div class="bar">
        <form onSubmit={submit}>
          <input
            aria-label="Id of a task"
            placeholder="Id of a task"
            spellcheck={false}
            autocapitalize="off"
            value={typed}
            onInput={({ currentTarget }) => setTyped(currentTarget.value)}
          />
          <button type="submit">Find</button>
        </form>
      </div>
      {id && <Found key={`${searches} ${id}`} page={page} id={id} />}
    </section>
  );
}

function Found({ page, id }: { readonly page: QueuePage; readonly id: string }): JSX.Element {
  const [earlier] = useState(page.outcome);
  const ask = async (last: Followed | undefined): Promise<Followed> => {
    if (last !== undefined && last.task === undefined) return last;
    const { outcome } = page;
    const isDrop = outcome !== earlier && outcome?.id === id && outcome.changed > 0 && outcome.verb !== 'Retried';
    const answer = await get<FollowedTask>('follow-task', { path: page.queue.path, id, stamp: last?.task?.stamp });
    return follow(last, answer, isDrop ? outcome : last?.drop);
  };
  const polled = useAnswer(page, id, ask);
  const { data: followed } = polled;
  const task = followed?.task;
  return (
    <>
      <Trouble of={polled} />
      {followed !== undefined && (task === undefined || followed.news !== undefined) && (
        <p class={followed.end === 'succeeded' ? 'notice green' : 'notice amber'} role="status">
          <bdi>{task === undefined ? `The queue has no task ${id}${endOf(followed)}.` : followed.news}</bdi>
        </p>
      )}
      {task !== undefined && (
        <>
          <h3>
            Found <small>a {task.state} task</small>
          </h3>
          <TaskTable page={page} state={task.state} rows={[withoutOldError(task)]} />
        </>
      )}
    </>
  );
}

function follow(last: Followed | undefined, { task, end }: FollowedTask, drop: Outcome | undefined): Followed {
  const { task: seen, failure, news } = last ?? {};
  if (task === undefined) return { end, wasFound: seen !== undefined, failure, news, drop };
  const stuck = isStuck(task.state) ? task : undefined;
  if (seen !== undefined && !hasDataOf(task, seen))
    return { task, wasFound: true, failure: stuck, news: 'Another task has this id by now.', drop: undefined };
  const hasFailed = seen !== undefined && stuck !== undefined && stuck.atMs !== failure?.atMs;
  const latest = `It ${task.state === 'failed' ? 'has failed' : 'was rejected'}${failure ? ' again' : ''}.`;
  return {
    task,
    wasFound: true,
    failure: stuck ?? failure,
    news: hasFailed ? latest : task.state === seen?.state ? news : undefined,
    drop,
  };
}

function endOf({ end, wasFound, drop }: Followed): string {
  if (drop !== undefined) return ` any more: you have ${drop.verb.toLowerCase()} it`;
  if (end === 'dropped') return ' any more: it was cancelled or removed';
  if (end === 'succeeded') return ' any more: the last one with this id has succeeded';
  if (!wasFound) return ': it has succeeded, was dropped, or was never added';
  return ' any more, and no record of its end: it has succeeded, or was cancelled or removed';
}

/** A retry leaves the error in the task, until a further attempt has its own. */
function withoutOldError(task: FoundTask): FoundTask {
  const isOld = task.attempt === 1 && (task.state === 'waiting' || task.state === 'running');
  return isOld ? { ...task, error: undefined, cause: undefined, stack: undefined } : task;
}
