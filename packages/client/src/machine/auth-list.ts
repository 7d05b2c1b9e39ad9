/**
 * The credentials of a client. A server knows them only for the length of a connection. So the
 * client sends all of them again on each new connection, before anything else.
 */
import type { Backlog } from '@quorate/ports/internal';
import { type AuthRequest, hasSameItems } from '@quorate/protocol/internal';
import type { Call } from '../calls/call.js';

/** A call that submits credentials. */
export type AuthCall = Call & { readonly request: AuthRequest };

/** Credentials, and the calls that wait until a server has accepted them. */
export interface AuthEntry {
  readonly request: AuthRequest;
  readonly calls: Set<AuthCall>;
  /** True once the credentials were sent to a server. */
  everSent: boolean;
}

export class AuthList {
  readonly #backlog: Backlog;
  /** All credentials, each once, in the order in which they were added. */
  readonly #entries: AuthEntry[] = [];
  /**
   * The credentials that were sent on the current connection and not answered yet. Servers answer
   * in order.
   */
  #unanswered: AuthEntry[] = [];

  constructor(backlog: Backlog) {
    this.#backlog = backlog;
  }

  get requests(): AuthRequest[] {
    return this.#entries.map(({ request }) => request);
  }

  add(call: AuthCall): AuthEntry {
    let entry = this.#entries.find((known) => same(known.request, call.request));
    if (entry === undefined) {
      entry = { request: call.request, calls: new Set(), everSent: false };
      this.#entries.push(entry);
    }
    entry.calls.add(call);
    this.#backlog.add(call.memoryBytes);
    return entry;
  }

  sent(entry: AuthEntry): void {
    entry.everSent = true;
    this.#unanswered.push(entry);
  }

  /**
   * Notes that a server has accepted the oldest unanswered credentials. Returns the calls that
   * waited for that.
   */
  answered(): readonly AuthCall[] {
    const entry = this.#unanswered.shift();
    return entry === undefined ? [] : this.#takeCalls(entry);
  }

  /** Begins anew for a new connection. Returns all credentials, which must be sent there. */
  restart(): readonly AuthEntry[] {
    this.#unanswered = [];
    return this.#entries;
  }

  /**
   * Removes a call. Returns true if its credentials are forgotten too, because no server has seen
   * them and no other call waits for them.
   */
  withdraw(call: AuthCall): boolean {
    const index = this.#entries.findIndex((entry) => entry.calls.has(call));
    const entry = this.#entries[index];
    if (entry === undefined) return false;
    entry.calls.delete(call);
    this.#backlog.add(-call.memoryBytes);
    if (entry.everSent || entry.calls.size > 0) return false;
    this.#entries.splice(index, 1);
    return true;
  }

  /** Forgets everything. Returns the calls that still waited. */
  clear(): readonly AuthCall[] {
    const calls = this.#entries.flatMap((entry) => this.#takeCalls(entry));
    this.#entries.length = 0;
    this.#unanswered = [];
    return calls;
  }

  #takeCalls(entry: AuthEntry): AuthCall[] {
    const calls = [...entry.calls];
    entry.calls.clear();
    for (const { memoryBytes } of calls) this.#backlog.add(-memoryBytes);
    return calls;
  }
}

function same(a: AuthRequest, b: AuthRequest): boolean {
  return a.scheme === b.scheme && hasSameItems(a.auth, b.auth);
}
