/**
 * Checks BoundedWork: within one tick of its own clock, a server sends a bounded number of votes
 * to each other server, and dials it a bounded number of times (docs/internals/zab.md, rule 57).
 * The count begins again when the server starts, and when it begins or ceases to serve.
 */
import type { Effect, Sid } from '@quorate/zab';
import { getOrAdd } from '../get-or-add.js';
import type { Verdict } from './verdict.js';

/**
 * A tick of this checker may overlap two of the server's, each with 48 votes and 6 dials. The other
 * dials are those of founding and mending, which a server begins again after each failed dial.
 */
const PER_TICK_MAX = { votes: 2 * 48, dials: 4 * 6 };

/** The factor on those limits while a server serves. */
const SERVING_FACTOR = 64;

interface Work {
  readonly sinceMs: number;
  votes: number;
  dials: number;
}

export class WorkChecker {
  readonly #verdict: Verdict;
  readonly #tickTimeMs: number;
  readonly #clockOf: (sid: Sid) => number;
  /** The work in the present tick, by sender and receiver. */
  readonly #work = new Map<Sid, Map<Sid, Work>>();
  readonly #serving = new Set<Sid>();

  constructor(verdict: Verdict, tickTimeMs: number, clockOf: (sid: Sid) => number) {
    this.#verdict = verdict;
    this.#tickTimeMs = tickTimeMs;
    this.#clockOf = clockOf;
  }

  onEffect(sid: Sid, effect: Effect): void {
    if (effect.type === 'notify') this.#count(sid, 'votes', effect.to);
    else if (effect.type === 'openToLeader') this.#count(sid, 'dials', effect.to);
    else if (effect.type === 'status' && effect.status.serving !== this.#serving.has(sid)) this.#reset(sid, effect.status.serving);
  }

  onDown(sid: Sid): void {
    this.#reset(sid, false);
  }

  #reset(sid: Sid, serves: boolean): void {
    this.#work.delete(sid);
    if (serves) this.#serving.add(sid);
    else this.#serving.delete(sid);
  }

  #count(sid: Sid, kind: 'votes' | 'dials', to: Sid): void {
    const nowMs = this.#clockOf(sid);
    const byReceiver = getOrAdd(this.#work, sid, () => new Map<Sid, Work>());
    if (nowMs - (byReceiver.get(to)?.sinceMs ?? nowMs) >= this.#tickTimeMs) byReceiver.delete(to);
    const work = getOrAdd(byReceiver, to, () => ({ sinceMs: nowMs, votes: 0, dials: 0 }));
    const max = PER_TICK_MAX[kind] * (this.#serving.has(sid) ? SERVING_FACTOR : 1);
    if (++work[kind] > max)
      this.#verdict.fail('BoundedWork', `server ${sid} sent more than ${max} ${kind} to server ${to} within one tick`, 57);
  }
}
