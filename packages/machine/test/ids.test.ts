/** Tests of the ids of commands, and of how long they are remembered. */
import { finish } from '@quorate/protocol/internal';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { beginStamps, forgetIds, noIds, sizeOfIds, useId } from '../src/core/state/used-ids.js';
import { bank, ONE } from './support/bank.js';
import { three } from './support/memory-log.js';

const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;

const uuidAt = (ms: number, last = 0) => `${ms.toString(16).padStart(12, '0').replace(/^.{8}/, '$&-')}-7000-8000-00000000000${last}`;

test('an id gets its first result at any replica, and is refused once that is forgotten', async () => {
  const { log, a, b, run } = three(bank);
  const ids = ['plain', uuidAt(log.clock.wallNow())];
  for (const replica of [a, b]) expect(await run(Promise.all(ids.map((id) => replica.submit('deposit', ONE, { id }))))).toEqual([1, 2]);
  await expect(run(a.submit('clear', undefined, { id: 'plain' }))).rejects.toMatchObject({ code: 'ID_REUSED' });
  log.clock.advance(400 * DAY_MS);
  await run(a.submit('draw'));
  log.clock.advance(1_000);
  for (const id of ids) await expect(run(b.submit('deposit', ONE, { id }))).rejects.toMatchObject({ code: 'ID_EXPIRED' });
  expect(await run(b.submit('deposit', ONE, { id: uuidAt(log.clock.wallNow(), 1) }))).toBe(3);
});

test('an id is new again after the longest lifetime among the replicas, and takes no room then', async () => {
  const { log, a, b, c, run } = three(bank, { idLifetimeMs: 60_000 });
  await c.close();
  log.open(bank, 'c', { idLifetimeMs: 300_000 });
  await run(Promise.all(Array.from({ length: 1_000 }, (_, id) => a.submit('deposit', ONE, { id: String(id) }))));
  await log.pass(295_000);
  expect(await run(b.submit('deposit', ONE, { id: '0' }))).toBe(1);
  expect(b.status.stateBytes).toBeGreaterThan(8_000);
  await log.pass(10_000);
  for (const replica of [a, b]) expect(await run(replica.submit('deposit', ONE, { id: '0' }))).toBe(1_001);
  await log.pass(60_000);
  await run(a.submit('draw'));
  await log.pass(1_000);
  expect(b.status.stateBytes).toBeLessThan(200);
});

test('a machine that is full of ids forgets those of over a month, and says so', async () => {
  const { log, a, run } = three(bank, { stateBytesMax: 30_000 });
  const deposit = (id: string) => a.submit('deposit', ONE, { id });
  await run(Promise.all(Array.from({ length: 3_000 }, (_, id) => deposit(`old ${id}`))));
  log.clock.advance(20 * DAY_MS);
  await run(a.submit('draw', undefined, { id: 'young', shrinks: true }));
  await expect(deposit('new')).rejects.toMatchObject({ code: 'STATE_TOO_LARGE', message: expect.stringContaining('idLifetimeMs') });
  log.clock.advance(20 * DAY_MS);
  await expect(deposit('new')).rejects.toMatchObject({ code: 'STATE_TOO_LARGE' });
  await log.pass(100);
  expect(await run(deposit('new'))).toBe(3_001);
  await expect(run(deposit('young'))).rejects.toMatchObject({ code: 'ID_REUSED' });
  expect(log.warnings).toContainEqual(expect.stringContaining('set idLifetimeMs'));
});

test('after a clock was a year ahead, resetNow lets ids with a time be used again, but not twice', async () => {
  const { log, a, b, run } = three(bank);
  const before = uuidAt(log.clock.wallNow());
  await run(a.submit('deposit', ONE, { id: before }));
  log.skewMs = 365 * DAY_MS;
  await run(a.submit('draw'));
  await log.pass(1_000);
  log.skewMs = 0;
  await expect(run(a.submit('deposit', ONE, { id: uuidAt(log.clock.wallNow()) }))).rejects.toMatchObject({ code: 'ID_EXPIRED' });
  await run(a.resetNow());
  await expect(run(b.submit('deposit', ONE, { id: before }))).rejects.toMatchObject({ code: 'ID_EXPIRED' });
  const id = uuidAt(log.clock.wallNow());
  for (const replica of [a, b]) expect(await run(replica.submit('deposit', ONE, { id }))).toBe(2);
});

test('the tables know an id for its lifetime, whenever they are cleaned', async () => {
  const step = fc.record({ waitMs: fc.nat(40_000), ids: fc.integer({ min: 0, max: 9 }), from: fc.nat(600), cleans: fc.boolean() });
  const property = fc.property(fc.array(step, { maxLength: 30 }), fc.nat(5), (steps, stampsFrom) => {
    const [ids, usedAt, lifetimeMs] = [noIds(), new Map<string, number>(), 60_000];
    let nowMs = 1e12;
    for (const [at, { waitMs, ids: magnitude, from, cleans }] of steps.entries()) {
      nowMs += waitMs;
      if (at === stampsFrom) {
        beginStamps(ids, nowMs);
        for (const id of usedAt.keys()) usedAt.set(id, nowMs);
      }
      if (cleans) finish(forgetIds(ids, { nowMs, lifetimeMs }, 64));
      for (let number = from; number < from + 2 ** magnitude; number++) {
        const id = String(number);
        const ageMs = usedAt.has(id) ? (at < stampsFrom ? 0 : nowMs - (usedAt.get(id) as number)) : Number.POSITIVE_INFINITY;
        const isNew = useId(ids, id, nowMs, lifetimeMs) === 'NEW';
        if (isNew ? ageMs <= lifetimeMs : ageMs > lifetimeMs + 1_000) throw new Error(`id ${id} has an age of ${ageMs} ms`);
        if (isNew) usedAt.set(id, nowMs);
      }
    }
    beginStamps(ids, nowMs);
    finish(forgetIds(ids, { nowMs: nowMs + 2 * lifetimeMs, lifetimeMs }, Number.POSITIVE_INFINITY));
    expect(sizeOfIds(ids)).toBe(0);
  });
  await fc.assert(property, { numRuns: 100 });
});
