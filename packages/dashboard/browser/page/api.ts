/** The page's calls to the JSON API. */
import { useEffect, useRef, useState } from 'preact/hooks';
import { BODY_BYTES_MAX, BODY_TOO_LARGE } from '../../src/body-limit.js';

export type Query = Readonly<Record<string, string | undefined>>;

/** The time after which a read counts as failed. The host gives up on the servers before that. */
const READ_MS_MAX = 15_000;

const NO_ANSWER = 'the program that serves this page does not answer. If that is quorate ui, a new start may print a new address';

export class CallError extends Error {
  /** The HTTP status; 0 if the host has not answered. */
  readonly status: number;
  /** The last answer that the host has had for this call. */
  readonly lastKnown: unknown;

  constructor(status: number, message: string, lastKnown?: unknown) {
    super(message);
    this.lastKnown = lastKnown;
    this.status = status;
  }
}

export function urlOf(route: string, query: Query = {}): URL {
  const url = new URL(`api/${route}`, location.origin + location.pathname);
  for (const [name, value] of Object.entries(query)) if (value !== undefined) url.searchParams.set(name, value);
  return url;
}

export function get<T>(route: string, query?: Query, signal: AbortSignal | null = AbortSignal.timeout(READ_MS_MAX)): Promise<T> {
  return call(urlOf(route, query), { signal });
}

export async function post<T>(route: string, fields: object): Promise<T> {
  const body = JSON.stringify(fields);
  // The host stops reading such a body, and a browser may then lose its answer.
  if (new Blob([body]).size > BODY_BYTES_MAX) throw new CallError(413, BODY_TOO_LARGE);
  return call(urlOf(route), { method: 'POST', headers: { 'content-type': 'application/json' }, body });
}

async function call<T>(url: URL, init: RequestInit): Promise<T> {
  const response = await fetch(url, init).catch(() => {
    throw new CallError(0, `${NO_ANSWER}${init.body ? '. The change may have been made' : ''}`);
  });
  // A proxy or a framework may answer instead of the dashboard.
  const body = await response.json().catch(() => undefined);
  if (response.ok && body !== undefined) return body;
  const advice = response.status === 413 ? '. Raise the limit of the proxy or the framework, such as client_max_body_size in nginx' : '';
  throw new CallError(
    response.status,
    body?.error?.message ?? `the host has answered ${response.status} ${response.statusText}, without data${advice}`,
    body?.lastKnown,
  );
}

export interface Polled<T> {
  /** The last answer. It stays after a failure. */
  readonly data?: T | undefined;
  /** The last answer for any key. With it, a pager stays and keeps the focus during a read. */
  readonly latest?: T | undefined;
  readonly error?: CallError | undefined;
  /** Asks again at once. */
  again(): void;
}

/**
 * Calls `read` again and again while the page is visible. It stops if a login is needed, because
 * each attempt would ask for it.
 *
 * @param key names what is read. The answer for another key is dropped.
 */
export function usePoll<T>(key: string, pauseMs: number, read: (last: T | undefined) => Promise<T>): Polled<T> {
  const [state, setState] = useState<{ readonly key: string; readonly data?: T | undefined; readonly error?: CallError }>({ key });
  const [attempt, setAttempt] = useState(0);
  const known = state.key === key ? state : { data: undefined };
  const latest = useRef<T>(undefined);
  latest.current = known.data ?? latest.current;
  useEffect(() => {
    let isOver = false;
    let { data } = known;
    void (async () => {
      while (!isOver) {
        try {
          data = await read(data);
          if (!isOver) setState({ key, data });
        } catch (error) {
          data ??= (error as CallError).lastKnown as T | undefined;
          if (!isOver) setState({ key, data, error: error as CallError });
          if ((error as CallError).status === 401) return;
        }
        await new Promise((resolve) => setTimeout(resolve, pauseMs));
        if (document.hidden) await new Promise((resolve) => document.addEventListener('visibilitychange', resolve, { once: true }));
      }
    })();
    return () => {
      isOver = true;
    };
  }, [key, attempt]);
  return { ...known, latest: latest.current, again: () => setAttempt(attempt + 1) };
}
