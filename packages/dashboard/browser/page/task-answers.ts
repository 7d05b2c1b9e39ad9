/** Keeps an answer of an instance fresh. Each costs writes, so the summary says when to ask. */
import { useRef } from 'preact/hooks';
import { type CallError, type Polled, usePoll } from './api.js';
import type { QueuePage } from './task-actions.js';

/** The least time between two questions, unless this page has changed the queue. */
const ASK_MS = 2_000;

/** The time between two looks at the summary that the page has. */
const LOOK_MS = 250;

interface Asked<T> {
  readonly data: T | undefined;
  readonly error?: CallError;
  /** The page as it was before the question. */
  readonly page: QueuePage;
  readonly atMs: number;
}

/** @param key names the question; undefined if there is none. */
export function useAnswer<T>(page: QueuePage, key: string | undefined, ask: (last: T | undefined) => Promise<T>): Polled<T> {
  const latest = useRef({ page, ask });
  latest.current = { page, ask };
  const polled = usePoll<Asked<T> | undefined>(key ?? '', LOOK_MS, async (last) => {
    const present = latest.current.page;
    if (key === undefined || (last !== undefined && !isDue(last, present))) return last;
    const answer = await latest.current.ask(last?.data).then(
      (data) => ({ data }),
      (error: CallError) => {
        if (error.status === 401) throw error;
        return { data: last?.data, error };
      },
    );
    return { ...answer, page: present, atMs: performance.now() };
  });
  return { again: polled.again, data: polled.data?.data, error: polled.error ?? polled.data?.error };
}

function isDue({ error, page, atMs }: Asked<unknown>, present: QueuePage): boolean {
  if (page.outcome !== present.outcome) return true;
  if (performance.now() - atMs < ASK_MS) return false;
  return error !== undefined || page.queue.reportedAtMs !== present.queue.reportedAtMs;
}
