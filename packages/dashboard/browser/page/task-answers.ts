/** Keeps an answer of an instance fresh. Each costs writes, so the summary says when to ask. */
import { useRef } from 'preact/hooks';
import type { TaskQueueDetail } from '../../src/answers/queues.js';
import { type CallError, type Polled, usePoll } from './api.js';
import type { QueuePage } from './task-actions.js';

/** The least time between two questions, unless this page has changed the queue. */
const ASK_MS = 2_000;

/** The time between two looks at the summary that the page has. */
const LOOK_MS = 250;

interface Question<T> {
  ask(last: T | undefined): Promise<T>;
  /** Returns what must change in the summary before the answer can. By default, anything. */
  signOf?(queue: TaskQueueDetail, answer: T): unknown;
}

interface Asked<T> {
  readonly data: T | undefined;
  readonly error?: CallError;
  /** The page as it was before the question. */
  readonly page: QueuePage;
  readonly atMs: number;
}

/** @param key names the question; undefined if there is none. */
export function useAnswer<T>(page: QueuePage, key: string | undefined, question: Question<T>): Polled<T> {
  const latest = useRef({ page, question });
  latest.current = { page, question };
  const polled = usePoll<Asked<T> | undefined>(key ?? '', LOOK_MS, async (last) => {
    const {
      page: present,
      question: { ask, signOf },
    } = latest.current;
    if (key === undefined || (last !== undefined && !isDue(last, present, signOf))) return last;
    const answer = await ask(last?.data).then(
      (data) => ({ data }),
      (error: CallError) => {
        if (error.status === 401) throw error;
        return { data: last?.data, error };
      },
    );
    return { ...answer, page: present, atMs: performance.now() };
  });
  return { ...polled, data: polled.data?.data, error: polled.error ?? polled.data?.error };
}

function isDue<T>(
  { data, error, page, atMs }: Asked<T>,
  present: QueuePage,
  signOf: Question<T>['signOf'] = (queue) => queue.reportedAtMs,
): boolean {
  if (page.outcome !== present.outcome) return true;
  if (performance.now() - atMs < ASK_MS) return false;
  return error !== undefined || signOf(page.queue, data as T) !== signOf(present.queue, data as T);
}
