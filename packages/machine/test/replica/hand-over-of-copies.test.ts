/** Whenever a query comes, the copy that speaks for a replica is one that no query has changed. */
import { concatBytes, type Steps } from '@quorate/protocol/internal';
import { describe, expect, test, vi } from 'vitest';
import { LOG_BYTES } from '../../src/core/replica/state-copies.js';
import { type LogRecord, Type } from '../../src/core/state/records.js';
import { pack } from '../../src/core/values/tokens.js';
import { defineMachine, type Machine, MachineError } from '../../src/index.js';
import { callOf, copiesOf } from '../support/replica-parts.js';

const common = { name: 'm', initial: () => ({ rows: [] as unknown[], count: 0 }) };
const counter = defineMachine({
  ...common,
  commands: {
    add: (state) => ++state.count,
    fill: (state, length: number) => void (state.rows = Array.from({ length }, (_, at) => `row ${at}`)),
    spoil: (state) => void state.rows.push(() => {}),
  },
});
type State = ReturnType<typeof common.initial>;

const secondOf = (migrate: (state: State) => State) => defineMachine({ ...common, commands: {}, version: 2, previous: counter, migrate });

function setUp(machine: Machine = counter) {
  const parts = copiesOf(machine);
  const { copies, clock } = parts;
  let [sequence, round] = [0, 0];
  const deliver = (record: LogRecord): void => copies.deliver(concatBytes([pack([1, 1, sequence, 0]), pack(record)]), 0);
  deliver([Type.HELLO, 'm', 1, 'a', 0]);
  return {
    ...parts,
    deliver,
    run(name: string, argument = 0): void {
      sequence++;
      deliver([Type.COMMAND, name, null, argument]);
    },
    check: (includesState = true) => deliver([Type.CHECK, ++round, includesState]),
    snapshot: () => copies.snapshot(() => {}),
    /** Returns the state for a query, after all work. */
    view(): State {
      clock.advance(0);
      return copies.view() as State;
    },
  };
}

function countIn(snapshot: Iterable<Uint8Array>): number {
  const { copies, view } = setUp();
  copies.restore([...snapshot]);
  return view().count;
}

test('a query that changes the state after any step reaches neither a vote nor a snapshot', () => {
  const outcomeWith = (queryAt: number) => {
    const { clock, queue, copies, spoken, onFailure, run, check, snapshot } = setUp();
    run('fill', 2_500);
    check(false);
    run('add');
    check();
    run('add');
    const pieces = snapshot();
    check();
    let steps = 0;
    for (; steps < queryAt && !queue.live.isIdle; steps++) queue.live.step();
    (copies.view() as State).count = 100;
    clock.advance(0);
    return { steps, spoken, count: countIn(pieces), failures: onFailure.mock.calls };
  };
  const { steps, spoken } = outcomeWith(Infinity);
  expect(spoken).toHaveLength(6);
  for (let at = 0; at < steps; at++) expect(outcomeWith(at)).toEqual({ steps: at, spoken, count: 2, failures: [] });
});

test.each([false, true])('after the snapshot of an earlier state, all is reported again, once (queried: %s)', (isQueried) => {
  const { copies, spoken, onMismatch, onApplied, deliver, snapshot, view, clock } = setUp();
  const pieces = [...snapshot()];
  const round = (): string[] => {
    copies.deliver(concatBytes([pack([1, 1, 1, 0]), pack([Type.COMMAND, 'add', null, 0])]), 0);
    deliver([Type.CHECK, 1, true]);
    clock.advance(0);
    return spoken.splice(0);
  };
  const before = round();
  if (isQueried) view();
  copies.restore(pieces);
  deliver([Type.VOTE, 1, 0, 0, null, 0]);
  expect([round(), onMismatch.mock.calls]).toEqual([['restored', 'vote', ...before], []]);
  expect(copies.speaker !== copies.live).toBe(isQueried);
  expect(onApplied).toHaveBeenCalledWith(undefined);
});

test('a first query after a restore wakes a copy of the restored state', () => {
  const [source, { copies, view, snapshot }] = [setUp(), setUp()];
  source.run('add');
  copies.restore([...source.snapshot()]);
  view();
  expect([copies.stateBytes, countIn(snapshot())]).toEqual([0, 1]);
});

test('each damage by a query is reported once, and mended', () => {
  const { copies, onMismatch, onApplied, run, view } = setUp();
  for (const times of [1, 2]) {
    view().count = 100;
    run('add');
    run('add');
    expect([view().count, copies.isMending, onMismatch.mock.calls.length]).toEqual([2 * times, false, times]);
    expect(onApplied).toHaveBeenLastCalledWith(undefined);
  }
});

test('a damage that no result shows is found by the next comparison, and later ones find none', () => {
  const { onMismatch, check, view } = setUp();
  view().count = 100;
  for (let round = 0; round < 2; round++) {
    check();
    check();
    expect([view().count, onMismatch.mock.calls]).toEqual([0, [['the state after command 0', true]]]);
  }
});

test('a damage that is only to be reported is not mended', () => {
  const { onMismatch, run, view } = setUp();
  onMismatch.mockReturnValue(false);
  view().count = 100;
  run('add');
  expect(view().count).toBe(101);
});

test('a dormant copy does not keep the entries from before the last comparison', () => {
  const add = vi.fn();
  const { run, check, view } = setUp(defineMachine({ ...common, commands: { add: () => void add() } }));
  run('add');
  check();
  run('add');
  view();
  view();
  expect(add).toHaveBeenCalledTimes(3);
});

test('a large state does not stand still in the live copy, whether it is stored or restored', () => {
  const [source, target] = [setUp(), setUp()];
  source.run('fill', 30_000);
  target.copies.restore([...source.snapshot()]);
  target.clock.advance(0);
  expect([source, target].map(({ copies }) => copies.speaker === copies.live)).toEqual([false, false]);
});

test.each([false, true])('the greeting that ends a replay is reported (queried before: %s)', (isQueried) => {
  const { clock, copies, onSpoken } = setUp();
  if (isQueried) copies.view();
  clock.advance(0);
  expect(onSpoken).toHaveBeenCalledOnce();
});

test('a query before a new version gets a migrated copy, and the log hears when the version begins', () => {
  const { deliver, view, onUpgraded } = setUp(secondOf((state) => ({ ...state, count: 7 })));
  expect([view().count, onUpgraded.mock.calls.length]).toEqual([7, 0]);
  deliver([Type.UPGRADE, 2]);
  expect([view().count, onUpgraded.mock.calls.length]).toEqual([7, 1]);
});

test('a job for the trailing copy finds it awake and up to date', () => {
  const { clock, copies, run } = setUp();
  const seen: unknown[] = [];
  function* look(): Steps {
    yield void seen.push(copies.speaker === copies.live, copies.speaker.ledger?.index);
  }
  run('add');
  copies.afterTrailing(look());
  clock.advance(0);
  expect(seen).toEqual([false, 1]);
});

test.each([0, 1, 2, 3, 4])('the command that stores a bad value after %i others is named, and the state gets no vote', (before) => {
  const { clock, onFailure, spoken, queue, run, check } = setUp();
  onFailure.mockImplementation(() => queue.stop());
  for (let at = 0; at < 5; at++) run(at === before ? 'spoil' : 'add');
  check();
  clock.advance(0);
  expect(onFailure.mock.calls).toMatchObject([[{ message: expect.stringContaining(`command ${before + 1} (spoil) of m`) }]]);
  expect(spoken.join()).not.toContain('round');
});

test('a task after the backlog waits for the trailing copy too', () => {
  const { copies, spoken, run, view } = setUp();
  view();
  run('add');
  copies.afterBacklog(() => spoken.push('task'));
  view();
  expect(spoken).toEqual([expect.stringContaining('command 1'), 'task']);
});

describe('a snapshot', () => {
  test('is wanted after many entries', () => {
    const { copies } = setUp();
    copies.deliver(new Uint8Array(LOG_BYTES), 0);
    expect(copies.wantsSnapshot).toBe(true);
  });

  test('is wanted after a new version, until one is made or restored', () => {
    const pieces = [...setUp().snapshot()];
    const { copies, deliver, snapshot, view } = setUp(secondOf((state) => state));
    for (const replace of [() => copies.restore(pieces), snapshot]) {
      deliver([Type.UPGRADE, 2]);
      view();
      expect([copies.wantsSnapshot, copies.needsPreview]).toEqual([true, false]);
      replace();
      expect(copies.wantsSnapshot).toBe(false);
    }
  });

  test('of a replica that stops throws, and does not seem complete', () => {
    const { copies, queue } = setUp();
    const pieces = copies.snapshot(() => {
      throw new MachineError('FAILED', 'stopped');
    });
    queue.stop();
    expect(() => pieces.next()).toThrow('stopped');
  });

  test.each([0, 1])('that is abandoned after %i steps holds the trailing copy up no longer', (steps) => {
    const { queue, run, snapshot, view } = setUp();
    view();
    run('fill', 20_000);
    view();
    const pieces = snapshot();
    queue.live.step();
    if (steps > 0) queue.trailing.step();
    pieces.return?.();
    queue.trailing.step();
    expect([queue.trailing.isIdle, pieces.next().done]).toEqual([true, true]);
  });
});

test('reads that wait for a migrated copy share it, and get none from before they began', () => {
  const migrate = vi.fn((state: State) => state);
  const { copies, run, view, clock } = setUp(secondOf(migrate));
  clock.advance(0);
  for (let read = 0; read < 2; read++) {
    copies.preview(callOf());
    run('add');
  }
  expect([view().count, copies.needsPreview]).toEqual([0, true]);
  copies.preview(callOf({ isSettled: true }));
  expect(view().count).toBe(0);
  copies.preview(callOf());
  expect([view().count, copies.needsPreview, migrate.mock.calls.length]).toEqual([2, false, 2]);
});

test('a migration that fails for a read fails only that read', () => {
  const { clock, copies, onFailure } = setUp(secondOf(() => JSON.parse('')));
  const call = callOf();
  copies.preview(call);
  clock.advance(0);
  expect([call.ends, onFailure.mock.calls]).toEqual([[expect.any(MachineError)], []]);
});

test('jobs that come together share a turn, and an error at its end stops the replica', () => {
  const { clock, copies, onTurnEnd, onFailure, run } = setUp();
  onTurnEnd.mockImplementation(() => JSON.parse(''));
  run('add');
  expect(copies.backlogBytes).toBeGreaterThan(0);
  clock.advance(0);
  expect([onFailure.mock.calls, copies.backlogBytes]).toEqual([[[expect.any(SyntaxError)]], 0]);
});

test('a replica that stops in the middle of a job does nothing more', () => {
  const { clock, queue, onTurnEnd, onFailure } = copiesOf(counter);
  const task = vi.fn();
  queue.live.addTask(() => {
    queue.stop();
    queue.trailing.addTask(task);
  });
  queue.live.addTask(task);
  queue.trailing.addTask(task);
  clock.advance(0);
  queue.schedule();
  expect([task.mock.calls, onTurnEnd.mock.calls, onFailure.mock.calls, clock.nextDue()]).toEqual([[], [], [], undefined]);
});
