/**
 * Carries the counters of sequential names into a copy. A counter is the number of children that
 * were ever created, and no request sets it. So an import creates and deletes a child repeatedly.
 *
 * That child is `quorate-import`. The import needs both rights there, and recursive watches see it.
 */

import { type CallOptions, type Client, type Operation, unless } from '@quorate/client/internal';
import { joinPath } from '@quorate/protocol';
import { childrenEver } from '@quorate/protocol/internal';
import { ApiError } from '../api-error.js';

/** The most steps of one import, which take about a minute. */
export const SEQUENCE_STEPS_MAX = 2_000_000;

/** The size of the steps in one multi, and that of a step without its paths. */
const MULTI_BYTES = 128 * 1024;
const STEP_BYTES = 80;

/** The end of a sequential name. A greater number may well be a date, or that of a phone. */
const NUMBER = /(?<!\d)00\d{8}$/;

export const DROP_SEQUENCE =
  'If nothing relies on these numbers, as with a lock, remove that line from "sequences", or add "sequences": [] to a file without it';

export interface Sequence {
  readonly path: string;
  readonly next: number;
}

/** Reads the counters from the names, for a file without `sequences`. */
export class SequencesInNames {
  /** The counts by the position of the parent. */
  readonly #parents = new Map<number, { children: number; next: number }>();

  addChild(parent: number, path: string): void {
    const { children, next } = this.#parents.get(parent) ?? { children: 0, next: 0 };
    this.#parents.set(parent, { children: children + 1, next: Math.max(next, Number(NUMBER.exec(path)?.[0] ?? -1) + 1) });
  }

  /** Returns 0 if the creation of the children is enough. */
  nextAt(parent: number): number {
    const counts = this.#parents.get(parent);
    return counts !== undefined && counts.next > counts.children ? counts.next : 0;
  }
}

/** Returns the operations that raise the counter of a znode by one. */
export function stepAt(path: string): Operation[] {
  const child = joinPath(path, 'quorate-import');
  return [
    { op: 'create', path: child },
    { op: 'delete', path: child },
  ];
}

/** @throws ApiError TOO_LARGE if the counters are too far behind. */
export function checkSteps(behind: readonly { readonly path: string; readonly steps: number }[]): void {
  if (behind.reduce((sum, { steps }) => sum + steps, 0) <= SEQUENCE_STEPS_MAX) return;
  const { path, steps } = behind.reduce((most, each) => (each.steps > most.steps ? each : most));
  const fact = `the sequential numbers below ${path} would go back by ${steps}, and an import makes up for at most ${SEQUENCE_STEPS_MAX} in all`;
  throw new ApiError('TOO_LARGE', `${fact}. Nothing was imported. ${DROP_SEQUENCE}. Otherwise move the data by a backup`);
}

export async function raiseSequence(client: Client, { path, next }: Sequence, options: CallOptions): Promise<void> {
  const step = stepAt(path);
  const stepsMax = Math.ceil(MULTI_BYTES / (STEP_BYTES + 2 * Buffer.byteLength(client.chroot + path)));
  const stat = await client.exists(path, options);
  for (let left = stat === undefined ? 0 : next - childrenEver(stat); left > 0; left -= stepsMax) {
    const steps = Array.from({ length: Math.min(left, stepsMax) }, () => step).flat();
    // An empty znode with a TTL may expire meanwhile.
    if ((await unless('NO_NODE', client.multi(steps, options))) === undefined) return;
  }
}
