/**
 * The messages between a caller and the replicas (docs/decisions/services.md#callers). A request
 * travels in the header of an entry, where no rule of the log looks. An answer replaces the one
 * before it, so it repeats everything that the caller has not confirmed.
 */
import type { Outcome } from '../state/outcome.js';
import { pack, type Token, unpackAll } from '../values/tokens.js';

/** Functions that change nothing, and return plain data. The state may be of an earlier version. */
export type Queries<State = never> = Readonly<Record<string, (state: State, args: never) => unknown>>;

/** @param waits true if undefined is no reply, so that the query runs again after each change. */
export type Question = readonly [id: number, query: string, args: Token[], waits: boolean];

export type Reply = readonly [id: number, outcome: Outcome];

/** The addressee of a request that every replica answers. */
export const EVERYBODY = '*';
/** The addressee of a caller's last request. */
export const NOBODY = '';

/**
 * @param nonce the nonce of the caller's greeting.
 * @param serial the number of the request. Each attempt to append has the next one.
 * @param addressee the replica that is to answer.
 * @param dropped the ids of the questions that need no reply any more.
 */
export type Request = readonly [
  caller: string,
  nonce: number,
  serial: number,
  addressee: string,
  questions: readonly Question[],
  dropped: readonly number[],
];

/** The place of a request in a header. */
const REQUEST_AT = 4;

export interface Answer {
  readonly replica: string;
  readonly machine: string;
  /** The version that is in force. */
  readonly version: number;
  readonly stateBytes: number;
  /** The reason why the state must not grow; undefined if it may. */
  readonly refusal: string | undefined;
  /** The replica has seen all requests from `since` to `serial`, and has only their questions. */
  readonly since: number;
  readonly serial: number;
  /** The number of the caller's session; 0 if the replica knows nothing of it. */
  readonly session: number;
  /** True if the session has ended, and has applied no command after those of `outcomes`. */
  readonly hasEnded: boolean;
  /** The number of the session's commands before those of `outcomes`. */
  readonly answered: number;
  readonly outcomes: Outcome[];
  readonly replies: readonly Reply[];
  /** True if the replica says nothing more before the next request. */
  readonly wantsReceipt: boolean;
}

/** Returns the request in the header of an entry; undefined if no caller has written one. */
export function requestIn(header: readonly unknown[]): Request | undefined {
  const request = header[REQUEST_AT];
  if (!Array.isArray(request)) return undefined;
  const [caller, , serial, , questions, dropped] = request;
  const isSound = typeof caller === 'string' && Number.isSafeInteger(serial) && isTable(questions) && Array.isArray(dropped);
  return isSound ? (request as unknown as Request) : undefined;
}

export function encodeAnswer(answer: Answer): Uint8Array {
  return pack([answer]);
}

/** Returns undefined if no replica has written the bytes. */
export function decodeAnswer(bytes: Uint8Array): Answer | undefined {
  try {
    const answer = unpackAll(bytes)[0]?.[0] as unknown as Answer;
    return Number.isSafeInteger(answer.serial) && Array.isArray(answer.outcomes) && isTable(answer.replies) ? answer : undefined;
  } catch {
    return undefined;
  }
}

function isTable(rows: unknown): boolean {
  return Array.isArray(rows) && rows.every(Array.isArray);
}
