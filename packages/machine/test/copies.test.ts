/** Tests of the two copies of the state, and of the turns in which they are worked on. */
import type { Clock } from '@quorate/ports';
import { expect, test } from 'vitest';
import { defineMachine } from '../src/index.js';
import { MemoryLog, three } from './support/memory-log.js';
import { settled } from './support/virtual-time.js';

const board = defineMachine({
  name: 'board',
  initial: () => ({ scores: [] as number[], ballast: [] as string[] }),
  commands: {
    add: ({ scores }, score: number) => void scores.push(score),
    first: ({ scores }) => scores[0],
    fill(state) {
      state.ballast = Array.from({ length: 50_000 }, (_, at) => `a row that takes some room: ${at}`);
    },
  },
});

test.each(['small', 'large'])('queries that sort a %s state outvote nobody, and the replicas mend themselves', async (size) => {
  const { log, a, b, c, run } = three(board);
  if (size === 'large') await run(a.submit('fill'));
  await run(Promise.all([3, 1, 2].map((score) => a.submit('add', score))));
  for (const replica of [a, b]) await run(replica.read(({ scores }) => scores.sort()));
  await run(size === 'large' ? c.submit('first') : c.submit('add', 0));
  await log.pass(20_000);
  for (const replica of [a, b, c]) expect(await run(replica.submit('first'))).toBe(3);
  expect(log.warnings).toEqual(Array(2).fill(expect.stringContaining('A query has changed the state')));
});

test('a command that is not deterministic is named at once, also by a replica that is alone', async () => {
  const log = new MemoryLog();
  const source = { draws: 0 };
  const a = log.open(defineMachine({ name: 'm', initial: () => ({}), commands: { draw: () => source.draws++ } }), 'a');
  await settled(
    log.clock,
    a.read(() => 0),
  );
  await settled(log.clock, a.submit('draw'));
  expect(log.warnings).toEqual([expect.stringMatching(/command 1 \(draw\).*command is not deterministic/)]);
});

/** A clock that moves with the work that the user's code reports, and counts it for each turn. */
function working(log: MemoryLog) {
  const meter = { spentMs: 0, longestTurnMs: 0 };
  const clock: Clock = {
    now: () => log.clock.now() + meter.spentMs,
    wallNow: () => log.clock.wallNow(),
    setTimer: (ms, task) => log.clock.setTimer(ms, task),
    // A turn takes a millisecond of the log's time, so that entries arrive in between.
    defer: (task) =>
      void log.clock.setTimer(1, () => {
        const startMs = meter.spentMs;
        task();
        meter.longestTurnMs = Math.max(meter.longestTurnMs, meter.spentMs - startMs);
      }),
  };
  return { meter, clock };
}

test('a burst of slow commands yields by time, and its first caller does not wait for the last', async () => {
  const log = new MemoryLog();
  const { meter, clock } = working(log);
  const slow = defineMachine({ name: 'm', initial: () => ({}), commands: { work: () => void (meter.spentMs += 5) } });
  const a = log.open(slow, 'a', { clock, timeoutMs: Number.POSITIVE_INFINITY });
  await settled(
    log.clock,
    a.read(() => 0),
  );
  const calls = Array.from({ length: 2_000 }, () => a.submit('work').then(() => meter.spentMs));
  const [first] = await settled(log.clock, Promise.all(calls));
  await log.pass(10_000);
  expect([meter.spentMs, a.status.backlogBytes]).toEqual([2 * 2_000 * 5, 0]);
  expect(meter.longestTurnMs).toBeLessThanOrEqual(25);
  expect(first).toBeLessThan(1_000 * 5);
});

test('a slow command that makes the state large delays no later call', async () => {
  const log = new MemoryLog();
  const { meter, clock } = working(log);
  const fill = (state: ReturnType<typeof board.initial>): void => {
    meter.spentMs += 1_000;
    board.commands.fill(state);
  };
  const a = log.open(defineMachine({ name: 'm', initial: () => board.initial(), commands: { fill } }), 'a', { clock });
  await settled(log.clock, a.submit('fill'));
  const answeredAtMs = meter.spentMs;
  await log.pass(5_000);
  expect([a.status.stateBytes > 1e6, meter.spentMs]).toEqual([true, answeredAtMs]);
});

test('calls are answered while the state is compared and saved, and the snapshot is of its moment', async () => {
  const log = new MemoryLog();
  const { meter, clock } = working(log);
  const heavy = defineMachine({
    name: 'm',
    initial: () => ({ count: 0 }),
    commands: { add: (state) => ++state.count },
    codec: {
      *encode(state) {
        for (let piece = 0; piece < (state.count === 0 ? 1 : 300); piece++) {
          meter.spentMs += 1;
          yield new Uint8Array(64 * 1024).fill(state.count);
        }
      },
      decode: (pieces) => ({ count: [...pieces].at(-1)?.[0] as number }),
    },
  });
  const a = log.open(heavy, 'a', { clock, compareEveryMs: 1 });
  await settled(log.clock, a.submit('add'));
  const snapshot = log.handlerOf('a').snapshot();
  const waits: number[] = [];
  while (meter.spentMs < 600) {
    const startMs = meter.spentMs;
    await settled(log.clock, a.submit('add'));
    waits.push(meter.spentMs - startMs);
  }
  expect(Math.max(...waits)).toBeLessThan(20);
  const other = new MemoryLog();
  const b = other.open(heavy, 'b');
  other.isolate('b');
  other.handlerOf('b').restore([...snapshot]);
  await other.pass(1);
  expect([a.status.index > 30, await b.read(({ count }) => count, { stale: true })]).toEqual([true, 1]);
});

test.each(['a query', 'a large command', 'many ids', 'nothing'])('a small state has one copy until %s wakes the second', async (cause) => {
  const runs = new Map<string, number>();
  const counting = (name: string) =>
    defineMachine({
      name: 'board',
      initial: () => board.initial(),
      commands: { ...board.commands, count: () => void runs.set(name, (runs.get(name) ?? 0) + 1) },
    });
  const { log, a, b, c, run } = three(counting);
  const runsOfOne = async (): Promise<number | undefined> => {
    runs.clear();
    await run(b.submit('count'));
    await log.pass(20_000);
    return runs.get('a');
  };
  log.cutOff('c');
  await run(Promise.all([3, 1, 2].map((score) => b.submit('add', score))));
  log.reconnect('c', 'a');
  expect(await runsOfOne()).toBe(1);
  await run(b.submit('add', 0));
  if (cause === 'a query') expect(await run(a.read(() => a.status.stateBytes))).toBeGreaterThan(0);
  if (cause === 'a large command') await run(b.submit('fill'));
  if (cause === 'many ids')
    await run(Promise.all(Array.from({ length: 10_000 }, (_, id) => b.submit('first', undefined, { id: `id ${id}` }))));
  await log.pass(20_000);
  expect(await runsOfOne()).toBe(cause === 'nothing' ? 1 : 2);
  for (const replica of [a, b, c]) expect(await run(replica.read(({ scores }) => scores))).toEqual([3, 1, 2, 0]);
  expect(log.warnings).toEqual([]);
});

test('a first query that sorts, at any step of the live copy, reaches no vote and no snapshot', async () => {
  for (let moment = 0; moment < 40; moment += 3) {
    const log = new MemoryLog();
    const { clock } = working(log);
    const a = log.open(board, 'a', { clock, compareEveryMs: 1 });
    const [b, c] = [log.open(board, 'b'), log.open(board, 'c')];
    await settled(log.clock, Promise.all([a.ready(), b.ready()]));
    log.cutOff('c');
    // These take several turns to apply, and then to compare and to save.
    const scores = Array.from({ length: 3_000 }, (_, at) => 1e15 - at);
    const added = Promise.all(Array.from({ length: 6 }, () => scores.map((score) => b.submit('add', score))).flat());
    await log.pass(moment);
    await a.read((state) => void state.scores.sort(), { stale: true });
    await settled(log.clock, added);
    await log.pass(100);
    log.reconnect('c', 'a');
    await settled(log.clock, b.submit('add', 0));
    await log.pass(5_000);
    expect([await settled(log.clock, c.submit('first')), a.status.connected, b.status.connected]).toEqual([1e15, true, true]);
  }
});

class Rule {}

test.each([
  ['small', 'command 338 (rule) of m'],
  ['large', 'one of the commands 2 to 438 (hit or rule) of m'],
])('a bad value in a %s state is blamed on its command', async (size, culprit) => {
  const rules = defineMachine({
    name: 'm',
    initial: () => ({ hits: 0, rules: [] as unknown[] }),
    commands: {
      hit: (state) => ++state.hits,
      rule: ({ rules }, text: string) => rules.push(text === 'odd' ? new Rule() : text),
    },
  });
  const { log, a, run } = three(rules);
  await run(a.submit('rule', 'x'.repeat(size === 'large' ? 400_000 : 1)));
  await log.pass(5_000);
  await run(
    Promise.all(Array.from({ length: 437 }, (_, at) => (at % 7 === 0 ? a.submit('rule', at === 336 ? 'odd' : '') : a.submit('hit')))),
  );
  const message = expect.stringContaining(`${culprit} has stored a bad value: state.rules[49] is an instance of Rule`);
  expect(await run(a.ended)).toMatchObject({ code: 'BAD_VALUE', message });
});
