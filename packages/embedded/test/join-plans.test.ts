import { membersOf } from '@quorate/protocol/internal';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { type Entrant, planEntry, type Survey } from '../src/join/core/entry-plan.js';
import { costOfLoss, whyUnadmitted } from '../src/join/core/explanations.js';
import {
  ABSENT_OBSERVERS_MAX,
  type Health,
  type MemberState,
  type MembershipPlan,
  planMembership,
} from '../src/join/core/membership-plan.js';
import { foundingConfig, holdsSid, plannedConfig } from '../src/join/core/roster.js';

const LIMITS = { votersMin: 1, votersMax: 5 };
const NOTHING: MembershipPlan = { admit: [], promote: [], demote: [], remove: [] };
const HEALTHS: Record<string, Health> = { r: 'READY', a: 'ABSENT', j: 'JOINING', g: 'GONE', s: 'SICK', l: 'SLOW' };

/**
 * Parses members with sids from 1. Each letter gives a member's health. A capital marks a voter,
 * and `!` marks a member that is leaving. A digit is the deployment that has brought the member,
 * `?` marks one that is not proven, and `~` one that was sick.
 */
function parse(text: string): MemberState[] {
  return text.split(' ').map(([letter = '', ...marks], index) => {
    const lower = letter.toLowerCase();
    const health = HEALTHS[lower] as Health;
    const standing = { admitted: Number(marks.join('').match(/\d/) ?? 0), isProven: health === 'READY' && !marks.includes('?') };
    return {
      sid: index + 1,
      votes: letter !== lower,
      health,
      isLeaving: marks.includes('!'),
      wasSick: health === 'SICK' || marks.includes('~'),
      ...standing,
    };
  });
}

describe('planMembership', () => {
  test.each<[string, string, Partial<MembershipPlan>, Partial<typeof LIMITS & { leader: number; applicants: number }>?]>([
    ['a healthy ensemble stays', 'R R R', {}],
    ['applicants get different sids', 'R R R', { admit: [4, 5] }, { applicants: 2 }],
    ['a second voter adds nothing', 'R r', {}],
    ['one voter becomes three', 'R r r', { promote: [2, 3] }],
    ['a fourth voter adds nothing', 'R R R r', {}],
    ['three voters become five', 'R R R r r', { promote: [4, 5] }],
    ['an observer must be synchronized', 'R R R r a', {}],
    ['a leaving observer gets no vote', 'R R R r r!', {}],
    ['votersMax is the limit', 'R R R R R r r', {}],
    ['a lower votersMax spares the leader', 'R R R R R', { demote: [3, 4] }, { votersMax: 3, leader: 5 }],
    ['a spare replaces a leaving voter', 'R R! R r', { promote: [4], demote: [2] }],
    ['a spare replaces a leaving leader', 'R! R R r', { promote: [4], demote: [1] }],
    ['a spare replaces the only voter', 'R! r', { promote: [2], demote: [1] }],
    ['five stay five if one leaves', 'R R! R R R', {}],
    ['five become three if two leave', 'R R! R R! R', { demote: [2, 4] }],
    ['three stay three if one leaves', 'R R R!', {}],
    ['two become three again', 'R R r', { promote: [3] }],
    ['two stay two', 'R R', {}],
    ['four become three', 'R R R R', { demote: [4] }],
    ['the last instance continues alone, after one has left', 'R R! A!', { demote: [2, 3] }],
    ['the last instance continues alone', 'R! R R!', { demote: [1, 3] }],
    ['the last instance continues alone, after one is gone', 'R R! G', { demote: [2, 3] }],
    ['a gone voter loses its vote before a leaving one', 'R G R! r', { promote: [4], demote: [2] }],
    ['votersMin keeps a leaving voter', 'R R! R!', {}, { votersMin: 3 }],
    ['a voter that has left is replaced at once', 'R R A! r', { promote: [4], demote: [3] }, { votersMin: 3 }],
    ['nothing changes if all leave', 'R! R! R! r!', {}],
    ['a voter keeps its vote if the rest is no quorum', 'R R! A', {}],
    ['a spare replaces an absent voter', 'R R A r', { promote: [4], demote: [3] }],
    ['the voters do not grow while one is absent', 'R R A r r r', { promote: [4], demote: [3] }],
    ['an absent voter keeps its vote without a spare', 'R R A R R', {}],
    ['five become three if that survives another loss', 'R A R R R!', { demote: [2, 5] }],
    ['five become three if one is gone', 'R G R R R', { demote: [2, 5] }],
    ['a leaving voter loses its vote before an absent one', 'R R! A r', { promote: [4], demote: [2] }],
    ['a spare replaces a voter that is gone', 'R R G r', { promote: [4], demote: [3] }],
    ['a spare replaces a voter that cannot synchronize', 'R R J r', { promote: [4], demote: [3] }],
    ['three keep a gone voter without a spare', 'R R G', {}],
    ['five become three without a spare', 'R G R G R', { demote: [2, 4] }],
    ['the newest members become a majority', 'R R R R1 R1 r1', { promote: [6], demote: [3] }],
    ['a majority is enough', 'R R R R R r1 r1 r1 r1 r1', { promote: [6, 7, 8], demote: [3, 4, 5] }],
    ['the oldest voter gives way', 'R2 R R1 r3', { promote: [4], demote: [2] }],
    ['the leader does not give way', 'R R R R1 R1 r1', { promote: [6], demote: [2] }, { leader: 3 }],
    ['the only voter does not give way', 'R r1', {}],
    ['too few new members displace nobody', 'R R R R R r1 r1', {}],
    ['an unproven member displaces nobody', 'R R R R1 R1 r1?', {}],
    ['nobody gives way while a newer member has crashed', 'R R R a1 R2 R2 r2', {}],
    ['nobody gives way while a newer member leaves', 'R R R r1! R2 R2 r2', {}],
    ['nobody gives way to slow spares while a voter is absent', 'R R A l1 l1', {}],
    ['nobody gives way while the voters shrink', 'R R R R r1 r1', { demote: [4] }, { votersMax: 3 }],
    ['nobody gives way to a spare of its own age', 'R r1 r1 R1 R1', {}, { votersMax: 3 }],
    ['an older member that has stopped does not matter', 'R1 R1 R1 a R2 R2 r2', { promote: [7], demote: [3] }],
    ['the newest proven spare takes a vote', 'R R A r1 r2 r3?', { promote: [5], demote: [3] }],
    ['a spare replaces a sick voter', 'R R S r', { promote: [4], demote: [3] }],
    ['a sick voter keeps its vote without a spare', 'R R S', {}],
    ['a sick or slow spare gets no vote', 'R R A s l', {}],
    ['a slow voter keeps its vote', 'R R L r', {}],
    ['a spare that was sick displaces nobody', 'R R R1 r1~', {}],
    ['a spare that was sick adds no voters to three', 'R R R r r~', {}],
    ['a spare that was sick makes one voter three', 'R r r~', { promote: [2, 3] }],
    ['a spare that was sick replaces an absent voter', 'R R A r~', { promote: [4], demote: [3] }],
    ['a spare that was sick is the last choice', 'R R A r1~ r?', { promote: [5], demote: [3] }],
    ['a sick spare does not keep the votes from newer members', 'R R R1 r1 s1', { promote: [4], demote: [2] }],
    ['only an observer that is gone is removed', 'R R R a j g', { remove: [6] }],
    ['absent observers are limited', `R${' a'.repeat(ABSENT_OBSERVERS_MAX + 2)}`, { remove: [2, 3] }],
    ['an absent voter is not among them', `R A R${' a'.repeat(ABSENT_OBSERVERS_MAX)}`, {}],
    ['a change does not reuse the sid that it frees', 'R R R g', { admit: [5], remove: [4] }, { applicants: 1 }],
    ['an applicant waits if all sids are taken', `R${' j'.repeat(252)}`, { admit: [254] }, { applicants: 2 }],
  ])('%s', (_, members, expected, { leader = 1, applicants = 0, ...limits } = {}) => {
    expect(planMembership({ leader, members: parse(members), applicants }, { ...LIMITS, ...limits })).toEqual({ ...NOTHING, ...expected });
  });

  const isDependable = ({ health, isLeaving }: MemberState): boolean => (health === 'READY' || health === 'SLOW') && !isLeaving;
  /** Returns the number of further failures that the voters survive. */
  const toleranceOf = (voters: readonly MemberState[]): number => voters.filter(isDependable).length - Math.floor(voters.length / 2) - 1;

  test('a change keeps a quorum, never weakens the ensemble, and is not taken back', async () => {
    const state = fc.constantFrom(...'R R R R r r r R! r! A a A! J j G g G! R? r? S s L l R~ r~'.split(' '));
    const member = fc.tuple(state, fc.nat(3)).map((parts) => parts.join(''));
    const others = fc.array(member, { maxLength: 10 });
    const limits = fc.record({ votersMin: fc.constantFrom(1, 3), votersMax: fc.constantFrom(3, 5, 7) });
    const property = fc.property(fc.constantFrom('R', 'R!'), others, limits, (first, rest, limit) => {
      const members = parse([first, ...rest].join(' '));
      const { promote, demote, remove } = planMembership({ leader: 1, members, applicants: 0 }, limit);
      const next = members.map((one) => ({ ...one, votes: one.votes ? !demote.includes(one.sid) : promote.includes(one.sid) }));
      const [before, after] = [members.filter(({ votes }) => votes), next.filter(({ votes }) => votes)];
      expect([...before, ...after].filter(({ sid }) => remove.includes(sid))).toEqual([]);
      if (promote.length + demote.length === 0) return;
      expect(members.filter(({ sid }) => promote.includes(sid)).every(isDependable)).toBe(true);
      expect(toleranceOf(after)).toBeGreaterThanOrEqual(before.length > limit.votersMax ? 0 : Math.max(0, toleranceOf(before)));
      expect(after.length).toBeLessThanOrEqual(limit.votersMax);
      expect(after.length).toBeGreaterThanOrEqual(Math.min(limit.votersMin, before.length));
      expect(after.length % 2 === 1 || after.length === before.length).toBe(true);
      if (!before.every(isDependable)) expect(after.length).toBeLessThanOrEqual(before.length);
      if (first === 'R') expect(demote).not.toContain(1);
      const again = planMembership({ leader: 1, members: next, applicants: 0 }, limit);
      // Only growth may follow, once the absent voters are replaced, or newer members take over.
      const admissionsOf = (sids: readonly number[]) => members.filter(({ sid }) => sids.includes(sid)).map(({ admitted }) => admitted);
      if (before.length % 2 === 1 && again.demote.length > 0) {
        expect(again.promote).toHaveLength(again.demote.length);
        expect(Math.min(...admissionsOf(again.promote))).toBeGreaterThan(Math.max(...admissionsOf(again.demote)));
      }
      if (before.every(isDependable) && before.length === after.length) expect(again.promote).toEqual([]);
    });
    await fc.assert(property, { numRuns: 1_000 });
  });

  test('sids last for any number of replacements, and an earlier holder never regains one', () => {
    let config = foundingConfig(['founder'], 5);
    const holders = Array.from({ length: 600 }, (_, index) => {
      const [id, version] = [`i${index}`, index + 1];
      const members = membersOf(config).map((sid) => ({ ...(parse(sid === 1 ? 'R' : 'g')[0] as MemberState), sid }));
      const plan = planMembership({ leader: 1, members, applicants: 1 }, LIMITS);
      config = { ...plannedConfig(config, plan, [id]), version };
      return { id, admission: { sid: plan.admit[0] as number, version } };
    });
    expect(holders.slice(251, 255).map(({ admission }) => admission.sid)).toEqual([253, 254, 2, 3]);
    expect(holders.filter((holder) => holdsSid(holder, config))).toEqual(holders.slice(-1));
  });
});

describe('planEntry', () => {
  const RULES = { founders: 3, autocreate: true };
  /**
   * Parses `a>b` (a has nominated b), `a@x` (a is a member of ensemble x), `a~x` (a has applied to
   * x), and `a+x` (a has the backup x).
   */
  const entrant = ([id = '', sign, other]: string): Entrant => {
    const member = { ensemble: other, isFounded: true, admission: { sid: 1, version: 1 } };
    return { id, ...{ '>': { nominee: other }, '@': member, '~': { ensemble: other }, '+': { backup: other } }[sign ?? ''] };
  };
  const surveyOf = (listed: readonly Entrant[], more: Partial<Survey> = {}): Survey => {
    return { listed, reached: listed, present: listed, missing: [], isIncomplete: false, ...more };
  };
  const wait = (reason: string) => ({ type: 'wait', reason: expect.stringContaining(reason) });

  test.each<[string, object, { missing?: string[]; autocreate?: boolean; caller?: string; isIncomplete?: boolean }?]>([
    ['b a c', { type: 'nominate', nominee: 'a' }],
    ['a>a b>a c>a', { type: 'found', ids: ['a', 'b', 'c'] }],
    ['a>a b>a c>a d', wait('not agreed')],
    ['a>a b>a', wait('only 2 of 3')],
    ['a>a b>a c>a', wait('no reply from d'), { missing: ['d'] }],
    ['a>a b>a c>a', wait('autocreate'), { autocreate: false }],
    ['a>a b>a c>a d@x', { type: 'join', ensemble: 'x' }],
    ['a b@x', { type: 'join', ensemble: 'x' }, { missing: ['c'], autocreate: false }],
    ['a b@x c@y', wait('different ensembles')],
    ['c>b b>b a', wait('not agreed')],
    ['b>b c>b a', { type: 'nominate', nominee: 'a' }],
    ['c>b b>a a', { type: 'nominate', nominee: 'a' }],
    ['b>a c d', { type: 'orphaned', reason: expect.stringContaining('a has disappeared') }],
    ['a b@x', wait('not all instances have replied'), { isIncomplete: true }],
    ['a>a b>a c>a', wait('has known one'), { caller: 'd@x' }],
    ['a b@y', { type: 'join', ensemble: 'y' }, { caller: 'd@x' }],
    ['a>a b>a c>a', { type: 'found', ids: ['a', 'b', 'c'] }, { caller: 'd' }],
    ['a b~x c', wait('has known one')],
    ['a~x b@x', wait('quorate recover')],
    ['a~x b@y', { type: 'join', ensemble: 'y' }],
    ['a~x b~x c', { type: 'orphaned', reason: expect.stringContaining('no instance with data') }],
    ['a~x b~x', wait('no reply from c'), { missing: ['c'] }],
    ['a~x b~x c', wait('set autocreate: true'), { autocreate: false }],
    ['a b c+x', { type: 'nominate', nominee: 'c' }, { autocreate: false }],
    ['a b+y c+x', wait('different backups')],
    ['a+x b@y', wait('has a backup to restore')],
  ])('%s: %j', (text, expected, { autocreate = true, caller, ...more } = {}) => {
    const [self, ...others] = text.split(' ').map(entrant);
    const present = caller === undefined ? others : [...others, entrant(caller)];
    expect(planEntry(self as Entrant, surveyOf(others, { present, ...more }), { ...RULES, autocreate })).toEqual(expected);
  });

  test('five instances with partial and outdated views found exactly one ensemble', async () => {
    /** The age of the greeting that an instance has from each other one; null if it has none. */
    const ages = fc.array(fc.constantFrom(null, null, 0, 0, 1, 2), { minLength: 5, maxLength: 5 });
    const property = fc.property(fc.array(fc.tuple(fc.nat(4), ages), { minLength: 60 }), (steps) => {
      const histories = [...'abcde'].map((id): Entrant[] => [{ id }]);
      const healed = Array.from({ length: 40 }, (_, step) => [step % 5, [0, 0, 0, 0, 0]] as const);
      for (const [index, view] of [...steps, ...healed]) {
        const history = histories[index] as Entrant[];
        const self = history[0] as Entrant;
        if (self.ensemble !== undefined) continue;
        const others = histories.flatMap((states, other) => (other === index ? [] : (states[view[other] ?? -1] ?? [])));
        const plan = planEntry(self, surveyOf(others), RULES);
        if (plan.type === 'nominate') history.unshift({ ...self, nominee: plan.nominee });
        if (plan.type === 'found' || plan.type === 'join')
          history.unshift({ ...self, ...entrant(`${self.id}@${plan.type === 'join' ? plan.ensemble : self.id}`) });
      }
      expect([...new Set(histories.map(([last]) => last?.ensemble))]).toEqual([expect.any(String)]);
    });
    await fc.assert(property, { numRuns: 300 });
  });
});

test('a loss costs nothing only if a quorum remains', () => {
  const costOf = (voters: string, staying: string) =>
    costOfLoss(foundingConfig([...voters], 5), { staying: [...staying], leaving: [], stalled: [] });
  expect([costOf('abc', 'abc'), costOf('abcde', 'abcd')]).toEqual([undefined, undefined]);
  expect(costOf('abc', 'ab')).toContain('only 2 of 3 voters run');
});

test('an instance that waits for its admission advises a recovery only if nobody serves', () => {
  const kin = (epoch: number | undefined) => ({
    ensemble: 'x',
    process: { startedMs: 0, sequence: 1, committed: 0, readsSpans: true, server: { epoch, leads: false, votes: true, lastZxid: 0 } },
  });
  expect(whyUnadmitted('x', [kin(undefined), kin(3)])).not.toMatch(/recover|empty/);
  expect(whyUnadmitted('x', [kin(undefined), { ...kin(3), ensemble: 'y' }])).toMatch(/quorate recover, which may lose writes$/);
});
