/** Tests of timers and monitors. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { cancelTimer, noTimers, removeTimer, rewindTimers, setTimer, triggerMonitors } from '../src/core/state/timers.js';
import { defineMachine } from '../src/index.js';
import { MemoryLog, three } from './support/memory-log.js';

const YEAR_MS = 365 * 24 * 3_600_000;

const alarms = defineMachine({
  name: 'alarms',
  initial: () => ({ rung: [] as { name: string; lateMs: number }[], returned: [] as string[] }),
  commands: {
    set: (_state, { name, ms, key }: { name: string; ms: number; key?: string }, { now, after }) =>
      after(ms, 'ring', { name, dueMs: now + ms }, { key }),
    ring({ rung }, { name, dueMs }: { name: string; dueMs: number }, { now }) {
      if (name === 'broken') throw new Error('no bell');
      rung.push({ name, lateMs: now - dueMs });
    },
    clear: (_state, key: string, { cancel }) => cancel(key),
    fail(_state, _args: undefined, { after }) {
      after(1, 'ring', { name: 'never', dueMs: 0 });
      throw new Error('a change of mind');
    },
    take: (_state, key: string, { monitor }) => monitor('giveBack', key, { key }),
    giveBack: ({ returned }, key: string) => void returned.push(key),
    who: (_state, _args: undefined, { replica }) => replica,
    now: (_state, _args: undefined, { now }) => now,
  },
});
type State = ReturnType<typeof alarms.initial>;

const names = ({ rung }: State): string[] => rung.map(({ name }) => name);
const returned = (state: State): string[] => state.returned;

describe('a timer', () => {
  test.each([1, 2, 3])('fires once, in order and not early, on a log that loses, repeats and reorders: seed %i', async (seed) => {
    const { log, a, b, c, run } = three(alarms, {}, new MemoryLog({ seed, isFaulty: true }));
    const delays = [50_000, 0, 20_000, 90_000, 40_000];
    await run(Promise.all(delays.map((ms) => a.submit('set', { name: String(ms), ms }))));
    log.isolate('a');
    log.cutOff('c');
    await log.pass(30_000);
    log.reconnect('c', 'b');
    await log.pass(100_000);
    for (const replica of [b, c]) {
      const rung = await run(replica.read((state) => state.rung));
      expect(rung.map(({ name }) => Number(name))).toEqual(delays.toSorted((x, y) => x - y));
      expect(rung.filter(({ lateMs }) => lateMs < 0 || lateMs > 10_000)).toEqual([]);
    }
    expect([b.status.timers, log.warnings]).toEqual([0, []]);
  });

  test('takes one entry, also if it waits for a day, and is prompt', async () => {
    const { log, a, run } = three(alarms, { compareEveryMs: Number.POSITIVE_INFINITY });
    await run(a.submit('set', { name: 'x', ms: 86_400_000 }));
    const before = log.entries.length;
    log.clock.advance(86_401_000);
    expect(log.entries.length - before).toBe(1);
    expect(await run(a.read(({ rung }) => rung[0]?.lateMs))).toBeLessThan(10);
  });

  test.each([-3_600_000, 3_600_000])('goes by the clock of the log, if that is off by %i ms', async (skewMs) => {
    const { log, a, run } = three(alarms, { compareEveryMs: Number.POSITIVE_INFINITY });
    log.skewMs = skewMs;
    await run(a.submit('set', { name: 'x', ms: 10_000 }));
    const before = log.entries.length;
    await log.pass(9_990);
    expect(await a.read(names, { stale: true })).toEqual([]);
    await log.pass(20);
    expect(await a.read(names, { stale: true })).toEqual(['x']);
    expect(log.entries.length - before).toBeLessThanOrEqual(4);
  });

  test('is replaced and cancelled by its key, and dropped if its command throws', async () => {
    const { log, a, run } = three(alarms);
    const set = (name: string, ms: number, key: string) => a.submit('set', { name, ms, key });
    await run(Promise.all([set('first', 100, 'k'), set('second', 5_000, 'k'), set('other', 100, 'o'), a.submit('clear', 'o')]));
    await expect(run(a.submit('fail'))).rejects.toMatchObject({ code: 'COMMAND_FAILED' });
    expect(a.status.timers).toBe(1);
    await log.pass(10_000);
    expect(await run(a.read(names))).toEqual(['second']);
  });

  test('fires before a command that comes after its time, and lets calls in between if many are due', async () => {
    const { log, a, run } = three(alarms);
    await run(Promise.all(Array.from({ length: 5_000 }, () => a.submit('set', { name: 'x', ms: 1_000 }))));
    log.skewMs = 2_000;
    await run(a.submit('who'));
    const fired = await a.read(({ rung }) => rung.length, { stale: true });
    expect(fired > 0 && fired < 5_000).toBe(true);
    await log.pass(100);
    expect(await run(a.read(({ rung }) => rung.length))).toBe(5_000);
  });

  test('whose command throws is reported, but not again by a restart', async () => {
    const { log, a, run } = three(alarms);
    await run(a.submit('set', { name: 'broken', ms: 10 }));
    await log.pass(1_000);
    await a.close();
    await run(log.open(alarms, 'a').ready());
    expect(log.warnings).toEqual(Array(3).fill(expect.stringContaining('command ring threw: no bell')));
  });

  test.each([
    [[Number.NaN, 'call'], 'a delay in milliseconds'],
    [[1, 'toString'], 'needs a command of m'],
    [[1, 'call', undefined, { id: 'x' }], 'the only option of after is key'],
    [[1, 'call', undefined, { key: {} }], 'a key must be'],
  ])('with the arguments %j fails its command', async (args, message) => {
    const call = (_state: object, list: unknown[], { after }: { after: unknown }): unknown =>
      (after as (...all: unknown[]) => void)(...list);
    const { a, run } = three(defineMachine({ name: 'm', initial: () => ({}), commands: { call } }));
    await expect(run(a.submit('call', args))).rejects.toThrow(message);
  });

  test("is taken back by onClockAhead: 'reset', unless the leader's clock is the odd one", async () => {
    const { log, a, run } = three(alarms, { onClockAhead: 'reset' });
    const aheadAfter = async (skewMs: number): Promise<number> => {
      log.skewMs = skewMs;
      await run(a.submit('now'));
      await log.pass(1_000);
      return Math.round(((await run(a.submit('now'))) - log.clock.wallNow()) / YEAR_MS) + 0;
    };
    expect([await aheadAfter(YEAR_MS), await aheadAfter(0), await aheadAfter(-YEAR_MS)]).toEqual([1, 0, 0]);
    expect(log.warnings).toEqual([
      expect.stringContaining('is taken back'),
      ...Array(3).fill(expect.stringContaining('the one that is wrong')),
    ]);
  });

  test.each([5_000, YEAR_MS])("goes on with onClockAhead: 'follow', if only the leader's clock goes back by %i ms", async (backMs) => {
    const { log, a, run } = three(alarms, { onClockAhead: 'follow' });
    await run(a.submit('set', { name: 'soon', ms: 1_000 }));
    log.skewMs = -backMs;
    await log.pass(2_200);
    expect([await run(a.read(names)), log.warnings]).toEqual([['soon'], [expect.stringContaining('is taken back')]]);
  });

  test('stands still after a clock was a year ahead, which is reported, until resetNow', async () => {
    const { log, a, b, run } = three(alarms);
    await run(a.submit('set', { name: 'far', ms: 1.5 * YEAR_MS }));
    log.skewMs = YEAR_MS;
    await run(a.submit('now'));
    log.skewMs = 0;
    await run(a.submit('set', { name: 'soon', ms: 5_000 }));
    await log.pass(60_000);
    expect([await run(a.read(names)), log.warnings]).toEqual([[], Array(3).fill(expect.stringContaining('call resetNow()'))]);
    expect((await run(b.resetNow())) / YEAR_MS).toBeCloseTo(1);
    expect([log.clock.wallNow() - (await run(a.submit('now'))) < 10, await run(b.resetNow())]).toEqual([true, 0]);
    await log.pass(4_900);
    expect(await run(a.read(names))).toEqual([]);
    await log.pass(200);
    log.skewMs = YEAR_MS;
    await run(a.submit('now'));
    expect(await run(a.read(names))).toEqual(['soon']);
  });
});

describe('a monitor', () => {
  test('fires when its replica has been silent for goneAfterMs, and not while it lives', async () => {
    const { log, a, b, run } = three(alarms);
    await run(Promise.all([a.submit('take', 'x'), a.submit('take', 'y'), a.submit('clear', 'y'), b.submit('take', 'z')]));
    log.skewMs = YEAR_MS;
    await log.pass(60_000);
    log.isolate('a');
    await log.pass(7_000);
    expect(await run(b.read(returned))).toEqual([]);
    await log.pass(4_000);
    expect(await run(b.read(returned))).toEqual(['x']);
    log.reconnect('a');
    await run(a.submit('take', 'w'));
    await log.pass(60_000);
    expect([await run(a.read(returned)), log.warnings]).toEqual([['x'], [expect.stringMatching(/^replica a .* counted as gone/)]]);
  });

  test('fires at once when its replica closes, or starts again', async () => {
    const { log, a, b, c, run } = three(alarms);
    const [before] = await run(Promise.all([a.submit('who'), a.submit('take', 'x'), b.submit('take', 'y')]));
    await run(b.close());
    await log.pass(500);
    expect(await run(c.read(returned))).toEqual(['y']);
    log.isolate('a');
    expect([before, await run(log.open(alarms, 'a').submit('who'))]).toEqual(['a#1', 'a#4']);
    await log.pass(500);
    expect(await run(c.read(returned))).toEqual(['y', 'x']);
  });

  test('does not fire because the log was out of reach for all', async () => {
    const { log, a, b, run } = three(alarms);
    await run(a.submit('take', 'x'));
    await log.pass(1_000);
    for (const name of ['a', 'b', 'c']) log.handlerOf(name).onDisconnected();
    await log.pass(60_000);
    log.reconnect('b');
    await log.pass(3_000);
    log.reconnect('a');
    await log.pass(60_000);
    expect(await run(b.read(returned))).toEqual([]);
  });

  test('costs no entry once it is cancelled', async () => {
    const { log, a, run } = three(alarms);
    await run(Promise.all([a.submit('take', 'x'), a.submit('clear', 'x')]));
    await log.pass(5_000);
    const before = log.entries.length;
    await log.pass(60_000);
    expect(log.entries.length).toBe(before);
  });
});

test('the heap yields the timers as a sorted list would', async () => {
  const step = fc.record({ kind: fc.nat(9), key: fc.option(fc.nat(20), { nil: undefined }), delayMs: fc.nat(50), session: fc.nat(2) });
  const property = fc.property(fc.array(step, { maxLength: 300, size: 'max' }), (steps) => {
    const timers = noTimers();
    let model: { number: number; key: number | undefined; delayMs: number; dueMs: number; session: number }[] = [];
    for (const [nowMs, { kind, key, delayMs, session }] of steps.entries()) {
      if (kind < 6 && key !== undefined) model = model.filter((timer) => timer.key !== key);
      if (kind < 5) {
        setTimer(timers, { command: 'c', args: [], key, delayMs, bytes: 1, digest: 1 }, { nowMs, session });
        model.push({ number: timers.lastNumber, key, delayMs, dueMs: nowMs + delayMs, session });
      } else if (kind === 5 && key !== undefined) cancelTimer(timers, key);
      else if (kind === 6 && session > 0) {
        triggerMonitors(timers, session, nowMs);
        model = model.map((timer) => (timer.session === session ? { ...timer, session: 0, dueMs: nowMs } : timer));
      } else if (kind === 7) {
        rewindTimers(timers, nowMs / 2);
        model = model.map((timer) => ({ ...timer, dueMs: Math.min(timer.dueMs, nowMs / 2 + timer.delayMs) }));
      } else if (timers.heap[0] !== undefined) {
        const [first] = model.filter((timer) => timer.session === 0).sort((x, y) => x.dueMs - y.dueMs || x.number - y.number);
        expect(timers.heap[0].number).toBe(first?.number);
        removeTimer(timers, timers.heap[0]);
        model = model.filter((timer) => timer !== first);
      }
    }
    expect([timers.count, timers.bytes, timers.digest]).toEqual([model.length, model.length, model.length]);
  });
  await fc.assert(property, { numRuns: 100 });
});
