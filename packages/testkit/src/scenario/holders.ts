/**
 * The holders of a lock, a permit or an item, and the times at which they held it. The times are
 * those of the stage.
 *
 * A process holds from the moment it was given the hold until the hold's signal has
 * aborted, the process has released it, or the process has died. A paused process does nothing. So
 * its hold counts only until the pause began, unless it resumes and acts before the signal has
 * aborted.
 */

import { onAbort } from '@quorate/client/internal';
import { refuseUnknown } from '@quorate/protocol/internal';
import type { Hold } from '@quorate/recipes';
import { millis } from '../world/random-streams.js';
import type { Actor, Stage } from './scenario.js';

/** A hold, as a recipe gives it. */
export type Held = Pick<Hold, 'signal' | 'fencingToken' | 'release'>;

/** The time for which a process held something. */
export interface Holding {
  readonly who: string;
  readonly kind: string;
  readonly token: number;
  readonly fromMs: number;
  untilMs: number;
}

interface TrackedHolding {
  readonly holding: Holding;
  readonly actor: Actor;
  ended: boolean;
}

export interface KeepOptions {
  readonly kind?: string;
  readonly forMs: number;
  readonly release?: () => Promise<void | object>;
}

export class Holders {
  readonly #stage: Stage;
  readonly #all: TrackedHolding[] = [];

  constructor(stage: Stage) {
    this.#stage = stage;
  }

  /**
   * Holds for a time, or until the hold is not safe any more, and then releases it. Meanwhile the
   * process acts again and again.
   *
   * @param options `release` replaces the release of the hold.
   */
  async keep(actor: Actor, held: Held, options: KeepOptions): Promise<void> {
    refuseUnknown('keep', options, { kind: true, forMs: true, release: true });
    const { kind = 'holder', forMs, release = () => held.release() } = options;
    const entry = this.#begin(actor, held, kind);
    actor.inviteFault();
    const endsAtMs = this.#stage.now() + forMs;
    while (!held.signal.aborted && this.#stage.now() < endsAtMs) {
      entry.holding.untilMs = this.#stage.now();
      await actor.pause(millis(actor.random, 0.5, 1 + Math.min(forMs, this.#stage.sessionTimeoutMs) / 4), held.signal);
    }
    if (!held.signal.aborted) entry.holding.untilMs = this.#stage.now();
    this.#stage.note(`${actor.id} releases ${entry.holding.token}`);
    entry.ended = true;
    await release();
  }

  #begin(actor: Actor, { signal, fencingToken }: Held, kind: string): TrackedHolding {
    const fromMs = this.#stage.now();
    const holding: Holding = { who: actor.id, kind, token: fencingToken, fromMs, untilMs: fromMs };
    const entry = { holding, actor, ended: false };
    this.#all.push(entry);
    this.#stage.note(`${actor.id} holds ${kind} ${fencingToken}`);
    if (signal.aborted) this.#stage.fail('SafeWhenGiven', `${actor.id} was given ${fencingToken} with a signal that has aborted already`);
    onAbort(signal, () => {
      if (entry.ended) return;
      entry.ended = true;
      this.#stage.seen('hold not safe any more');
      holding.untilMs = lastActive(entry.actor, holding.untilMs, this.#stage.now());
    });
    return entry;
  }

  /**
   * Returns all holdings, in the order in which they began. If a session was ended from outside
   * before its client was given the hold, the holding is left out: it was over before it began.
   */
  holdings(): readonly Holding[] {
    for (const entry of this.#all) {
      if (entry.ended) continue;
      entry.ended = true;
      entry.holding.untilMs = lastActive(entry.actor, entry.holding.untilMs, entry.actor.diedAtMs ?? this.#stage.now());
    }
    for (const { holding, actor } of this.#all) holding.untilMs = Math.min(holding.untilMs, actor.evictedAtMs ?? holding.untilMs);
    return this.#all.map(({ holding }) => holding).filter(({ fromMs, untilMs }) => fromMs <= untilMs);
  }

  /**
   * Fails the scenario if two processes had conflicting holds at the same time, or if a
   * token is not greater than that of an earlier holder.
   *
   * @param excludes returns true if two kinds of holds exclude each other; if absent, any two do.
   */
  judgeExclusion(excludes: (a: string, b: string) => boolean = () => true): void {
    const all = this.holdings();
    for (const [index, later] of all.entries()) {
      for (const earlier of all.slice(0, index)) {
        if (!excludes(earlier.kind, later.kind)) continue;
        if (later.fromMs < earlier.untilMs) this.#stage.fail('Exclusion', `${describeHolding(later)} while ${describeHolding(earlier)}`);
        if (later.token <= earlier.token) this.#stage.fail('FencingOrder', `${describeHolding(later)} after ${describeHolding(earlier)}`);
      }
    }
  }

  /** Fails the scenario if more than `limit` processes held at the same time. */
  judgeLimit(limit: number): void {
    const all = this.holdings();
    for (const one of all) {
      const together = all.filter(({ fromMs, untilMs }) => fromMs <= one.fromMs && one.fromMs < untilMs);
      if (together.length > limit) this.#stage.fail('Limit', `${together.length} at a time: ${together.map(describeHolding).join('; ')}`);
    }
    if (new Set(all.map(({ token }) => token)).size < all.length) this.#stage.fail('FencingOrder', 'two have the same token');
  }
}

/**
 * Returns the time until which a process surely held. If it was paused after its last action, that
 * is the start of the pause; otherwise it is now.
 */
function lastActive({ frozenAtMs }: Actor, actedAtMs: number, nowMs: number): number {
  return frozenAtMs !== undefined && frozenAtMs >= actedAtMs ? frozenAtMs : nowMs;
}

function describeHolding({ who, kind, token, fromMs, untilMs }: Holding): string {
  return `${who} was ${kind} with token ${token} from ${fromMs.toFixed(3)} to ${untilMs.toFixed(3)} ms`;
}
