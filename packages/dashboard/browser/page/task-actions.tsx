/** The buttons that change tasks. Each changes only what the page showed when it was pressed. */
import { ORDER_TASKS_MAX } from '@quorate/recipes/internal';
import type { JSX } from 'preact';
import type { Task, TaskQueueDetail, TaskState } from '../../src/answers/queues.js';
import { post } from './api.js';
import { Order } from './dialogs.js';
import { isStuck } from './queue-views.js';
import { counted } from './words.js';

const ROUTES = { Retried: 'retry-tasks', Removed: 'remove-tasks', Cancelled: 'cancel-task' } as const;

const UNCHECKED = ' The instance that answers for this queue has an earlier release, and changes whichever task has this id by now.';

type Verb = keyof typeof ROUTES;

export interface Outcome {
  readonly verb: Verb;
  readonly changed: number;
  readonly shown: number;
  /** The id of the task, if it was a single one. */
  readonly id?: string;
}

export interface QueuePage {
  readonly queue: TaskQueueDetail;
  /** The last change that was made in this page. */
  readonly outcome: Outcome | undefined;
  onChanged(outcome: Outcome): void;
}

interface ActionsProps {
  readonly page: QueuePage;
  readonly state: TaskState;
}

export function AllActions({ page: { queue, onChanged }, state }: ActionsProps): JSX.Element | null {
  const { path, mark, counts, reporter } = queue;
  const shown = counts[state];
  // A second press, after an error, goes on where the first has stopped.
  let changed = 0;
  const act = async (verb: Verb): Promise<void> => {
    for (let step = ORDER_TASKS_MAX; step === ORDER_TASKS_MAX && changed < shown; changed += step)
      step = await change(verb, { path, state, mark });
    onChanged({ verb, changed, shown });
  };
  if (reporter === undefined) return null;
  if (mark === undefined) return <small>To retry or remove all, upgrade the instance {reporter.instance}.</small>;
  return <Mending what={counted(shown, `${state} task`)} suffix=" all" act={act} />;
}

export function TaskActions({
  page: { queue, onChanged },
  state,
  task: { id, stamp },
}: ActionsProps & { readonly task: Task }): JSX.Element {
  const act = async (verb: Verb): Promise<void> =>
    onChanged({ verb, changed: await change(verb, { path: queue.path, id, stamp }), shown: 1, id });
  const caution = !stamp && UNCHECKED;
  if (isStuck(state)) return <Mending what={`the task ${id}`} suffix="" caution={caution} act={act} />;
  return (
    <Order verb="Cancel task" title={`Cancel the task ${id}`} act={() => act('Cancelled')}>
      The task is dropped, and its data is lost. If it runs, its signal aborts.{caution}
    </Order>
  );
}

interface MendingProps {
  readonly what: string;
  readonly suffix: string;
  readonly caution?: string | false;
  readonly act: (verb: Verb) => Promise<unknown>;
}

function Mending({ what, suffix, caution, act }: MendingProps): JSX.Element {
  return (
    <div class="actions">
      <Order verb={`Retry${suffix}`} title={`Retry ${what}`} act={() => act('Retried')}>
        A task that is retried waits behind the others, and has all its attempts again.{caution}
      </Order>
      <Order verb={`Remove${suffix}`} title={`Remove ${what}`} act={() => act('Removed')}>
        A task that is removed never runs, and its data is lost.{caution}
      </Order>
    </div>
  );
}

async function change(verb: Verb, fields: object): Promise<number> {
  return (await post<{ changed: number }>(ROUTES[verb], fields)).changed;
}
