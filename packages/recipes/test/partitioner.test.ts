/** Failures, lists, hand-overs and look-ups of a partitioner, without faults. */
import { createHash } from 'node:crypto';
import * as fc from 'fast-check';
import { Ensemble } from 'quorate';
import { describe, expect, expectTypeOf, it, onTestFinished, vi } from 'vitest';
import { expectWarnings } from '../../../checks/harness/warnings.ts';
import { encodeMemberRecord } from '../src/formats/partition-records.js';
import { shareOf } from '../src/groups/partition-shares.js';
import { divide, Membership, memberFor, type OwnedPartition, Partitioner, type PartitionerOptions, pause } from '../src/index.js';
import { atOnce } from '../src/parts/steps.js';
import { virtualEnsemble } from './virtual-ensemble.ts';

const place = virtualEnsemble();

const names = (length: number): string[] => Array.from({ length }, (_, index) => `p${index}`);
const sleep = (ms: number): Promise<void> => pause(place.clock, ms);
const pass = (ms: number): Promise<void> => place.settled(sleep(ms));
const aborted = (signal: AbortSignal): Promise<unknown> => new Promise((resolve) => signal.addEventListener('abort', resolve));

async function join(options: Partial<PartitionerOptions> = {}) {
  const log: string[] = [];
  const note = (_: object, message: string): void => void log.push(message);
  const client = await place.settled(place.ensemble.connect({ logger: { info() {}, warn: note, error: note } }));
  const partitioner = new Partitioner(client, '/orders', { partitions: names(8), work() {}, ...options });
  const stop = new AbortController();
  const run = partitioner.run({ signal: stop.signal });
  run.catch(() => {});
  const leave = (): Promise<void> => {
    stop.abort();
    return place.settled(run);
  };
  return { partitioner, client, log, stop, leave, owned: () => partitioner.owned.map(({ partition }) => partition).sort() };
}

describe('work that throws', () => {
  it('is called again with a new token, after pauses that grow to 30 s, and disturbs no other', async () => {
    const calls: (OwnedPartition & { atMs: number })[] = [];
    const work = (owned: OwnedPartition): void => {
      calls.push({ ...owned, atMs: place.clock.now() });
      if (owned.partition === 'p1') throw new Error('a bad record');
    };
    const { log } = await join({ partitions: names(2), work });
    await pass(100_000);
    const failed = calls.filter(({ partition }) => partition === 'p1');
    expect(failed.slice(1).map(({ atMs }, at) => Math.round((atMs - (failed[at]?.atMs ?? 0)) / 1_000))).toEqual([1, 2, 4, 8, 16, 30, 30]);
    expect(new Set(failed.map(({ fencingToken }) => fencingToken)).size).toBe(8);
    expect(calls.filter(({ signal }) => !signal.aborted).map(({ partition }) => partition)).toEqual(['p0']);
    expect(calls).toHaveLength(9);
    expect(log[1]).toBe('the work on p1 of /orders has failed and is tried again in 2000 ms');
  });

  it.each([
    [29_900, 2_000],
    [30_100, 1_000],
  ])('after it has run for %d ms has a second pause of %d ms', async (runMs, pauseMs) => {
    const { log } = await join({ partitions: ['p'], work: () => sleep(runMs).then(() => Promise.reject(new Error('again'))) });
    await pass(65_000);
    expect(log[1]).toContain(`again in ${pauseMs} ms`);
  });

  it('is a warning of the process if the client has no logger', async () => {
    expectWarnings(/the work on p of \/orders has failed.*a bad record/);
    const client = await place.settled(place.ensemble.connect({ logger: undefined }));
    const work = (): Promise<void> => Promise.reject(new Error('a bad record'));
    new Partitioner(client, '/orders', { partitions: ['p'], work }).run().catch(() => {});
    await pass(500);
  });
});

describe('different lists', () => {
  const keys = names(200);
  const refusedBy = ({ partitioner }: Awaited<ReturnType<typeof join>>): string[] =>
    keys.filter((key) => {
      try {
        return partitioner.partitionOf(key) === undefined;
      } catch (error) {
        expect(error).toMatchObject({ code: 'CONFLICT', message: expect.stringContaining('another list') });
        return true;
      }
    });
  const disputed = keys.filter((key) => memberFor(key, names(8)) !== memberFor(key, names(10)));

  it('give no key two owners: the later member refuses those that move, also in a rollback', async () => {
    const members = [];
    for (const [id, count] of Object.entries({ a: 8, b: 8, c: 10, d: 8 })) {
      members.push(await join({ id, partitions: names(count) }));
      await pass(500);
    }
    expect(disputed.length).toBeGreaterThan(20);
    expect(members.map(refusedBy)).toEqual([[], [], disputed, disputed]);
    for (const leaving of [0, 1]) await members[leaving]?.leave();
    await pass(500);
    expect(members.slice(2).map(refusedBy)).toEqual([[], disputed]);
    await members[2]?.leave();
    await pass(500);
    expect(members.slice(3).map(refusedBy)).toEqual([[]]);
  });

  it('count until the work of a member that has left has drained', async () => {
    const work = ({ stopping }: OwnedPartition) => aborted(stopping).then(() => sleep(2_000));
    const old = await join({ drainMs: 5_000, work });
    await pass(500);
    old.stop.abort();
    await pass(100);
    const next = await join({ partitions: names(10) });
    await pass(1_000);
    expect([next.owned(), refusedBy(next)]).toEqual([['p8', 'p9'], disputed]);
    await pass(2_000);
    expect(refusedBy(next)).toEqual([]);
  });

  it.each(['early', 'late'])('restart the work of a member that calls partitionOf %s, before it takes the keys', async (when) => {
    const old = await join({ id: 'a' });
    await pass(100);
    const next = await join({ id: 'b', partitions: names(10), drainMs: 1_000, work: () => sleep(3_000) });
    await pass(100);
    const former = next.partitioner.owned;
    if (when === 'early') refusedBy(next);
    await old.leave();
    await pass(100);
    expect(new Set(former.map(({ stopping }) => stopping.aborted))).toEqual(new Set([when === 'early']));
    expect(refusedBy(next)).toEqual(disputed);
    await pass(800);
    expect([former.some(({ signal }) => signal.aborted), refusedBy(next)]).toEqual([false, disputed]);
    await pass(300);
    expect([former.every(({ signal }) => signal.aborted), refusedBy(next)]).toEqual([true, []]);
    await pass(3_000);
    const renewed = next.partitioner.owned;
    const greatest = Math.max(...former.map(({ fencingToken }) => fencingToken));
    await pass(10_000);
    expect(renewed.filter(({ fencingToken, stopping }) => fencingToken > greatest && !stopping.aborted)).toHaveLength(10);
  });

  it('restart no work while keys are still refused, however long each partition drains', async () => {
    const old = await join({ id: 'a' });
    await pass(100);
    const refusedAtLoad = new Map<string, string[]>();
    const work = async ({ partition, stopping }: OwnedPartition): Promise<void> => {
      refusedAtLoad.set(partition, refusedBy(next));
      await aborted(stopping);
      await sleep(Number(partition.slice(1)) * 50);
    };
    const next = await join({ id: 'b', partitions: names(10), drainMs: 1_000, work });
    await pass(100);
    expect(refusedAtLoad.get('p9')).toEqual(disputed);
    await old.leave();
    await pass(1_000);
    expect([...refusedAtLoad.values()]).toEqual(Array(10).fill([]));
  });

  it('restart work without a warning of the process', async () => {
    expectWarnings(/lists other partitions/);
    const old = await join({ id: 'a' });
    await pass(100);
    const client = await place.settled(place.ensemble.connect({ logger: undefined }));
    const next = new Partitioner(client, '/orders', { id: 'b', partitions: names(10), work() {} });
    next.run().catch(() => {});
    await pass(100);
    next.partitionOf(keys.find((key) => !disputed.includes(key)) as string);
    const former = next.owned;
    await old.leave();
    await pass(500);
    expect([former[0]?.signal.aborted, next.owned.length]).toEqual([true, 10]);
  });

  it('keep the keys refused if the member stops while its work drains for a restart', async () => {
    const old = await join({ id: 'a' });
    await pass(100);
    const next = await join({ id: 'b', partitions: names(10), drainMs: 1_000, work: () => sleep(3_000) });
    await pass(100);
    refusedBy(next);
    await old.leave();
    await pass(100);
    next.stop.abort();
    await pass(100);
    expect(refusedBy(next)).toEqual(disputed);
  });

  it.each([
    ['never calls partitionOf', 10, false],
    ['has the same list', 8, true],
  ])('do not restart the work of a member that %s', async (_, count, usesKeys) => {
    const old = await join({ id: 'a' });
    await pass(100);
    const next = await join({ id: 'b', partitions: names(count) });
    await pass(100);
    const former = next.partitioner.owned;
    if (usesKeys) refusedBy(next);
    await old.leave();
    await pass(10_000);
    expect(new Set(former.map(({ stopping }) => stopping.aborted))).toEqual(new Set([false]));
  });

  it('give each partition to exactly one member that knows it, and equal lists the shares of divide', async () => {
    await fc.assert(
      fc.property(fc.array(fc.subarray(names(12)), { minLength: 1, maxLength: 5 }), (lists) => {
        const sharesOf = (all: readonly string[][]): string[][] => {
          const members = all.map((list, at) => ({ id: `m${at}`, data: Buffer.from(encodeMemberRecord(list)) }));
          return all.map((list, at) => [...atOnce(shareOf(`m${at}`, new Set(list), members)).partitions]);
        };
        const shares = sharesOf(lists);
        expect(shares.flat().sort()).toEqual([...new Set(lists.flat())].sort());
        for (const [at, share] of shares.entries()) expect(lists[at]).toEqual(expect.arrayContaining(share));
        const [first = []] = lists;
        const ids = lists.map((_, at) => `m${at}`);
        expect(sharesOf(lists.map(() => first))).toEqual([...divide(first, ids).values()]);
      }),
    );
  });

  it('are logged once, unless only their order differs', async () => {
    const { log } = await join({ id: 'a' });
    await join({ id: 'b', partitions: names(8).toReversed() });
    await pass(100);
    expect(log).toEqual([]);
    await join({ id: 'c', partitions: names(9) });
    await join({ id: 'd' });
    await pass(100);
    expect(log).toEqual([expect.stringContaining('the member c of /orders lists other partitions')]);
  });

  it('leave a member without a list the share that divide gives it', async () => {
    await place.settled(new Membership(place.client, '/orders/members').join('b'));
    const { log, owned } = await join({ id: 'a' });
    await pass(100);
    expect(owned()).toEqual(divide(names(8), ['a', 'b']).get('a'));
    expect(log).toEqual([expect.stringContaining('the member b of /orders publishes no list')]);
  });
});

describe('a hand-over', () => {
  it('aborts both signals at once by default', async () => {
    const member = await join();
    await pass(100);
    const [owned] = member.partitioner.owned;
    const atMs = place.clock.now();
    await member.leave();
    expect([owned?.stopping.aborted, owned?.signal.aborted, place.clock.now() - atMs < 100]).toEqual([true, true, true]);
  });

  it('gives the work drainMs, waits for it, and logs it after 5 s more', async () => {
    const finish = new AbortController();
    const first = await join({ id: 'a', partitions: ['p'], drainMs: 1_000, work: async () => void (await aborted(finish.signal)) });
    await pass(100);
    const [owned] = first.partitioner.owned;
    first.stop.abort();
    const second = await join({ id: 'b', partitions: ['p'] });
    await pass(900);
    expect([owned?.stopping.aborted, owned?.signal.aborted]).toEqual([true, false]);
    await pass(200);
    expect(owned?.signal.reason).toMatchObject({ code: 'RELEASED' });
    await pass(4_800);
    expect(first.log).toEqual([]);
    await pass(200);
    expect([first.log, second.owned()]).toEqual([[expect.stringContaining('the work on p of /orders still runs')], []]);
    finish.abort();
    await pass(100);
    expect(second.owned()).toEqual(['p']);
  });

  it('logs an error of the drain, but not the reason of stopping', async () => {
    const work = async ({ partition, stopping }: OwnedPartition): Promise<void> => {
      await aborted(stopping);
      throw partition === 'p0' ? stopping.reason : new Error('not saved');
    };
    const member = await join({ partitions: names(2), drainMs: 1_000, work });
    await pass(100);
    await member.leave();
    expect(member.log).toEqual(['the work on p1 of /orders has failed during its hand-over']);
  });

  it('lets the event loop turn between the partitions', async () => {
    await using ensemble = await Ensemble.start({ servers: 1 });
    const stop = new AbortController();
    const turns = new Set<number>();
    let turn = 0;
    const block = (): void => {
      turns.add(turn);
      setImmediate(() => turn++);
      for (const untilMs = performance.now() + 5; performance.now() < untilMs;);
    };
    const work = ({ signal }: OwnedPartition): void => {
      signal.addEventListener('abort', block);
      if (partitioner.owned.length === 20) stop.abort();
    };
    const partitioner: Partitioner = new Partitioner(await ensemble.connect(), '/orders', { partitions: names(20), work });
    await partitioner.run({ signal: stop.signal });
    expect(turns.size).toBeGreaterThanOrEqual(4);
  });

  it('gives no time if the session has ended', async () => {
    const { partitioner, client } = await join({ drainMs: 60_000 });
    await pass(100);
    const [owned] = partitioner.owned;
    place.ensemble.expireSession(client);
    await pass(2_000);
    expect([owned?.stopping.aborted, owned?.signal.aborted]).toEqual([true, true]);
  });
});

describe('replacing four members without ids', () => {
  async function movesOf(isStartFirst: boolean, gapMs: number): Promise<number> {
    const work = vi.fn();
    const options = { partitions: names(64), work };
    const members = [await join(options), await join(options), await join(options), await join(options)];
    await pass(5_000);
    work.mockClear();
    for (const old of members.splice(0)) {
      if (isStartFirst) members.push(await join(options));
      else await old.leave();
      await pass(gapMs);
      if (isStartFirst) await old.leave();
      else members.push(await join(options));
      await pass(10_000);
    }
    expect(members.map(({ owned }) => owned().length)).toEqual([16, 16, 16, 16]);
    return work.mock.calls.length;
  }

  it.each([true, false])('moves each partition once within the delay (start first: %s)', async (isStartFirst) => {
    expect(await movesOf(isStartFirst, 2_900)).toBe(64);
  });

  it.each([true, false])('rebalances in between after the delay (start first: %s)', async (isStartFirst) => {
    expect(await movesOf(isStartFirst, 3_100)).toBeGreaterThan(80);
  });
});

it('a member with an id takes over at once, and the first one without begins at once', async () => {
  const first = await join();
  await pass(100);
  expect(first.owned()).toHaveLength(8);
  const second = await join({ id: 'b' });
  await pass(100);
  await first.leave();
  await pass(100);
  expect(second.owned()).toHaveLength(8);
});

it('a member without an id does not take the id that a program has chosen', async () => {
  const first = await join({ id: 'a' });
  await pass(100);
  const second = await join();
  await pass(100);
  await first.leave();
  await pass(100);
  expect(await place.settled(second.partitioner.ownerOf('p0'))).toBe('#0');
});

it('ownerOf follows the owner, and asks no server while that stays', async () => {
  const router = new Partitioner(place.client, '/orders', { partitions: ['p'], work() {} });
  const ownerOf = (): Promise<unknown> => place.settled(router.ownerOf('p'));
  expect(await ownerOf()).toBeUndefined();
  const first = await join({ id: 'a', partitions: ['p'], data: 'host-a:80' });
  await pass(100);
  expect(await ownerOf()).toBe('host-a:80');
  const reads = vi.spyOn(place.client, 'getData');
  onTestFinished(() => reads.mockRestore());
  expect([await ownerOf(), reads.mock.calls.length]).toEqual(['host-a:80', 0]);
  await first.leave();
  await join({ id: 'b', partitions: ['p'] });
  await pass(100);
  expect(await ownerOf()).toBe('b');
  await expect(router.ownerOf('a key')).rejects.toThrow('partition must be one of the partitions');
});

it('partitionOf never changes, ignores the order, and moves keys only to added partitions', () => {
  const keys = Array.from({ length: 1_000 }, (_, index) => `user-${index}`);
  const partitionsOf = (partitions: string[]): string[] => {
    const partitioner = new Partitioner(place.client, '/orders', { partitions, work() {} });
    return keys.map((key) => partitioner.partitionOf(key));
  };
  const before = partitionsOf(names(64));
  expect(createHash('sha1').update(before.join()).digest('hex')).toBe('0a427e3b7dbc280ab4606ff12d138eac428ca19a');
  expect(partitionsOf(names(64).toReversed())).toEqual(before);
  expect(partitionsOf(names(80)).filter((after, at) => after !== before[at] && names(64).includes(after))).toEqual([]);
  expect(() => partitionsOf([])).toThrow('has no partitions');
});

it('takes a list and data up to their limits, and refuses a byte more', async () => {
  const make = (options: Partial<PartitionerOptions>) => () =>
    new Partitioner(place.client, '/p', { partitions: [], work() {}, ...options });
  const longest = 'x'.repeat(1_000_000 - encodeMemberRecord(['']).length);
  expect(make({ partitions: [longest], data: 'x'.repeat(4_094) })).not.toThrow();
  expect(make({ partitions: [`${longest}x`] })).toThrow('use fewer, or shorter names');
  expect(make({ data: 'x'.repeat(4_095) })).toThrow('at most 4096 bytes');
});

it('has work whose result a caller can return as void or a promise of void', () => {
  expectTypeOf<ReturnType<PartitionerOptions['work']>>().toEqualTypeOf<void | Promise<void>>();
});
