/** The conclusions of an instance of `joinEnsemble` from calls that are late, fail or cross. */
import { describe, expect, test } from 'vitest';
import type { Greeting } from '../src/join/core/greeting.js';
import { address, FOREIGN, id, NEWCOMER, peer, ScriptedInstance, TICK_MS, term } from './support/scripted-instance.js';

function started() {
  const one = new ScriptedInstance().start();
  return { one, directory: one.instance.directory };
}

test('a greeting that was overtaken is ignored, unless it comes from a new process', () => {
  const { one, directory } = started();
  one.tell(peer(3, { phase: 'LEAVING' }, { sequence: 9 }), peer(3, {}, { sequence: 8 }));
  expect(directory.greetingOf(id(3))?.phase).toBe('LEAVING');
  one.tell(peer(3, {}, { startedMs: 2 }));
  expect(directory.greetingOf(id(3))?.phase).toBe('RUNNING');
});

test('a call that fails proves no absence if a greeting has come since it began', () => {
  const { one, directory } = started();
  one.silence(3);
  directory.probeInstance(id(3));
  one.callFrom(peer(3));
  one.callsTo(3).at(-1)?.answer(undefined);
  expect(directory.isPresent(id(3))).toBe(true);
  directory.probeInstance(id(3));
  one.pass(5_000);
  expect(directory.absenceOf(id(3))).toBe('timeout');
});

test.each([
  [peer(3), false],
  [peer(3, {}, { startedMs: 2 }), true],
])('only a new process ends the calls that wait at its address: %#', (greeting, isNew) => {
  const { one, directory } = started();
  one.silence(2, 3).calls.length = 0;
  directory.refresh();
  directory.refresh();
  one.callFrom(greeting);
  expect(one.calls.map(({ socket }) => socket.isClosed)).toEqual([false, isNew]);
});

test('an instance whose address another has taken is absent, and has no address', () => {
  const { one, directory } = started();
  one.tell(peer(7, { address: address(3) }));
  expect([directory.isPresent(id(3)), directory.addressOf(id(3))]).toEqual([false, undefined]);
});

test.each([[Buffer.from('\0\0\0\x02{}')], [Buffer.of(0, 0, 0, 1, 0xff)], [Buffer.from('HTTP/1.1 400')]])(
  'a reply of other bytes is an absence: %#',
  (bytes) => {
    const { one, directory } = started();
    one.silence(3);
    directory.probeInstance(id(3));
    one.callsTo(3).at(-1)?.handler.onBytes(bytes);
    expect([directory.absenceOf(id(3)), one.callsTo(3).at(-1)?.isClosed]).toEqual([
      expect.stringContaining('no greeting of a supported release'),
      true,
    ]);
  },
);

test.each([
  { name: 'blog' },
  { address: 'p3' },
  { contacts: [['p4:1']] },
  { process: undefined },
  { process: { ...peer(3).process, readsSpans: undefined } },
])('a reply with %j is an absence', (changes) => {
  const { one, directory } = started();
  one.silence(3);
  directory.probeInstance(id(3));
  one
    .callsTo(3)
    .at(-1)
    ?.answer({ ...peer(3), ...changes });
  expect(directory.isPresent(id(3))).toBe(false);
});

test('a call that is no greeting is left to the handler of requests', () => {
  const { one } = started();
  expect(one.callFrom({ recover: true } as never)).toMatchObject({ sent: [], isClosed: true });
});

test('an instance is found at an address that is not the one that it tells', () => {
  const one = new ScriptedInstance({ identity: NEWCOMER, settings: { members: ['alias:1'] } });
  one.peers.set('alias:1', peer(2));
  expect(one.start().log).toEqual(['joining the ensemble']);
});

test('an instance of another ensemble is seen, whatever its timeline says', () => {
  const { one, directory } = started();
  one.tell(peer(7, { ensemble: FOREIGN, terms: [term(2, 0)] }));
  expect(directory.isPresent(id(7))).toBe(true);
});

test('an absent member is still called at an unlisted address, and any other instance is forgotten', () => {
  const one = new ScriptedInstance({ settings: { members: [address(2), address(7)] } }).tell(peer(3), peer(7), peer(8)).start();
  one.kill(3, 7, 8).pass(40_000).calls.length = 0;
  expect(new Set(one.pass(20_000).calls.map(({ to }) => to))).toEqual(new Set([2, 3, 7].map(address)));
  expect([3, 7, 8].map((number) => one.instance.directory.addressOf(id(number)))).toEqual([address(3), undefined, undefined]);
});

test('a resting instance leaves out most rounds of probes, but only while it knows nobody but running members', () => {
  const rounds = (...others: Greeting[]): number => {
    const { one } = started();
    one.tell(...others).calls.length = 0;
    return one.pass(100_000).callsTo(2).length;
  };
  expect(rounds()).toBe(1);
  for (const other of [peer(7), peer(3, { phase: 'LEAVING' }), peer(3, { ensemble: FOREIGN })]) expect(rounds(other)).toBeGreaterThan(9);
});

test('a member follows the contacts of its own ensemble only, and forgets a stranger without calling it', () => {
  const { one, directory } = started();
  one.tell(peer(2, { contacts: [address(1), address(5)] }), peer(3, { ensemble: FOREIGN, contacts: [address(6)] }));
  one.tell(peer(7, { ensemble: FOREIGN }), peer(8)).pass(5_000);
  directory.refresh();
  expect(directory.isPresent(id(7))).toBe(true);
  one.pass(30_000);
  expect(new Set(one.calls.map(({ to }) => to))).toEqual(new Set([2, 3, 5, 8].map(address)));
  expect([directory.greetingOf(id(7)), one.greeting.contacts]).toEqual([undefined, [2, 8].map(address)]);
  expect(one.calls.filter(({ socket }) => !socket.isClosed)).toEqual([]);
});

test('a newcomer founds nothing while the contact of another is silent', () => {
  const one = new ScriptedInstance({ identity: NEWCOMER }).put(peer(2, NEWCOMER), peer(3, { ...NEWCOMER, contacts: [address(4)] }));
  one.tell(peer(7, NEWCOMER)).start();
  expect([one.work, one.reason]).toEqual([[], expect.stringContaining('no reply from p4:1 (refused)')]);
  expect([one.greeting.contacts, one.callsTo(7)]).toEqual([[2, 3].map(address), []]);
});

describe('with a name for its members', () => {
  const answer = (one: ScriptedInstance, result: string[] | Error): void => one.resolve.mock.lastCall?.[1](result);

  test.each([
    [undefined, 'not resolved yet'],
    [[], 'no addresses'],
    [new Error('SERVFAIL'), 'SERVFAIL'],
  ])('a lone founder waits if the lookup gives %s', (result, words) => {
    const one = new ScriptedInstance({ identity: NEWCOMER, settings: { members: 'shop', founders: 1 } }).start(5_000);
    expect(one.resolve).toHaveBeenCalledOnce();
    if (result !== undefined) answer(one, result);
    expect([one.pass(1_000).work, one.reason]).toEqual([[], expect.stringContaining(words)]);
    answer(one, [address(1)]);
    expect(one.pass(1_000).work).toContain('startServer');
  });

  test('a resting member looks the name up again, and calls a new address at once', () => {
    const one = new ScriptedInstance({ settings: { members: 'shop' } }).start(0);
    answer(one, [2, 3].map(address));
    expect(one.pass(10_000).resolve).toHaveBeenCalledTimes(2);
    answer(one, [2, 3, 4].map(address));
    expect(one.callsTo(4)).toHaveLength(1);
  });

  test('a member waits four ticks for the first lookup before it starts its server', () => {
    const one = new ScriptedInstance({ settings: { members: 'shop' } }).start();
    expect([[...one.work], one.pass(2 * TICK_MS).work]).toEqual([[], ['startServer']]);
  });

  test('an instance that stops expects others until a lookup shows no new address', () => {
    const one = new ScriptedInstance({ settings: { members: 'shop' } }).kill(2, 3).start();
    const { directory } = one.instance;
    directory.announce();
    expect(directory.expectsOthers).toBe(true);
    answer(one, [address(1)]);
    expect(directory.expectsOthers).toBe(false);
    directory.resolve();
    answer(one, [address(1), address(4)]);
    expect(directory.expectsOthers).toBe(true);
    one.tell(peer(4, { ensemble: FOREIGN }));
    expect(directory.expectsOthers).toBe(false);
  });
});
