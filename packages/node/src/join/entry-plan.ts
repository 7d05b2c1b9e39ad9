/**
 * Decides whether a new instance joins an ensemble, founds one, or waits (docs/decisions/0084).
 *
 * Each new instance durably nominates one founder. An instance founds only if all instances that it
 * knows of have nominated it. A nomination moves only after its nominee has nominated another
 * instance, and that nominee then never founds. So no instance counts toward two foundings.
 */
import type { Identity } from './identity.js';

export type Entrant = Pick<Identity, 'id' | 'ensemble' | 'nominee'>;

/** An instance's knowledge of the other instances. */
export interface Survey {
  readonly others: readonly Entrant[];
  /** The names and addresses that gave no reply, each with the reason. */
  readonly missing: readonly string[];
}

export interface FoundingRules {
  readonly founders: number;
  readonly autocreate: boolean;
}

export type EntryPlan =
  | { readonly type: 'join'; readonly ensemble: string }
  | { readonly type: 'nominate'; readonly nominee: string }
  | { readonly type: 'found'; readonly ids: readonly string[] }
  | { readonly type: 'wait'; readonly reason: string };

/** Returns the next step of an instance that belongs to no ensemble. */
export function planEntry(self: Entrant, { others, missing }: Survey, { founders, autocreate }: FoundingRules): EntryPlan {
  const [ensemble, second] = new Set(others.flatMap((other) => other.ensemble ?? []));
  if (second !== undefined) return wait(`the instances belong to different ensembles, ${ensemble} and ${second}: stop those of one`);
  if (ensemble !== undefined) return { type: 'join', ensemble };

  if (missing.length > 0) return wait(`no ensemble was found, and there is no reply from ${missing.join(', ')}`);
  if (!autocreate) return wait('no ensemble was found, and autocreate is false');
  const all = [self, ...others];
  if (all.length < founders) return wait(`only ${all.length} of ${founders} founders are present`);

  const ids = all.map(({ id }) => id).sort();
  const current = all.find(({ id }) => id === (self.nominee ?? self.id));
  if (current === undefined) return wait(`instance ${self.nominee} has disappeared, and may have founded the ensemble`);
  const nominee = current === self ? (ids[0] as string) : (current.nominee ?? current.id);
  if (nominee !== self.nominee) return { type: 'nominate', nominee };
  return all.every((one) => one.nominee === self.id) ? { type: 'found', ids } : wait('the founders have not agreed yet');
}

function wait(reason: string): EntryPlan {
  return { type: 'wait', reason };
}
