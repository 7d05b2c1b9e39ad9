/** The verdict on the locks, leaderships and jobs that the processes of a service have held. */
import assert from 'node:assert/strict';
import type { Entry } from '../coordinator-processes/journal.ts';

export interface Hold {
  readonly name: string;
  readonly pid: number;
  readonly token: number;
  readonly fromMs: number;
  toMs: number;
}

/**
 * Joins the notes of each hold, and returns the holds in their order.
 *
 * @throws if two holds of one name overlap, or a token is not greater than the one before it.
 */
export function judgeHolds(notes: readonly Entry<'holds'>[]): Hold[] {
  const byId = new Map<string, Hold>();
  for (const { name, pid, serial, token, seenMs } of notes) {
    const hold = byId.get(`${pid} ${serial}`) ?? { name, pid, token, fromMs: seenMs, toMs: seenMs };
    byId.set(`${pid} ${serial}`, Object.assign(hold, { toMs: seenMs }));
  }
  const holds = [...byId.values()].sort((a, b) => a.fromMs - b.fromMs);
  const latest = new Map<string, Hold>();
  for (const hold of holds) {
    const { name, pid, token, fromMs } = hold;
    const before = latest.get(name);
    latest.set(name, hold);
    assert(Number.isSafeInteger(token), `the token ${token} of the ${name} is no safe integer`);
    if (before === undefined) continue;
    assert(before.toMs < fromMs, `processes ${before.pid} and ${pid} have held the ${name} at the same time`);
    assert(before.token < token, `the token of the ${name} has fallen from ${before.token} to ${token}, in process ${pid}`);
  }
  return holds;
}
