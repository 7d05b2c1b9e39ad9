/**
 * Runs one history against both sides, up to the first difference that
 * docs/reference/compatibility.md does not explain.
 */

import { digestOf, SUPER_PROOF } from '../../harness/settings.ts';
import { compare, type Difference, ZxidPairs } from './compare.ts';
import { operationsOf, requestsOf, type Step } from './history.ts';
import type { KnownContext, KnownDifference } from './known-differences.ts';
import type { Observation, Plain } from './observation.ts';
import type { Pair } from './pair.ts';
import type { Side } from './side.ts';
import { StandingWatches } from './standing-watches.ts';
import type { Tally } from './tally.ts';

/** A step and its result on both sides. */
export interface Lap {
  readonly step: Step;
  readonly theirs: Observation;
  readonly ours: Observation;
  /** The differences that remain after the known ones are removed. */
  readonly differences: readonly Difference[];
}

/** The laps that were run. If the history differs, the last lap has the difference. */
export interface Outcome {
  readonly laps: readonly Lap[];
  readonly differs: boolean;
}

export interface Sides {
  readonly theirs: Side;
  readonly ours: Side;
}

const READ = 1;
/** The default ACL, which allows everything. */
const OPEN = '31 world:anyone';

export interface RunOptions {
  /** The differences that are allowed. */
  readonly known: readonly KnownDifference[];
  readonly tally: Tally;
}

export async function runHistory(steps: readonly Step[], sides: Sides, { known, tally }: RunOptions): Promise<Outcome> {
  const { theirs, ours } = sides;
  const zxids = new ZxidPairs();
  const acls = new Acls(theirs);
  const watches = new StandingWatches();
  const laps: Lap[] = [];
  tally.histories++;
  for (const step of steps) {
    const asksOnlyServerForUnknownSession = ours.asksOnlyServerForUnknownSession(step);
    const [left, right] = await Promise.all([theirs.run(step), ours.run(step)]);
    if (known.length > 0) await acls.refresh(step, left);
    const actor = `slot ${step.slot}`;
    const had = watches.of(actor);
    const met = watches.applyStep(step, left);
    const context: KnownContext = {
      ...{ step, actor, had, watches, asksOnlyServerForUnknownSession },
      mayRead: (connection, path) => acls.mayRead(path, theirs.proved(Number(/\d+/.exec(connection)?.[0]))),
    };
    const { pair, explained } = explain({ theirs: left, ours: right }, known, context);
    const differences = compare(pair.theirs, pair.ours, zxids);
    laps.push({ step, theirs: left, ours: right, differences });
    if (differences.length > 0) return { laps, differs: true };
    const rows = explained.map(({ row }) => row);
    tally.add(step, left, met, rows);
    // After a session resumes, Quorate may be one txn ahead (docs/reference/compatibility.md).
    const goesOn = left[actor]?.messages[0]?.['kind'] === 'connected';
    if (explained.length === 0 && !goesOn) continue;
    const slots = slotsToCut(left, right);
    if (explained.some(({ after }) => after === 'reset')) slots.push(step.slot);
    for (const slot of slots) {
      theirs.reset(slot);
      ours.reset(slot);
      watches.drop(`slot ${slot}`);
    }
    if (goesOn || explained.some(({ after }) => after !== 'none')) await Promise.all([theirs.catchUp(step.slot), ours.catchUp(step.slot)]);
  }
  return { laps, differs: false };
}

function explain(pair: Pair, known: readonly KnownDifference[], context: KnownContext): { pair: Pair; explained: KnownDifference[] } {
  const explained = [];
  let left = pair;
  for (const difference of known) {
    const without = difference.explain(left, context);
    if (without === undefined) continue;
    left = without;
    explained.push(difference);
  }
  return { pair: left, explained };
}

/** Returns the slots whose connection only one side has closed. */
function slotsToCut(theirs: Observation, ours: Observation): number[] {
  return Object.keys({ ...theirs, ...ours }).flatMap((connection) =>
    /^slot \d+$/.test(connection) && (theirs[connection]?.ended === true) !== (ours[connection]?.ended === true)
      ? [Number(connection.slice('slot '.length))]
      : [],
  );
}

/** Apache's ACLs before and after a step. Its later releases filter events by them. */
class Acls {
  readonly #side: Side;
  readonly #paths = new Set<string>(['~', '~/a', '~/b', '~/a/x']);
  #hasRestrictedAcl = false;
  #before: ReadonlyMap<string, readonly string[]> = new Map();
  #after: ReadonlyMap<string, readonly string[]> = new Map();

  constructor(side: Side) {
    this.#side = side;
  }

  async refresh(step: Step, seen: Observation): Promise<void> {
    collectPaths(requestsOf(step) as unknown as Plain, this.#paths);
    collectPaths(seen as unknown as Plain, this.#paths);
    this.#hasRestrictedAcl ||= setsAcl(step);
    this.#before = this.#after;
    if (this.#hasRestrictedAcl) this.#after = await this.#side.acls([...this.#paths]);
  }

  /**
   * Returns false if the ACL forbids reading before or after the step, or if the znode existed at
   * neither time.
   */
  mayRead(path: string, proofs: readonly string[]): boolean {
    if (!this.#hasRestrictedAcl) return true;
    const lists = [this.#before.get(path), this.#after.get(path)].filter((list) => list !== undefined);
    return lists.length > 0 && lists.every((list) => permitsRead(list, proofs));
  }
}

function permitsRead(acl: readonly string[], proofs: readonly string[]): boolean {
  if (acl.length === 0 || proofs.includes(SUPER_PROOF)) return true;
  const ids = ['world:anyone', ...proofs.map((proof) => `digest:${digestOf(proof)}`)];
  return acl.some((entry) => {
    const space = entry.indexOf(' ');
    return (Number(entry.slice(0, space)) & READ) !== 0 && ids.includes(entry.slice(space + 1));
  });
}

/** Returns true if the step sets an ACL other than the open one. */
function setsAcl(step: Step): boolean {
  return operationsOf(step).some((op) => 'acl' in op && op.acl.some(({ perms, id }) => `${perms} ${id.scheme}:${id.id}` !== OPEN));
}

/** Collects every path under the history's folder from a nested value. */
function collectPaths(value: Plain, found: Set<string>): void {
  if (typeof value === 'string') {
    if (value.startsWith('~')) found.add(value);
  } else if (typeof value === 'object' && value !== null) {
    for (const item of Object.values(value)) collectPaths(item as Plain, found);
  }
}
