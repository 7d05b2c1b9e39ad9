/** The states that a store passes through, and which of them a crash may leave behind. */
import { formatZxid, type Zxid } from '@quorate/protocol';
import type { StoredImage } from '@quorate/zab';
import { explainHistory, StorageModel, type StoreState } from './storage-model.js';

/** The parts of a store that survive independently of each other. */
const PARTS = ['acceptedEpoch', 'currentEpoch', 'mark', 'history'] as const;
type StatePart = (typeof PARTS)[number];

export interface Timeline {
  /** The state before the first call, and after each step that a call may take. */
  readonly states: readonly StoreState[];
  /** For each part, the index of the oldest state that a crash may go back to. */
  readonly durable: Readonly<Record<StatePart, number>>;
  /** True if all parts must come from the same state. */
  readonly isAtomic: boolean;
}

export function timelineOf(states: readonly StoreState[], completed: number, isAtomic: boolean): Timeline {
  const durable = { acceptedEpoch: completed, currentEpoch: completed, mark: completed, history: completed };
  return { states: [...states], durable, isAtomic };
}

/** Returns the states of an append or a truncation that is only partly done, in order. */
export function statesBetween(before: StoreState, after: StoreState): StoreState[] {
  const isGrowing = before.history.length < after.history.length;
  const [short, long] = isGrowing ? [before.history, after.history] : [after.history, before.history];
  const states: StoreState[] = [];
  for (let end = short.length + 1; end < long.length; end++)
    if (long[end - 1] === ' ') states.push({ ...after, history: long.slice(0, end) });
  return isGrowing ? states : states.reverse();
}

/**
 * Judges the result of `recover`. Returns what is wrong with it, or else the timeline in which the
 * recovered state is durable.
 */
export function judgeRecovery(timeline: Timeline, result: StoredImage | Error): Timeline | string {
  if (result instanceof Error) return `recover failed with ${String(result)}`;
  if (result.damage !== undefined) return `recover reported damage: ${result.damage}`;
  const found = StorageModel.stateOf(result);
  const durable = { ...timeline.durable };
  const locate = (from: number, parts: readonly StatePart[]): number =>
    timeline.states.findIndex((state, index) => index >= from && parts.every((part) => state[part] === found[part]));
  for (const part of PARTS) {
    const expected = timeline.states[durable[part]] as StoreState;
    durable[part] = locate(durable[part], [part]);
    if (durable[part] !== -1) continue;
    if (part !== 'history') return `${part} is ${found[part]}, expected ${expected[part]}`;
    const ofSnapshot = explainSnapshot(result, timeline.states);
    if (ofSnapshot !== undefined) return ofSnapshot;
    const pending = timeline.states.slice(timeline.durable.history + 1);
    const next = pending.find(({ history }) => history.startsWith(found.history));
    return next === undefined || expected.history.startsWith(found.history)
      ? explainHistory(found.history, expected.history)
      : `a pending call was torn: ${explainHistory(found.history, next.history)}`;
  }
  if (!timeline.isAtomic) return { ...timeline, durable };
  const index = locate(durable.history, PARTS);
  return index === -1 ? 'a call survived although an earlier one did not' : timelineOf(timeline.states, index, true);
}

/** Returns what is wrong with a recovered snapshot, or with its place below the log. */
function explainSnapshot(image: StoredImage, states: readonly StoreState[]): string | undefined {
  const {
    snapshot,
    runs: [first],
  } = image;
  if (snapshot === undefined) return undefined;
  const zxid = formatZxid(snapshot.zxid);
  const subject = `the snapshot at ${zxid}`;
  const found = StorageModel.stateOf({ ...image, runs: [] }).history;
  const saved = snapshot.zxid === 0 ? [''] : states.flatMap(({ history }) => new RegExp(`^(?:.* )?${zxid}=\\S+ `).exec(history)?.[0] ?? []);
  if (saved.includes(found))
    return first && first.zxid <= snapshot.zxid ? `the log has txn ${formatZxid(first.zxid)}, which ${subject} covers` : undefined;
  const expected = saved.find((text) => found.startsWith(text) || text.startsWith(found)) ?? saved.at(-1);
  if (expected === undefined) return `${subject} was replaced, or was not saved at that zxid`;
  return explainContents(snapshot.zxid, found, expected);
}

/** Returns how a recovered snapshot differs from the saved one; undefined if they are equal. */
export function explainContents<T>(zxid: Zxid, found: ArrayLike<T>, saved: ArrayLike<T>): string | undefined {
  const sizes = `the snapshot at ${formatZxid(zxid)} has ${found.length} bytes, and ${saved.length} were saved`;
  for (let at = 0; at < Math.min(found.length, saved.length); at++)
    if (found[at] !== saved[at]) return `${sizes}: from byte ${at} on, pieces are changed, missing or out of order`;
  if (found.length > saved.length) return `${sizes}: more follow its end, such as stale pieces of an older snapshot`;
  return found.length < saved.length ? `${sizes}: its end is missing` : undefined;
}
