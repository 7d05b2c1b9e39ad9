/**
 * Decides whether an instance without a sid joins an ensemble, founds one, or waits
 * (docs/decisions/services.md#members).
 *
 * An instance joins only an ensemble that its own `members` lead to. A caller may belong to another
 * deployment, so it can prevent a founding and nothing else.
 *
 * Each new instance durably nominates one founder. An instance founds only if all instances that it
 * has reached have nominated it. A nomination moves only after its nominee has nominated another
 * instance, and that nominee then never founds. So no instance counts toward two foundings.
 */
import { whyUnadmitted } from './explanations.js';
import type { Identity } from './identity.js';

export type Entrant = Omit<Identity, 'name'> & { readonly address?: string };

/** An instance's knowledge of the other instances that reply. */
export interface Survey {
  /** The instances at the addresses of `members`. */
  readonly listed: readonly Entrant[];
  /** The listed instances, and all that their contacts lead to. */
  readonly reached: readonly Entrant[];
  /** The reached instances, and those that have called by themselves. */
  readonly present: readonly Entrant[];
  /** The names and addresses on the way that gave no reply, each with the reason. */
  readonly missing: readonly string[];
  /** True while a listed address may still give its first reply. */
  readonly isIncomplete: boolean;
}

export interface FoundingRules {
  readonly founders: number;
  readonly autocreate: boolean;
}

export type EntryPlan =
  | { readonly type: 'join'; readonly ensemble: string }
  | { readonly type: 'nominate'; readonly nominee: string }
  | { readonly type: 'found'; readonly ids: readonly string[] }
  | { readonly type: 'wait'; readonly reason: string }
  /** The instance has no data, and waits for somebody who has vanished. It may start afresh. */
  | { readonly type: 'orphaned'; readonly reason: string };

const ADOPTION = 'Founding waits for every instance: if some do not call joinEnsemble yet, let the rollout go on without awaiting it';

/** Returns the next step of an instance that no configuration lists. */
export function planEntry(self: Entrant, survey: Survey, rules: FoundingRules): EntryPlan {
  const { listed, present, isIncomplete } = survey;
  const unadmitted = whyUnadmitted(self.ensemble, present);
  if (self.ensemble !== undefined && self.isFounded === true) return wait(unadmitted);

  const abandoned = [self, ...present].flatMap((one) => one.abandoned ?? []);
  const foundedMembers = [...listed, ...present.filter(({ id }) => id === self.nominee)].filter(
    ({ ensemble = '', admission, isFounded }) => admission !== undefined && isFounded === true && !abandoned.includes(ensemble),
  );
  const [member] = foundedMembers;
  if (member?.ensemble !== undefined) {
    const rival = foundedMembers.find(({ ensemble }) => ensemble !== member.ensemble);
    if (rival !== undefined)
      return wait(
        `the instances belong to different ensembles, ${describeEnsemble(member)} and ${describeEnsemble(rival)}: stop those of one`,
      );
    if (self.backup !== undefined && self.backup !== member.origin)
      return wait(
        `this directory has a backup to restore, but ensemble ${describeEnsemble(member)} exists: ` +
          'empty this directory to join it, or stop it and lose the writes that the backup lacks',
      );
    if (member.ensemble === self.ensemble) return wait(unadmitted);
    return isIncomplete ? wait('not all instances have replied yet') : { type: 'join', ensemble: member.ensemble };
  }
  if (self.ensemble === undefined) return planFounding(self, survey, rules);
  const isAlive = present.some(({ ensemble, isFounded }) => ensemble === self.ensemble && isFounded === true);
  return isAlive ? wait(unadmitted) : orphaned(`no instance with data of ensemble ${self.ensemble} replies`, self, survey, rules);
}

function planFounding(self: Entrant, survey: Survey, rules: FoundingRules): EntryPlan {
  const { reached, present, missing } = survey;
  const replies = missing.length > 0 ? `, and there is no reply from ${missing.join(', ')}` : '';
  if (self.isFounded === true) return wait(`this instance has an outdated store, and members leads to no ensemble${replies}`);
  if (missing.length > 0) return wait(`no ensemble was found${replies}. ${ADOPTION}`);
  const formerMember = present.find(({ ensemble, isFounded }) => ensemble !== undefined || isFounded === true);
  if (formerMember !== undefined)
    return wait(`members leads to no founded ensemble, but the instance at ${formerMember.address} has known one`);
  const all = [self, ...reached].sort(byPrecedence);
  if (!mayFound(all, rules)) return wait('no ensemble was found, and autocreate is false');
  if (all.length < rules.founders) return wait(`only ${all.length} of ${rules.founders} founders are present`);
  const backups = new Set(all.flatMap(({ backup }) => backup ?? []));
  if (backups.size > 1) return wait(`the instances have different backups to restore, ${[...backups].join(' and ')}: keep one`);

  const ids = all.map(({ id }) => id);
  const current = all.find(({ id }) => id === (self.nominee ?? self.id));
  if (current === undefined) return orphaned(`instance ${self.nominee} has disappeared, and may have founded`, self, survey, rules);
  const nominee = current === self ? (ids[0] as string) : (current.nominee ?? current.id);
  if (nominee !== self.nominee) return { type: 'nominate', nominee };
  return all.every((one) => one.nominee === self.id) ? { type: 'found', ids } : wait('the founders have not agreed yet');
}

/**
 * Returns the plan of a founding voter whose ensemble has never had a leader, if another founder
 * has vanished. The first election needs them all (docs/decisions/histories.md#founding).
 */
export function planUnfounded(self: Entrant, founders: readonly string[], survey: Survey, rules: FoundingRules): EntryPlan | undefined {
  const lost = founders.find((founder) => founder !== self.id && !survey.present.some(({ id }) => id === founder));
  if (lost === undefined || survey.present.some(({ ensemble, isFounded }) => ensemble === self.ensemble && isFounded === true))
    return undefined;
  return orphaned(`founder ${lost} has disappeared before the first election`, self, survey, rules);
}

/** Lets an instance start afresh only if it could then found: every address must have replied. */
function orphaned(reason: string, self: Entrant, { reached, missing }: Survey, rules: FoundingRules): EntryPlan {
  if (missing.length > 0) return wait(`${reason}, and there is no reply from ${missing.join(', ')}`);
  if (mayFound([self, ...reached], rules)) return { type: 'orphaned', reason };
  return wait(`${reason}. Start those instances; to give up their data, set autocreate: true`);
}

/** A backup in a directory is an operator's order to found. */
function mayFound(all: readonly Entrant[], { autocreate }: FoundingRules): boolean {
  return autocreate || all.some(({ backup }) => backup !== undefined);
}

/** Orders the candidates for founder: one with a backup first, and then the lowest id. */
function byPrecedence(a: Entrant, b: Entrant): number {
  return Number(a.backup === undefined) - Number(b.backup === undefined) || (a.id < b.id ? -1 : 1);
}

function describeEnsemble({ ensemble, address }: Entrant): string {
  return `${ensemble} at ${address}`;
}

function wait(reason: string): EntryPlan {
  return { type: 'wait', reason };
}
