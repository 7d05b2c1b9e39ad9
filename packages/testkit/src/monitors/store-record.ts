/** Records what a store was asked to keep, for any payloads, and judges what the store returns. */
import { formatZxid, type Zxid } from '@quorate/protocol';
import type { Run, StoredImage } from '@quorate/zab';
import { difference } from '../check/difference.js';

/** A history, as its last txn. The oldest link stands for a snapshot, and has only a zxid. */
export interface History {
  readonly zxid: Zxid;
  readonly payload?: Uint8Array;
  readonly previous?: History;
}

interface State extends Pick<StoredImage, 'acceptedEpoch' | 'currentEpoch'> {
  /** The ensemble's name. The other fields of a mark are optional, and left to the suite. */
  readonly mark: string | undefined;
  readonly history: History;
}

/** The parts of a store that survive a crash independently of each other. */
const PARTS = ['acceptedEpoch', 'currentEpoch', 'mark', 'history'] as const;

export class StoreRecord {
  /** Every state that a crash could have left behind, the oldest first. */
  readonly #states: State[] = [];
  /** The index of the state after the last completed call. */
  #durable = 0;

  get history(): History {
    return this.#state.history;
  }

  get #state(): State {
    return this.#states.at(-1) ?? { acceptedEpoch: 0, currentEpoch: 0, mark: undefined, history: { zxid: 0 as Zxid } };
  }

  change(parts: Partial<State>): void {
    this.#states.push({ ...this.#state, ...parts });
  }

  append({ zxid, payloads }: Run): void {
    for (const [i, payload] of payloads.entries()) this.change({ history: { zxid: (zxid + i) as Zxid, payload, previous: this.history } });
  }

  truncate(zxid: Zxid): void {
    while (this.history.zxid > zxid) this.change({ history: this.history.previous ?? { zxid } });
  }

  /** Returns the function to call when all changes so far are said to be durable. */
  completion(): () => void {
    const index = this.#states.length - 1;
    return () => {
      this.#durable = Math.max(this.#durable, index);
    };
  }

  /** Goes on from what the store has recovered. */
  restart(image: StoredImage): void {
    this.#durable = this.#states.push(stateOf(image)) - 1;
  }

  /** Returns what a recovered store has lost or changed; undefined if nothing. */
  explainLoss(image: StoredImage): string | undefined {
    const found = stateOf(image);
    const allowed = this.#states.slice(this.#durable);
    const lost = PARTS.find((part) => allowed.every((state) => differenceIn(part, found, state) !== undefined));
    return lost && allowed[0] && differenceIn(lost, found, allowed[0]);
  }

  /** Returns true if the store as a whole was once in this state, as a backup of it would be. */
  hasHeld(image: StoredImage): boolean {
    const found = stateOf(image);
    return this.#states.some((state) => PARTS.every((part) => differenceIn(part, found, state) === undefined));
  }
}

export function extend(history: History, runs: readonly Run[]): History {
  let previous = history;
  for (const { zxid, payloads } of runs)
    for (const [i, payload] of payloads.entries()) previous = { zxid: (zxid + i) as Zxid, payload, previous };
  return previous;
}

/** Returns what is wrong with a result of `readLog`; undefined if nothing. */
export function explainRead(history: History, after: Zxid, runs: readonly Run[]): string | undefined {
  const read = extend({ zxid: after }, runs);
  if (read.previous === undefined) return after < history.zxid ? `got no txns, but the log ends at ${formatZxid(history.zxid)}` : undefined;
  let expected: History | undefined = history;
  while (expected !== undefined && expected.zxid > read.zxid) expected = expected.previous;
  return historyDifference(read, expected);
}

function stateOf({ acceptedEpoch, currentEpoch, mark, snapshot, runs }: StoredImage): State {
  return { acceptedEpoch, currentEpoch, mark: mark?.ensembleId, history: extend({ zxid: snapshot?.zxid ?? (0 as Zxid) }, runs) };
}

function differenceIn(part: keyof State, found: State, expected: State): string | undefined {
  return part === 'history' ? historyDifference(found.history, expected.history) : difference(found[part], expected[part], part);
}

/** Compares two histories from their ends, as far back as both are known. */
function historyDifference(found: History | undefined, expected: History | undefined): string | undefined {
  for (let [a, b] = [found, expected]; a !== undefined && b !== undefined; [a, b] = [a.previous, b.previous]) {
    if (a.zxid !== b.zxid) return `found txn ${formatZxid(a.zxid)} in place of txn ${formatZxid(b.zxid)}`;
    const different = a.payload && b.payload && difference(a.payload, b.payload, `txn ${formatZxid(a.zxid)}`);
    if (different !== undefined) return different;
  }
  return undefined;
}
