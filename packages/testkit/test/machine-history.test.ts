import { isDeepStrictEqual } from 'node:util';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { Verdict } from '../src/check/verdict.js';
import { type Caller, MachineHistory, type Submit } from '../src/machines/machine-history.js';
import { differenceOf, imageOf, summaryOf } from '../src/machines/value-image.js';

const caller = {} as Caller;
const submit = (number: number, id?: string): Submit => ({ name: `call ${number}`, number, id, caller });
const [first, second] = [submit(1), submit(2)];
const result = (value: unknown) => imageOf(value, 'result');

function apply(history: MachineHistory, index: number, call: Submit, { replica = '1', state = 0 } = {}): void {
  history.onApplied(
    { replica, index, now: 1_000 * index, submit: call, outcome: result(index), requests: result(0) },
    imageOf(state, 'state'),
  );
}

test.each<[string, (history: MachineHistory) => void]>([
  ['ran as command 1, and again as 2', (history) => [1, 2].map((index) => apply(history, index, first))],
  ['ran as command 1, and again as 2', (history) => [1, 2].map((index) => apply(history, index, submit(index, 'id')))],
  ['which was submitted later', (history) => [second, first].map((call, at) => apply(history, at + 1, call))],
  ['nobody has run 1', (history) => apply(history, 2, first)],
  ['no replica has run it', (history) => history.onAnswered(first, result(1))],
  ['got 7 as result, but the command gave 1', (history) => [apply(history, 1, first), history.onAnswered(first, result(7))]],
  ['its TIMEOUT said that it never would', (history) => [history.onRefused(first, 'TIMEOUT'), apply(history, 1, first)]],
  ['its TIMEOUT said that it never would', (history) => [apply(history, 1, first), history.onRefused(first, 'TIMEOUT')]],
  ['command 1 is call 1 at replica 1, but call 2', (history) => [apply(history, 1, first), apply(history, 1, second, { replica: '2' })]],
  ['state is 0 at replica 1, but 5', (history) => [apply(history, 1, first), apply(history, 1, first, { replica: '2', state: 5 })]],
  [
    'saw 0 commands, although command 1 had completed',
    (history) => {
      apply(history, 1, first);
      history.onAnswered(first, result(1));
      history.onRead({ replica: '2', index: 0, after: history.completed });
    },
  ],
  [
    'saw 2 commands, although command 3 had completed',
    (history) => [3, 2].map((index) => history.onRead({ replica: '2', index, after: history.completed })),
  ],
])('notices a history in which: %s', (message, play) => {
  const verdict = new Verdict();
  play(new MachineHistory(verdict));
  expect(verdict.violation?.message).toContain(message);
});

test.each([
  [999, undefined],
  [1_000, 'ExactlyOnce'],
])('an id may run again only after its lifetime: %i', (idLifetimeMs, property) => {
  const verdict = new Verdict();
  const history = Object.assign(new MachineHistory(verdict), { idLifetimeMs });
  for (const index of [1, 2]) apply(history, index, submit(index, 'id'));
  for (const index of [1, 2]) history.onAnswered(submit(3, 'id'), result(index));
  expect(verdict.violation?.property).toBe(property);
});

test('a replica may run commands again, much later and more than once', () => {
  const verdict = new Verdict();
  const history = new MachineHistory(verdict);
  for (const index of [1, 2, 1, 1, 2]) apply(history, index, index === 1 ? first : second);
  expect([verdict.violation, history.length]).toEqual([undefined, 2]);
  apply(history, 1, first, { state: 5 });
  expect(verdict.violation?.message).toContain('state is 0 at replica 1, but 5 when that replica ran it again');
});

describe('images', () => {
  const pathOf = (one: unknown, other: unknown) => differenceOf(imageOf(one, 'v'), imageOf(other, 'v'))?.path;
  const ring = (value: number): object => {
    const node = { value, next: {} };
    return Object.assign(node, { next: { next: node } });
  };

  test.each<[unknown, unknown, string]>([
    [new Map([['a', { n: 1 }]]), new Map([['a', { n: 1n }]]), 'v.get("a").n'],
    [new Set([1]), new Set([1, 2]), 'v.has(2)'],
    [new Set([{ a: 1 }]), new Set([{ a: 2 }]), 'v.keys()[0].a'],
    [{ at: new Date(1) }, { at: new Date(2) }, 'v.at'],
    [[Uint8Array.of(1)], [Uint8Array.of(2)], 'v[0]'],
    [{ 'a b': undefined }, {}, 'v["a b"]'],
    [new (class Account {})(), {}, 'v'],
    [ring(1), ring(2), 'v.value'],
    [Object.assign([], { 1: 'x' }), [undefined, 'x'], 'v[0]'],
    [[/a/g], [/a/i], 'v[0]'],
    [/a/g, Object.assign(/a/g, { lastIndex: 1 }), 'v.lastIndex'],
    [Object.create({ a: 1 }), Object.create({ a: 2 }), 'v.[[Prototype]].a'],
    [[Float64Array.of(0)], [BigInt64Array.of(0n)], 'v[0]'],
    [[Object(1)], [Object(2)], 'v[0]'],
    [new Error('a'), new Error('b'), 'v.message'],
    [new Error('a', { cause: 1 }), new Error('a'), 'v.cause'],
    [new RangeError('a'), new TypeError('a'), 'v'],
  ])('differ at the right path: %#', (one, other, path) => {
    expect(pathOf(one, other)).toBe(path);
  });

  test('take any depth, and show both ends of a long path', () => {
    const list = (last: number) => Array.from({ length: 20_000 }).reduce((next) => ({ next }), { last });
    expect(pathOf(list(1), list(1))).toBeUndefined();
    expect(pathOf(list(1), list(2))).toMatch(/^v(\.next){6}…\(19987 steps\)(\.next){7}\.last$/);
    expect(summaryOf(list(1))).toMatch(/^(\{ next: ){10}…$/);
  });

  test('list a shared object once', () => {
    const tower = (last: number) => Array.from({ length: 20 }).reduce((below) => [below, below], last);
    expect(imageOf(tower(1), 'v').size).toBe(41);
    expect(pathOf(tower(1), tower(2))).toBeDefined();
  });

  test('ignore the stack of an error', () => {
    expect(pathOf(new Error('a'), Object.assign(new Error('a'), { stack: 'other' }))).toBeUndefined();
  });

  test('differ exactly if the values do', async () => {
    const options = { withMap: true, withDate: true, withBigInt: true, withTypedArray: true, withSparseArray: true, withBoxedValues: true };
    const value = fc.anything({
      ...options,
      maxDepth: 2,
      maxKeys: 2,
      key: fc.constantFrom('a', '0'),
      values: [fc.constantFrom(0, '0', undefined)],
    });
    await fc.assert(
      fc.property(value, value, (one, other) => {
        expect(pathOf(one, structuredClone(one))).toBeUndefined();
        expect(pathOf(one, other) === undefined).toBe(isDeepStrictEqual(one, other));
      }),
    );
  });

  test('ignore the order of keys, and whether an object is shared', () => {
    const shared = { n: 1 };
    expect(pathOf({ a: shared, b: shared, c: ring(1) }, { c: ring(1), b: { n: 1 }, a: { n: 1 } })).toBeUndefined();
  });
});
