/**
 * Finds out why a wait times out.
 *
 * The servers are asked shortly before the deadline. So the answer is fresh, the call still ends
 * on time, and a wait that ends earlier costs no request.
 */
import { type CallOptions, type Client, withDeadline } from '@quorate/client/internal';
import type { Clock } from '@quorate/ports';
import { type Holder, RecipeError } from './recipe-error.js';

/** Returns the clients that hold what a caller waits for. */
export type FindHolders = (options: CallOptions) => Promise<readonly Holder[]>;

/** The time that the servers get to answer, in milliseconds, but at most half of the timeout. */
const ANSWER_MS = 500;

/** The number of characters of a holder's data that a message shows. */
const SHOWN_LENGTH_MAX = 100;

const ENDED = new Error('the wait has ended');

/** The questions about one wait, and their answers so far. */
export interface Inquiry {
  /** Asks the servers. A question that fails leaves its answer unknown. */
  ask(options: CallOptions): void;
  /** @param answerMs the time that the servers have had. */
  findings(answerMs: number): Findings;
}

type Findings =
  | { readonly reason: 'NO_CONNECTION' | 'NO_ANSWER'; readonly why: string; readonly cause?: unknown }
  | { readonly holders: readonly Holder[] };

interface Wait extends Pick<CallOptions, 'signal'> {
  /** The beginning of the message of TIMEOUT, such as "waiting for the lock /a". */
  readonly what: string;
  readonly clock: Clock;
  readonly timeoutMs: number;
}

/** Runs `work`. Aborts it if `wait.signal` aborts, or with a TIMEOUT that explains the wait. */
export async function withInquiry<T>(wait: Wait, inquiry: Inquiry, work: (signal: AbortSignal) => Promise<T>): Promise<T> {
  const { what, clock, timeoutMs, signal } = wait;
  const answerMs = Math.min(ANSWER_MS, timeoutMs / 2);
  let asking: AbortController | undefined;
  const timer = clock.setTimer(timeoutMs - answerMs, () => {
    asking = new AbortController();
    inquiry.ask({ signal: asking.signal });
  });
  const reason = (): RecipeError => timeoutError(`${what}: ${timeoutMs} ms have passed`, inquiry.findings(answerMs));
  try {
    return await withDeadline({ clock, ms: timeoutMs, signal, reason }, work);
  } finally {
    timer.cancel();
    asking?.abort(ENDED);
  }
}

/** Returns the inquiry of a recipe, which has one client. */
export function inquiryOf(client: Client, findHolders: FindHolders | undefined): Inquiry {
  let holders: readonly Holder[] = [];
  let hasLeaderAnswered = false;
  return {
    ask(options) {
      const askForHolders = async (): Promise<unknown> => (holders = (await findHolders?.(options)) ?? []);
      void Promise.allSettled([askForHolders(), client.sync('/', options).then(() => (hasLeaderAnswered = true))]);
    },
    findings(answerMs) {
      const { state, disconnectReason: cause } = client;
      if (state !== 'CONNECTED') {
        const fact = state === 'CONNECTED_READ_ONLY' ? 'the connected server has lost its ensemble' : 'no server can be reached';
        return { reason: 'NO_CONNECTION', why: cause?.message ? `${fact}: ${cause.message}` : fact, cause };
      }
      if (holders.length > 0 || hasLeaderAnswered) return { holders };
      return { reason: 'NO_ANSWER', why: `the ensemble has not answered within ${answerMs} ms` };
    },
  };
}

function timeoutError(prefix: string, findings: Findings): RecipeError {
  if ('reason' in findings)
    return new RecipeError('TIMEOUT', `${prefix}, and ${findings.why}`, { reason: findings.reason, cause: findings.cause });
  const { holders } = findings;
  if (holders.length === 0) return new RecipeError('TIMEOUT', `${prefix}, although the ensemble answers`, { reason: 'WAITING' });
  return new RecipeError('TIMEOUT', `${prefix}, and it is held by ${holders.map(describe).join(', ')}`, { reason: 'HELD', holders });
}

function describe({ data, session }: Holder): string {
  return data === '' ? `the session ${session}` : `${JSON.stringify(data.slice(0, SHOWN_LENGTH_MAX))} (session ${session})`;
}
