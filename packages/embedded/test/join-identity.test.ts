/** How an instance of `joinEnsemble` gains and loses its sid, and gives way to another history. */
import { formatConfig } from '@quorate/protocol/internal';
import { describe, expect, test } from 'vitest';
import type { Greeting } from '../src/join/core/greeting.js';
import { type Identity, parseIdentity } from '../src/join/core/identity.js';
import type { RecoveryAnswer } from '../src/join/core/instance.js';
import type { Term } from '../src/join/core/timeline.js';
import {
  address,
  configOf,
  ENSEMBLE,
  FIRST_TERM,
  FOREIGN,
  id,
  LOOKING,
  NEWCOMER,
  peer,
  type Script,
  ScriptedInstance,
  STEP_MS,
  TICK_MS,
  term,
  zxid,
} from './support/scripted-instance.js';

const WITH_ONE = formatConfig(configOf([2, 3, 4], [1], zxid(1, 3)));
const WITHOUT_ONE = formatConfig(configOf([2, 3, 4], [], zxid(1, 3)));
const SECOND_EPOCH = [FIRST_TERM, term(2, zxid(1, 5))];
/** A history whose second epoch began without the last committed txns of the first. */
const COPIED = [FIRST_TERM, term(2, zxid(1, 2))];
const ORIGINAL = peer(3, {}, { committed: zxid(1, 9) });
const RECOVERED = peer(3, { ensemble: FOREIGN, abandoned: [ENSEMBLE] });

describe('a new sid', () => {
  test.each([
    [{}, 'deleteStore'],
    [{ store: 'OUTDATED' as const, isFounded: true }, 'setStoreAside'],
    [{ backup: 'unused' }, 'deleteStore'],
  ])('is recorded only after the old store is gone: %j', (identity, first) => {
    const one = new ScriptedInstance({ identity: { ...NEWCOMER, ...identity } }).put(peer(2, { config: WITH_ONE })).start();
    expect(one.work.slice(0, 2)).toEqual([first, 'saveIdentity']);
    expect([one.identity.admission, one.started?.autocreate]).toEqual([{ sid: 1, version: zxid(1, 3) }, false]);
  });

  test.each<[string, number | undefined, Term[], Term[], string]>([
    ['is still in its epoch', zxid(1, 2), [FIRST_TERM], [FIRST_TERM], 'deleteStore'],
    ['has gone on from its last commit', zxid(1, 5), [FIRST_TERM], SECOND_EPOCH, 'deleteStore'],
    ['has gone on from an earlier txn', zxid(1, 6), [FIRST_TERM], SECOND_EPOCH, 'setStoreAside'],
    ['lacks the base of its last epoch', zxid(1, 2), SECOND_EPOCH, COPIED, 'setStoreAside'],
    ['has used its epoch again', zxid(1, 2), [FIRST_TERM], [{ ...FIRST_TERM, nonce: 1 }], 'setStoreAside'],
    ['has forgotten its epoch', zxid(1, 2), [FIRST_TERM], [term(40, zxid(39, 1))], 'setStoreAside'],
    ['cannot be compared with an unreadable store', undefined, [FIRST_TERM], [FIRST_TERM], 'setStoreAside'],
    ['needs no comparison with an empty store', 0, [FIRST_TERM], [term(40, zxid(39, 1))], 'deleteStore'],
  ])('costs a removed instance its store only if nothing is lost: the ensemble %s', (_, lastCommit, own, terms, first) => {
    const one = new ScriptedInstance({ identity: { ...NEWCOMER, isFounded: true, terms: own } });
    one.lastCommit = lastCommit;
    const config = formatConfig(configOf([2, 3, 4], [1], zxid((terms.at(-1) as Term).epoch, 3)));
    expect(one.put(peer(2, { config, terms })).start().work[0]).toBe(first);
    expect(one.log.some((line) => /^aloud: .* is kept as outdated-store-/.test(line))).toBe(first === 'setStoreAside');
  });

  test.each<Partial<Greeting>>([{ config: `broken ${id(1)}` }, { ...NEWCOMER, config: WITH_ONE }, { config: WITHOUT_ONE }])(
    'does not come from a broken configuration, one without an ensemble, or one without this instance: %#',
    (changes) => {
      const one = new ScriptedInstance({ identity: NEWCOMER }).put(peer(2, changes)).start();
      expect([one.work, one.identity.ensemble, one.onEnd.mock.calls]).toEqual([['saveIdentity'], ENSEMBLE, []]);
    },
  );

  test('is not recorded if the old store cannot be deleted', () => {
    const one = new ScriptedInstance({ identity: NEWCOMER }).put(peer(2, { config: WITH_ONE }));
    one.disk = new Error('EIO');
    expect([one.start().work, one.onEnd.mock.calls]).toEqual([['deleteStore'], [[one.disk]]]);
  });

  test("of a founder gets the backup, which is kept until the ensemble's first txn", () => {
    const identity = { admission: undefined, isFounded: undefined, backup: 'monday' };
    const one = new ScriptedInstance({ config: configOf([1], [], 0), identity, leads: true }).start();
    expect(one.work).toEqual(['deleteStore', 'restoreStore', 'saveIdentity', 'startServer']);
    one.started?.transport.setConfigs?.([configOf([1])]);
    expect(one.pass(1_000).work.slice(4)).toEqual(['saveIdentity', 'deleteBackup', 'saveIdentity']);
  });
});

test.each(['hung' as const, new Error('EIO')])('an instance tells nobody what its disk lacks: %s', (disk) => {
  const one = new ScriptedInstance({ identity: NEWCOMER }).put(peer(2, NEWCOMER), peer(3, NEWCOMER));
  one.disk = disk;
  expect([one.start().work, one.greeting.nominee]).toEqual([['saveIdentity'], undefined]);
});

test.each<[keyof Identity, Script, Partial<Greeting>]>([
  ['nominee', { identity: NEWCOMER }, NEWCOMER],
  ['ensemble', { identity: NEWCOMER }, {}],
  ['isFounded', { identity: { isFounded: undefined } }, {}],
])('an instance tells the others of its %s as soon as that is durable', (field, script, others) => {
  const one = new ScriptedInstance(script).put(peer(2, others), peer(3, others));
  one.disk = 'hung';
  one.start(2.5 * STEP_MS).disk = 'sound';
  expect(one.pass(STEP_MS).callsTo(3).at(-1)?.greeting[field]).toBeDefined();
});

test('an applicant gives up an ensemble that a recovery has abandoned', () => {
  const one = new ScriptedInstance({ identity: NEWCOMER }).start().tell(RECOVERED);
  expect(one.pass(1_000).identity).toMatchObject({ ensemble: FOREIGN, abandoned: [ENSEMBLE] });
});

test('an orphan starts afresh only after twenty ticks without a break', () => {
  const one = new ScriptedInstance({ identity: { ...NEWCOMER, nominee: id(7) } }).put(peer(2, NEWCOMER), peer(3, NEWCOMER));
  one
    .start(15 * TICK_MS)
    .kill(3)
    .pass(3 * TICK_MS)
    .tell(peer(3, NEWCOMER));
  expect(one.pass(19 * TICK_MS).identity.id).toBe(id(1));
  expect(one.pass(2 * TICK_MS).identity.id).not.toBe(id(1));
});

describe('an instance without a sid', () => {
  const UNFOUNDED = { isFounded: undefined };

  test.each<[string, Partial<Greeting>, Partial<Greeting>, string]>([
    ['joins no abandoned ensemble', { abandoned: [ENSEMBLE] }, {}, 'has known one'],
    ['does not join by an instance that is no member', {}, { admission: undefined }, 'has known one'],
    ['joins no ensemble that has had no leader', {}, UNFOUNDED, 'has known one'],
    ['does not join with a backup to restore', { backup: 'monday' }, {}, 'has a backup to restore'],
    ['joins an ensemble that comes from its backup', { backup: 'monday' }, { origin: 'monday' }, 'joining the ensemble'],
    ['joins a restored ensemble without a backup', {}, { origin: 'monday' }, 'joining the ensemble'],
    ['founds nothing with an outdated store', { isFounded: true }, NEWCOMER, 'has an outdated store'],
    ['founds nothing beside an outdated store', {}, { ...NEWCOMER, isFounded: true }, 'has known one'],
    ['does not take another ensemble for its own', { ensemble: FOREIGN }, { admission: undefined }, 'starts afresh'],
  ])('%s', (_, identity, others, words) => {
    const one = new ScriptedInstance({ identity: { ...NEWCOMER, ...identity } }).put(peer(2, others), peer(3, others)).start();
    expect(one.log[0] ?? one.reason).toContain(words);
  });

  test('believes no configuration, and founds without a store to restore if it has no backup', () => {
    const newcomer = new ScriptedInstance({ identity: NEWCOMER }).put(peer(2, { config: WITHOUT_ONE })).start();
    expect([newcomer.instance.config.voters, newcomer.log]).toEqual([[], ['joining the ensemble']]);
    const founder = new ScriptedInstance({ config: configOf([1], [], 0), identity: { ...UNFOUNDED, admission: undefined } }).start();
    expect(founder.work).toEqual(['deleteStore', 'saveIdentity', 'startServer']);
  });

  test('takes over the timeline of the member that tells it its sid', () => {
    const one = new ScriptedInstance({ identity: NEWCOMER }).loseLeader().start();
    expect(one.tell(peer(2, { config: WITH_ONE })).pass(1_000).greeting).toMatchObject({ terms: [FIRST_TERM], config: WITH_ONE });
  });
});

test.each<[string, boolean, Greeting[]]>([
  ['all founders reply', false, []],
  ['one has a new directory', true, [peer(7, { ...NEWCOMER, address: address(3) })]],
  ['one has joined another ensemble', true, [peer(7, { ensemble: FOREIGN, address: address(3) })]],
  ['one has a new directory, but another has seen a leader', false, [peer(7, { ...NEWCOMER, address: address(3) }), peer(2)]],
])('a founder without a leader starts afresh if %s: %s', (_, startsAfresh, others) => {
  const identity = { isFounded: undefined };
  const one = new ScriptedInstance({ config: configOf([1, 2, 3], [], 0), identity }).put(peer(2, identity), peer(3, identity), ...others);
  expect(one.loseLeader().start(22 * TICK_MS).identity.id !== id(1)).toBe(startsAfresh);
});

test('an identity with a broken id or configuration is refused', () => {
  const parse = (changes: object) => parseIdentity(JSON.stringify({ name: 'shop', id: id(1), ...changes })) !== undefined;
  expect([{}, { config: WITH_ONE }].map(parse)).toEqual([true, true]);
  expect([{ config: 'broken' }, { id: '../store' }, { id: [id(1)] }].map(parse)).toEqual([false, false, false]);
});

describe('a removal', () => {
  test('closes the channels, and stops the server before the instance takes a new id', () => {
    const one = new ScriptedInstance().start();
    const channel = one.callFrom(peer(3, { opensChannel: true }));
    expect(channel.isClosed).toBe(false);
    one.tell(peer(2, { config: WITHOUT_ONE })).pass(0);
    expect(channel.isClosed).toBe(true);
    expect(one.pass(1_000).work).toEqual(['startServer', 'stopServer', 'saveIdentity']);
    expect(one.identity.id).not.toBe(id(1));
    one.started?.onEnd(new Error('late news of the stopped server'));
    expect(one.pass(1_000).onEnd).not.toHaveBeenCalled();
  });

  test('is looked for in the first replies, before a server starts', () => {
    const one = new ScriptedInstance().silence(2).start();
    one.callsTo(2)[0]?.answer(peer(2, { config: WITHOUT_ONE }));
    expect(one.pass(1_000).work).toEqual(['saveIdentity']);
    expect(new ScriptedInstance().silence(2).start(5 * TICK_MS).work).toEqual(['startServer']);
  });

  test.each<[string, Partial<Greeting>]>([
    ['another ensemble', { ensemble: FOREIGN }],
    ['another service', { name: 'blog' }],
    ['an outdated copy', { terms: COPIED }],
    ['an epoch whose term the sender lacks', { config: formatConfig(configOf([2], [], zxid(2, 1))) }],
    ['an older configuration', { config: formatConfig(configOf([2], [], 1)) }],
    ['a broken configuration', { config: 'broken' }],
  ])('is not believed if it comes from %s', (_, changes) => {
    const one = new ScriptedInstance().start().tell(peer(3, { config: WITHOUT_ONE, ...changes }));
    expect([one.pass(10_000).work, one.instance.config.voters]).toEqual([['startServer'], [1, 2, 3]]);
  });
});

test.each<Partial<Greeting>>([{ opensChannel: false }, { name: 'blog' }, { ensemble: FOREIGN }, { terms: COPIED }, { id: id(8) }])(
  'a caller gets no channel unless it asks, and holds a sid in this history: %#',
  (changes) => {
    expect(new ScriptedInstance().start().callFrom(peer(3, { opensChannel: true, ...changes })).isClosed).toBe(true);
  },
);

describe('an outdated instance', () => {
  test('closes its channels and stops its server before the next step, and its reply shows the fork', () => {
    const one = new ScriptedInstance({ identity: { terms: COPIED } }).start();
    const channel = one.callFrom(peer(2, { opensChannel: true }));
    expect(one.callFrom(ORIGINAL).greeting).toMatchObject({ terms: COPIED, process: { server: { epoch: 1 } } });
    expect([channel.isClosed, one.instance.server]).toEqual([true, undefined]);
    expect(one.pass(0).server.stop).toHaveBeenCalled();
    expect(one.pass(1_000).identity).toMatchObject({ store: 'OUTDATED', isFounded: true });
    expect(one.onEnd.mock.calls[0]?.[0]?.message).toContain('this instance is outdated');
  });

  test('is found out in the moment in which it begins an epoch', () => {
    const one = new ScriptedInstance().put(ORIGINAL).start().loseLeader();
    expect(one.setStatus({ state: 'LEADING', leader: 1, epoch: 2 }).instance.server).toBeDefined();
    expect(one.setStatus({ serving: true }).instance.server).toBeUndefined();
  });

  test('joins again without a failure if the service never used it', () => {
    const one = new ScriptedInstance({ identity: { terms: COPIED } }).put(ORIGINAL).start();
    expect([one.work, one.onEnd.mock.calls]).toEqual([['saveIdentity', 'saveIdentity'], []]);
    expect([one.identity.ensemble, one.greeting.terms, one.instance.config.voters]).toEqual([ENSEMBLE, [], []]);
    expect(one.log).toContainEqual(expect.stringMatching(/^aloud: this instance is outdated/));
  });

  test('fails after a recovery only if it has served meanwhile', () => {
    expect(new ScriptedInstance().start().loseLeader().tell(RECOVERED).pass(1_000).onEnd).not.toHaveBeenCalled();
    expect(new ScriptedInstance().start().tell(RECOVERED, RECOVERED).pass(1_000).onEnd).toHaveBeenCalled();
    expect(new ScriptedInstance({ identity: { terms: COPIED } }).start().loseLeader().tell(ORIGINAL).pass(1_000).onEnd).toHaveBeenCalled();
  });

  test('gives way without a failure if the original has its id', () => {
    const one = new ScriptedInstance({ identity: { terms: COPIED } }).put({ ...ORIGINAL, id: id(1) }).start();
    expect([one.identity.store, one.onEnd.mock.calls]).toEqual(['OUTDATED', []]);
  });

  test('keeps no store if its ensemble has had no leader', () => {
    const one = new ScriptedInstance({ config: configOf([1, 2, 3], [], 0), identity: { isFounded: undefined } }).put(RECOVERED).start();
    expect([one.identity.ensemble, one.identity.store, one.log]).toEqual([FOREIGN, undefined, ['joining the ensemble']]);
  });

  test('is not a leader whose own txns prove the later epoch to be a copy', () => {
    const one = new ScriptedInstance({ leads: true }).start().tell(peer(3, { terms: SECOND_EPOCH }));
    one.server.lastZxid = zxid(1, 6);
    expect(one.pass(10_000).instance.server).toBeDefined();
  });

  test('is not a leader whose overtaker has gone', () => {
    const one = new ScriptedInstance({ leads: true }).start();
    one.callFrom(peer(7, { terms: SECOND_EPOCH }));
    expect(one.pass(STEP_MS + 1).instance.directory.isPresent(id(7))).toBe(false);
    expect(one.pass(10_000).instance.server).toBeDefined();
  });

  test('is not one whose history differs from that of another ensemble', () => {
    const one = new ScriptedInstance({ identity: { terms: COPIED } }).start().tell({ ...ORIGINAL, ensemble: FOREIGN });
    expect([one.pass(20_000).work, one.log]).toEqual([['startServer'], [expect.stringContaining('belongs to another ensemble')]]);
  });

  test('is a leader that goes on serving for long beside a later epoch', () => {
    const overtaken = (leads: boolean) => new ScriptedInstance({ leads }).start().tell(peer(3, { terms: SECOND_EPOCH }));
    const one = overtaken(true).pass(5 * TICK_MS);
    one.setStatus({ serving: false }).pass(10_000).setStatus({ serving: true });
    expect(one.pass(5 * TICK_MS).instance.server).toBeDefined();
    expect(one.pass(2 * TICK_MS).instance.server).toBeUndefined();
    expect(overtaken(false).pass(10_000).instance.server).toBeDefined();
  });
});

describe('a timeline', () => {
  test('claims no txn of an epoch whose term it lacks, and asks the leader for that term', () => {
    const one = new ScriptedInstance().start().put(peer(2, { terms: SECOND_EPOCH }));
    one.server.lastZxid = zxid(2, 1);
    expect(one.setStatus({ epoch: 2 }).greeting.process?.committed).toBe(zxid(1, 5));
    expect(one.pass(1).greeting.terms).toEqual(SECOND_EPOCH);
    expect(one.pass(STEP_MS).greeting.process?.committed).toBe(zxid(2, 1));
  });

  test.each<Partial<Greeting>>([{ terms: COPIED }, { terms: SECOND_EPOCH, ensemble: FOREIGN }, { terms: [term(3, zxid(1, 5))] }])(
    'takes no terms from a leader of another history or epoch: %#',
    (changes) => {
      const one = new ScriptedInstance().start().setStatus({ epoch: 2 });
      expect(one.tell(peer(2, changes)).greeting.terms).toEqual([FIRST_TERM]);
    },
  );

  test('takes a term that was heard before the server served in it', () => {
    const one = new ScriptedInstance().start().tell(peer(2, { terms: SECOND_EPOCH }));
    expect(one.setStatus({ epoch: 2 }).greeting.terms).toEqual(SECOND_EPOCH);
  });

  test.each<[string, Partial<Term>, boolean]>([
    ['earlier', { wallMs: 1, nonce: 9 }, true],
    ['at the same time, with a lower nonce', { nonce: 1 }, true],
    ['at the same time, with a higher nonce', { nonce: 9 }, false],
    ['later', { wallMs: 3, nonce: 1 }, false],
  ])('is outdated by a copy that began the same epoch %s: %j, %s', (_, rival, isOutdated) => {
    const own = { ...term(2, zxid(1, 5)), nonce: 5, isWarm: true };
    const one = new ScriptedInstance({ identity: { terms: [own] } }).put(peer(3, { terms: [{ ...own, ...rival }] })).start();
    expect(one.identity.store === 'OUTDATED').toBe(isOutdated);
  });

  test('is still written while the instance stops', () => {
    const one = new ScriptedInstance().start().put(peer(2, { terms: SECOND_EPOCH }));
    one.instance.retire(() => {});
    expect(one.setStatus({ epoch: 2 }).pass(1_000).identity.terms).toEqual(SECOND_EPOCH);
  });

  test('gets no term from a leader that is first seen after a txn of its epoch', () => {
    const one = new ScriptedInstance({ leads: true }).start();
    one.server.lastZxid = zxid(2, 1);
    expect(one.setStatus({ epoch: 2 }).greeting.terms).toEqual([FIRST_TERM]);
  });
});

describe('of two processes with one identity', () => {
  const twin = (...[changes, state]: [Partial<Greeting>?, Parameters<typeof peer>[2]?]) =>
    peer(1, { address: address(7), ...changes }, state);
  const LATER = Number.MAX_SAFE_INTEGER;

  test.each<[string, boolean, Greeting]>([
    ['serves', true, twin({}, { startedMs: LATER })],
    ['has the later history', true, twin({ terms: SECOND_EPOCH }, { server: undefined, startedMs: LATER })],
    ['has started first', true, twin({}, { server: LOOKING })],
    ['has started later', false, twin({}, { server: LOOKING, startedMs: LATER })],
    ['has no server', false, twin({}, { server: undefined })],
    ['is this one, by another name', false, twin({ address: address(1) })],
  ])('if the other %s, this one ends: %s', (_, ends, other) => {
    const one = new ScriptedInstance().start().loseLeader().tell(other).pass(1_000);
    expect(one.onEnd.mock.calls.map(([error]) => error?.message)).toEqual(ends ? [expect.stringContaining('is a copy of')] : []);
    expect(one.instance.directory.greetingOf(id(1))).toBeUndefined();
  });

  test('a call alone proves nothing', () => {
    const one = new ScriptedInstance().start().loseLeader();
    one.callFrom(twin());
    expect(one.pass(1_000).onEnd).not.toHaveBeenCalled();
  });
});

describe('a recovery', () => {
  function recover(one: ScriptedInstance): RecoveryAnswer[] {
    const answers: RecoveryAnswer[] = [];
    one.instance.recover((answer) => answers.push(answer));
    return answers;
  }
  const RESTORED = { id: 'f'.repeat(16), ensemble: 'd'.repeat(16) };
  const survivor = (): ScriptedInstance => new ScriptedInstance().start().kill(2, 3).loseLeader();

  test('abandons the ensemble durably, and detaches the store before a server uses it', () => {
    const one = survivor().put(peer(2, {}, { server: { ...LOOKING, votes: false } }));
    const answers = recover(one);
    expect(one.pass(6_000).work.slice(1)).toEqual(['stopServer', 'saveIdentity', 'detachStore', 'saveIdentity', 'startServer']);
    expect([answers[0]?.heir?.lostVoters.length, one.identity.abandoned, one.instance.config.voters]).toEqual([2, [ENSEMBLE], [1]]);
  });

  test.each<[Greeting, string]>([
    [peer(2), 'needs no recovery'],
    [peer(2, RESTORED), 'belongs to another ensemble'],
    [peer(2, RESTORED, { server: LOOKING }), 'belongs to another ensemble'],
    [peer(2, { store: 'INHERITED' }, { server: undefined }), 'is recovering the ensemble already'],
    [peer(2, {}, { server: { ...LOOKING, lastZxid: zxid(1, 6) } }), 'redirect'],
    [peer(2, { admission: undefined, terms: [term(2, zxid(1, 6))] }, { server: undefined }), 'redirect'],
  ])('gives way to a survivor that replies late: %#', (other, words) => {
    const one = survivor();
    const answers = recover(one);
    expect(one.pass(4_000).tell(other).pass(2_000).work).toEqual(['startServer']);
    expect(JSON.stringify(answers)).toContain(words);
  });

  test('is advised with a choice if another ensemble of the service replies, and after a start of the missing', () => {
    const one = survivor().pass(2_000);
    expect(one.reason).toMatch(/Start the missing instances.*may lose writes$/);
    expect(one.tell(peer(2, RESTORED)).pass(2_000).reason).toMatch(/Start the missing instances.*which serves.*First choose one/);
    const stale = survivor().tell(peer(2, RESTORED, { server: LOOKING }));
    expect(stale.pass(2_000).reason).toMatch(/Start the missing instances.*has no leader either.*First choose one/);
  });

  test('is refused if another one has given up the ensemble meanwhile', () => {
    const one = survivor();
    const answers = recover(one);
    one.pass(4_000).tell(peer(2, { ensemble: RESTORED.ensemble, abandoned: [ENSEMBLE] }, { server: { ...LOOKING, lastZxid: 0 } }));
    expect(one.pass(2_000).work).not.toContain('detachStore');
    expect(answers).toEqual([{ refusal: expect.stringContaining('has just left its ensemble') }]);
  });

  test.each([
    ['a member of an ensemble that was given up', peer(2, RESTORED, { server: LOOKING })],
    ['an empty instance', peer(2, { ...NEWCOMER, id: RESTORED.id }, { server: undefined })],
  ])('goes on beside %s', (_, other) => {
    const one = new ScriptedInstance({ identity: { abandoned: [RESTORED.ensemble] } }).start().kill(2, 3).loseLeader();
    const answers = recover(one);
    one.pass(4_000).tell(other).pass(2_000);
    expect(answers[0]?.heir).toBeDefined();
  });

  test('is refused by an instance that stops, or has no data', () => {
    const [stopping, empty] = [survivor(), survivor()];
    const answers = [recover(stopping), recover(empty)];
    stopping.instance.retire(() => {});
    empty.server.lastLoggedZxid = 0;
    for (const one of [stopping, empty]) one.pass(6_000);
    expect(answers.flat()).toEqual([{ refusal: 'p1:1 is stopping' }, { refusal: expect.stringContaining('restore a backup') }]);
  });

  test('continues from an outdated store if nobody else has data', () => {
    const one = new ScriptedInstance({ identity: { ...NEWCOMER, isFounded: true, store: 'OUTDATED' } }).kill(2, 3).start();
    recover(one);
    expect(one.pass(6_000).work).toContain('detachStore');
  });

  test('waits for a store that is still being opened', () => {
    const one = new ScriptedInstance().kill(2, 3).loseLeader();
    one.disk = 'hung';
    const answers = recover(one.start());
    one.pass(6_000).disk = 'sound';
    one.pass(1_000);
    expect(answers[0]?.heir).toBeDefined();
  });
});

describe('fencing tokens are zxids', () => {
  const areZxids = ({ started }: ScriptedInstance) => started?.tokens.hasPlainUsers?.();

  test('from the greeting of a member with plain clients, through its absence, until its upgrade', () => {
    const one = new ScriptedInstance().start(STEP_MS);
    expect(areZxids(one)).toBe(false);
    expect(areZxids(one.tell(peer(3, {}, { readsSpans: false })))).toBe(true);
    expect(areZxids(one.kill(3).pass(100_000))).toBe(true);
    expect(areZxids(one.tell(peer(3)).pass(STEP_MS))).toBe(false);
  });
});
