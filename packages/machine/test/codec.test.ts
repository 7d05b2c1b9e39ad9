import fc from 'fast-check';
import { expect, test } from 'vitest';
import { codecOf, defineMachine } from '../src/index.js';

const codec = codecOf(defineMachine({ name: 'm', initial: (): unknown => ({}), commands: {} }));
const restored = <T>(value: T): T => codec.decode(codec.encode(value)) as T;

test('plain data, Map, Set, bigint and Date survive', () => {
  const kinds = { withBigInt: true, withDate: true, withMap: true, withSet: true, withNullPrototype: true, stringUnit: 'binary' } as const;
  fc.assert(
    fc.property(fc.anything(kinds), (value) => void expect(restored(value)).toStrictEqual(value)),
    { seed: 1, numRuns: 500 },
  );
});

test('values that codecs often change survive', () => {
  const long = 'x'.repeat(300);
  const odd = [-0, Number.NaN, undefined, 2n ** 100n, `\ud800${long}`, `\ufeff${long}`, Buffer.from('ab'), Uint8Array.of(1), null];
  expect(restored(odd)).toStrictEqual(odd);
  expect(Object.keys(restored(JSON.parse('{"__proto__":{"a":1}}')))).toEqual(['__proto__']);
});

test('an object that occurs twice is one object afterwards, also across pieces', () => {
  const users = Array.from({ length: 5_000 }, (_, id) => ({ id, at: new Date(id), key: Uint8Array.of(id) }));
  const state = { users, byId: new Map(users.map((user) => [user.id, user])) };
  expect([...codec.encode(state)].length).toBeGreaterThan(2);
  const copy = restored(state);
  expect(copy.users.every((user, id) => user.id === id && copy.byId.get(id) === user)).toBe(true);
});

const cycle = { next: {} };
cycle.next = { back: cycle };

test.each([
  [new Map([['ann', { pay: () => 1 }]]), 'state.get("ann").pay is a function'],
  [{ list: [1, new (class Account {})()] }, 'state.list[1] is an instance of Account'],
  [{ 'a b': new Set([/x/]) }, 'state["a b"].values()[0] is an instance of RegExp'],
  [{ map: new (class Cache extends Map {})() }, 'state.map is an instance of Cache'],
  [Object.defineProperty({}, 'sum', { get: () => 1 }), 'state.sum is a getter'],
  [{ list: new Array(1) }, 'state.list[0] is a hole'],
  [cycle, 'state.next.back is part of a cycle'],
])('a value that would not survive is refused with its path: %#', (value, message) => {
  expect(() => restored(value)).toThrow(message);
});
