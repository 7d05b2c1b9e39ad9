/** The queries of a caller, from their call until the replicas have dropped them. */
import { type PendingCall, settleCall } from '../replica/call.js';
import { flatten } from '../values/flattener.js';
import { sizeOfTokens } from '../values/tokens.js';
import type { Answer, Question } from './messages.js';

/** The number of ids that one request drops. */
const DROPPED_MAX = 128;
/** The size above which a request takes no further question. */
const REQUEST_BYTES = 64 * 1024;

export interface Query {
  readonly name: string;
  readonly args: unknown;
  /** True to wait for a result that is not undefined. */
  readonly waits: boolean;
}

interface OpenQuestion {
  readonly question: Question;
  readonly call: PendingCall;
  /** The serial of the request that has asked it; `Infinity` before that. */
  askedIn: number;
}

export class Questions {
  readonly #open = new Map<number, OpenQuestion>();
  readonly #unasked = new Set<OpenQuestion>();
  readonly #dropped: number[] = [];
  #lastId = 0;
  /** The highest `since` of any answer. */
  #since = 0;

  get count(): number {
    return this.#open.size;
  }

  /** True if there is more to say than a request with commands can carry. */
  get needsRequest(): boolean {
    return this.#unasked.size > 0 || this.#dropped.length > DROPPED_MAX;
  }

  /** @throws MachineError BAD_VALUE */
  add({ name, args, waits }: Query, call: PendingCall): void {
    const open: OpenQuestion = { question: [++this.#lastId, name, flatten(args, 'args'), waits], call, askedIn: Infinity };
    this.#open.set(this.#lastId, open);
    this.#unasked.add(open);
  }

  /** Returns the next questions for a request. */
  takeUnasked(serial: number): Question[] {
    const questions: Question[] = [];
    let bytes = 0;
    for (const open of this.#unasked) {
      const [, name, args] = open.question;
      this.#unasked.delete(open);
      open.askedIn = serial;
      questions.push(open.question);
      bytes += name.length + sizeOfTokens(args);
      if (bytes > REQUEST_BYTES) break;
    }
    return questions;
  }

  takeDropped(): number[] {
    return this.#dropped.splice(0, DROPPED_MAX);
  }

  /** Settles the calls that have a reply, and asks again what the replica has missed. */
  onAnswer({ replies, since }: Answer): void {
    for (const [id, outcome] of replies) {
      const open = this.#open.get(id);
      if (open === undefined) continue;
      settleCall(open.call, outcome);
      this.#drop(open);
    }
    if (since <= this.#since) return;
    this.#since = since;
    for (const open of this.#open.values()) if (open.askedIn < since) this.#unasked.add(open);
  }

  /** Shows each call to a function that may settle it, and drops the settled ones. */
  sweep(visit?: (call: PendingCall) => void): void {
    for (const open of this.#open.values()) {
      visit?.(open.call);
      if (open.call.isSettled) this.#drop(open);
    }
  }

  #drop(open: OpenQuestion): void {
    const [id] = open.question;
    this.#open.delete(id);
    this.#unasked.delete(open);
    if (open.askedIn !== Infinity) this.#dropped.push(id);
  }
}
