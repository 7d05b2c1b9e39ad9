/** Data that JSON would lose is refused at the call. */
import { SharedValue } from 'quorate';
import { expect, test } from 'vitest';
import { z } from 'zod';
import { World } from './support/world.js';

async function start() {
  const world = await World.start();
  const { coordinator } = await world.join();
  return { world, coordinator, queue: await world.settled(coordinator.queue('q')) };
}

class Customer {
  name = 'ann';
  greet = (): string => this.name;
}

class Money {
  readonly #cents = 850;
  get cents(): number {
    return this.#cents;
  }
}

test.each<[unknown, string]>([
  [new (class extends Money {})(), 'an object with getters and no public field'],
  [{ toJSON: () => new Map() }, 'of the type Map'],
  [new Set(), 'of the type Set'],
  [Object.assign(new Map([[1, 2]]), { field: 1 }), 'of the type Map'],
  [Uint8Array.of(1), 'of the type Uint8Array'],
  [new ArrayBuffer(1), 'of the type ArrayBuffer'],
  [/a/, 'of the type RegExp'],
  [new URLSearchParams('a=1'), 'of the type URLSearchParams'],
  [new Map().keys(), 'of the type Map Iterator'],
  [new ReadableStream(), 'a stream'],
  [Number.NaN, 'NaN'],
  [-Infinity, '-Infinity'],
  [new Date(Number.NaN), 'an invalid Date'],
  [Promise.resolve(), 'a promise'],
  [() => {}, 'a function'],
])('tasks and values refuse case %#, and name its place', async (part, kind) => {
  const { world, coordinator, queue } = await start();
  const input = { list: [{ part }] };
  const value = await world.settled(coordinator.value('v', z.unknown(), { initial: 1 }));
  const calls = [
    () => queue.add(input),
    () => queue.run(input),
    () => value.set(input),
    () => value.update(() => input),
    () => coordinator.value('w', z.unknown(), { initial: input }),
    () => new SharedValue(world.operator, '/shared').set(input),
    () => world.operator.value('/typed', z.unknown()).create(input),
  ];
  for (const call of calls) {
    const message = expect.stringContaining(`list.0.part is ${kind}, which JSON would lose: `);
    expect(await world.failure(call())).toMatchObject({ code: expect.stringMatching(/^INVALID_/), message });
  }
  expect(await world.settled(value.get())).toBe(1);
});

test('what has toJSON passes, and an error keeps its name, message and fields', async () => {
  const { world, queue } = await start();
  queue.work(({ data }) => data);
  const kept = [new Date(0), new URL('http://localhost/'), Buffer.from('a'), new Customer(), { note: undefined }, {}, null];
  const error = Object.assign(new RangeError('refused'), { code: 'X', delay: Number.NaN });
  expect(await world.settled(queue.run({ kept, error }))).toEqual({
    kept: JSON.parse(JSON.stringify(kept)),
    error: { name: 'RangeError', message: 'refused', code: 'X', delay: null },
  });
});

test('a result with a Map, a Set or bytes makes run reject, the task stays done, and other results pass', async () => {
  const { world, queue } = await start();
  const results = [new Map(), [new Set()], { pdf: new Uint8Array(1) }, { mean: Number.NaN, response: new Response('') }];
  const ran: unknown[] = [];
  queue.work(({ data }) => results[ran.push(data) - 1]);
  for (const at of [0, 1, 2])
    expect(await world.failure(queue.run(at))).toMatchObject({ code: 'INVALID_DATA', message: expect.stringContaining('has succeeded') });
  expect(await world.settled(queue.run(3))).toEqual({ mean: null, response: {} });
  await world.pass(10_000);
  expect(ran).toEqual([0, 1, 2, 3]);
});

test('the schema checks what readers will get', async () => {
  const { world } = await start();
  const writes = (schema: z.ZodType) => [
    new SharedValue(world.operator, '/shared', { schema }).set(new Date(0)),
    world.operator.value('/typed', schema).create(new Date(0)),
  ];
  expect(await world.settled(Promise.allSettled(writes(z.date())))).toMatchObject([{ status: 'rejected' }, { status: 'rejected' }]);
  await world.settled(Promise.all(writes(z.coerce.date())));
});

test('an update may return a Set of the schema unchanged, but not changed', async () => {
  const { world } = await start();
  const value = world.operator.value<unknown, Set<number>>(
    '/set',
    z.array(z.number()).transform((items) => new Set(items)),
  );
  await world.settled(value.create([1]));
  expect(await world.settled(value.update((old) => old))).toMatchObject({ value: [1] });
  expect(await world.failure(value.update((old) => old?.add(2)))).toMatchObject({ code: 'INVALID_VALUE' });
});

test('the result of toJSON is searched, and may be the object itself or have its methods', async () => {
  const { world, queue } = await start();
  queue.work(({ data }) => data);
  const cart = { toJSON: () => ({ items: new Map() }) };
  expect(await world.failure(queue.add({ cart }))).toMatchObject({ message: expect.stringContaining('cart.items is of the type Map') });
  const [same, copied] = [new Customer(), new Customer()];
  Object.assign(same, { toJSON: () => same });
  Object.defineProperty(copied, 'toJSON', { value: () => ({ ...copied }) });
  const kept = [
    same,
    copied,
    Object.assign(new Money(), { unit: 'EUR' }),
    new (class {})(),
    Object.assign(new Money(), { unit: undefined }),
  ];
  expect(await world.settled(queue.run(kept))).toEqual([{ name: 'ann' }, { name: 'ann' }, { unit: 'EUR' }, {}, {}]);
});

test('an update keeps an Infinity that the schema makes of null, and refuses another', async () => {
  const { world, coordinator } = await start();
  const schema: z.ZodType<object, object> = z.object({ n: z.unknown(), max: z.number().catch(Infinity) });
  const initial = { n: 1, max: null };
  const values = [
    await world.settled(coordinator.value('v', schema, { initial })),
    new SharedValue(world.operator, '/shared', { schema }),
    world.operator.value('/typed', schema),
  ];
  for (const value of values) {
    const update = (fields: object): Promise<unknown> => value.update((old: object | undefined) => ({ ...old, ...fields }));
    await world.settled(update(initial));
    await world.settled(update({ n: 2 }));
    expect(await world.failure(update({ n: Infinity }))).toMatchObject({ message: expect.stringContaining('n is Infinity') });
  }
  for (const path of ['/quorate/values/v', '/shared', '/typed'])
    expect(String((await world.settled(world.operator.getData(path))).data)).toBe('{"n":2,"max":null}');
});

test.each([(text: string) => new RegExp(text), (text: string) => () => text])('an update may return output %# unchanged', async (make) => {
  const { world } = await start();
  const value = world.operator.value<unknown, { n: number }>('/v', z.object({ n: z.number(), rule: z.string().transform<unknown>(make) }));
  await world.settled(value.create({ n: 1, rule: 'a' }));
  expect(await world.settled(value.update((old) => old))).toMatchObject({ value: { n: 1, rule: 'a' } });
  expect(await world.failure(value.update((old) => Object.assign(old ?? {}, { n: 2 })))).toMatchObject({ code: 'INVALID_VALUE' });
});
