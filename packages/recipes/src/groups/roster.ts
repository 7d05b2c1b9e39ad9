/**
 * The members among which partitions are divided. A member that has left still counts for a short
 * time, so that its partitions move only once if a successor takes its id.
 */
import type { Member } from './partition-shares.js';

export class Roster {
  readonly #delayMs: number;
  /** Each member, with the time until which it counts. That is infinite while it is present. */
  readonly #entries = new Map<string, { readonly member: Member; untilMs: number }>();

  constructor(delayMs: number) {
    this.#delayMs = delayMs;
  }

  /** Returns the members that count now, and the time at which the next of them stops counting. */
  update(present: readonly Member[], nowMs: number): { readonly members: Member[]; readonly untilMs: number } {
    for (const entry of this.#entries.values()) entry.untilMs = Math.min(entry.untilMs, nowMs + this.#delayMs);
    for (const member of present) this.#entries.set(member.id, { member, untilMs: Infinity });
    const members: Member[] = [];
    let untilMs = Infinity;
    for (const [id, entry] of this.#entries) {
      if (entry.untilMs <= nowMs) this.#entries.delete(id);
      else {
        members.push(entry.member);
        untilMs = Math.min(untilMs, entry.untilMs);
      }
    }
    return { members, untilMs };
  }
}
