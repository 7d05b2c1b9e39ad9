/** An old release updates what a new one has stored, by each of the three kinds of typed value. */
import { SharedValue, type StandardSchema } from 'quorate';
import { describe, expect, test } from 'vitest';
import { z } from 'zod';
import { World } from './support/world.js';

const PATH = '/quorate/values/v';

type Change = (value: never) => unknown;

const updaters: Record<string, (world: World, schema: StandardSchema, change: (value: unknown) => unknown) => Promise<unknown>> = {
  Value: async (world, schema, change) => (await (await world.join()).coordinator.value('v', schema)).update(change),
  SharedValue: (world, schema, change) => new SharedValue(world.operator, PATH, { schema }).update(change),
  TypedValue: (world, schema, change) =>
    world.operator.value(PATH, schema).update((output, stored) => change(schema instanceof z.ZodPipe ? stored : output)),
};

const Flat = z.object({ a: z.number(), b: z.number().optional(), c: z.number().default(3) });
type Flat = z.infer<typeof Flat>;
const List = z.array(z.object({ id: z.number(), n: z.number().default(0) }));
type List = z.infer<typeof List>;
const LIST = [
  { id: 1, n: 0, x: 'one' },
  { id: 2, x: 'two' },
];

/** The name, the old schema, the stored value, the change, and what is stored afterwards. */
const CASES: readonly (readonly [string, StandardSchema, unknown, Change, unknown])[] = [
  ['a spread', Flat, { a: 1, x: 9 }, (v: Flat) => ({ ...v, a: 2 }), { a: 2, c: 3, x: 9 }],
  ['a frozen new object', Flat, { a: 1, x: { y: [9] } }, () => Object.freeze({ a: 2 }), { a: 2, x: { y: [9] } }],
  ['a deleted field', Flat, { a: 1, b: 2, c: 3, x: 9 }, ({ a }: Flat) => ({ a }), { a: 1, x: 9 }],
  ['a field deleted in place', Flat, { a: 1, b: 2, x: 9 }, (v: Flat) => delete v.b && v, { a: 1, c: 3, x: 9 }],
  ['an unknown field set to undefined', Flat, { a: 1, x: 9 }, () => ({ a: 1, x: undefined }), { a: 1 }],
  [
    'a record',
    z.record(z.string(), Flat),
    { p: { a: 1, x: 1 }, q: { a: 2, x: 2 } },
    () => ({ p: { a: 5 }, r: { a: 6 } }),
    { p: { a: 5, x: 1 }, r: { a: 6 } },
  ],
  ['an object that becomes null', Flat.nullable(), { a: 1, x: 9 }, () => null, null],
  ['a loose schema', Flat.loose(), { a: 1, x: 9, y: 8 }, ({ y: _, ...v }: Flat & { y: 8 }) => v, { a: 1, c: 3, x: 9 }],
  [
    'a transform that reads one of the dropped fields',
    Flat.transform(({ a, b = 0 }) => new Map([['at', new Date(a + b)]])),
    { a: 1, b: 2, x: 9 },
    ({ a }: Flat) => ({ a: a + 1 }),
    { a: 2, x: 9 },
  ],
  [
    'a transform whose output cannot be compared',
    Flat.transform(({ b }) => new RegExp(String(b))),
    { a: 1, b: 2, x: 9 },
    ({ b: _, ...v }: Flat) => v,
    { a: 1, x: 9 },
  ],
  [
    'items that are changed, moved and added',
    List,
    LIST,
    (items: List) => [{ id: 3 }, ...items.map((item) => ({ ...item, n: 7 })).reverse()],
    [{ id: 3 }, { id: 2, n: 7, x: 'two' }, { id: 1, n: 7, x: 'one' }],
  ],
  [
    'an item that is replaced',
    List,
    LIST,
    (items: List) => items.with(0, { id: 3, n: 0 }),
    [
      { id: 3, n: 0 },
      { id: 2, n: 0, x: 'two' },
    ],
  ],
  [
    'items that the schema sorts',
    List.overwrite((items) => items.toSorted((a, b) => b.id - a.id)),
    LIST,
    (items: List) => items.slice(0, 1),
    [{ id: 2, n: 0 }],
  ],
  ['a field named __proto__', Flat, JSON.parse('{"a":1,"__proto__":{"b":1}}'), () => ({ a: 2 }), JSON.parse('{"a":2,"__proto__":{"b":1}}')],
];

async function worldWith(stored: unknown): Promise<[World, () => Promise<unknown>]> {
  const world = await World.start();
  await world.settled(world.operator.ensurePath(PATH));
  await world.settled(world.operator.setData(PATH, JSON.stringify(stored)));
  return [world, async () => JSON.parse(String((await world.settled(world.operator.getData(PATH))).data))];
}

describe.each(Object.entries(updaters))('%s', (_, update) => {
  test.each(CASES)('keeps the right fields with %s', async (_, schema, stored, change, expected) => {
    const [world, read] = await worldWith(stored);
    await world.settled(update(world, schema, change as (value: unknown) => unknown));
    expect(await read()).toEqual(expected);
  });

  test('changes nothing with a strict schema', async () => {
    const [world, read] = await worldWith({ a: 1, x: 9 });
    expect(await world.failure(update(world, Flat.strict(), () => ({ a: 2 })))).toMatchObject({ code: expect.stringMatching(/^INVALID/) });
    expect(await read()).toEqual({ a: 1, x: 9 });
  });

  test('takes null for no issues and for no path', async () => {
    const validate = (value: unknown) => (value === 0 ? { issues: [{ message: 'is zero', path: null }] } : { value, issues: null });
    const schema = { '~standard': { version: 1, vendor: 'test', validate } } as unknown as StandardSchema;
    const [world, read] = await worldWith(1);
    await world.settled(update(world, schema, () => 2));
    expect(await read()).toBe(2);
    expect(await world.failure(update(world, schema, () => 0))).toMatchObject({ message: expect.stringMatching(/: is zero$/) });
  });
});

test('an old release sees only its own fields and one change, and its set replaces everything', async () => {
  const [world, read] = await worldWith({ a: 1, x: 9 });
  const value = await world.settled((await world.join()).coordinator.value('v', Flat, { initial: { a: 0 } }));
  const seen: Flat[] = [];
  value.onChange((each) => seen.push(each));
  await world.settled(value.update((each) => ({ a: seen.push(each) + 1 })));
  await world.pass(100);
  expect(seen).toEqual([
    { a: 1, c: 3 },
    { a: 2, c: 3 },
  ]);
  await world.settled(value.set({ a: 5 }));
  expect(await read()).toEqual({ a: 5 });
});
