/** Commands that reach a queue or a limiter twice, or after their subject has gone. */
import { describe, expect, test } from 'vitest';
import { UNBOUNDED } from '../../src/coordinator/limits/limit.js';
import { limiterMachine } from '../../src/coordinator/limits/machine/limiter-machine.js';
import { NO_KEY } from '../../src/coordinator/limits/machine/state.js';
import { queueMachine } from '../../src/coordinator/queues/machine/queue-machine.js';

const INSTANCE = { host: 'h', pid: 1 };

/** Applies commands to a state, and collects their timers. */
function drive<State>(machine: { initial(): State; commands: object }) {
  const state = machine.initial();
  const timers: [delayMs: number, name: string, args: unknown][] = [];
  const context = { now: 0, after: (...timer: (typeof timers)[number]) => void timers.push(timer), cancel() {} };
  const apply = (name: string, args: unknown): unknown => Reflect.get(machine.commands, name)(state, args, context);
  return { state, timers, apply, copy: () => structuredClone({ state, timers }) };
}

describe('a queue', () => {
  const failure = { error: 'no' };
  const workerOf = (member: string) => ({ member, ...INSTANCE, fencingToken: 0, slots: 2, attempts: 5, failedMax: 9, bounds: UNBOUNDED });

  function start() {
    const queue = drive(queueMachine);
    return {
      ...queue,
      add: (...tasks: object[]) => queue.apply('add', { tasks: tasks.map((task) => ({ data: '0', ...task })), tasksMax: 9, bytesMax: 999 }),
      join: (member: string, settings = {}) => queue.apply('join', { ...workerOf(member), ...settings }),
      /** Lets a worker die, and the pause after that pass. */
      die(member: string) {
        queue.apply('leave', { member, isOrderly: false });
        for (let timer = queue.timers.shift(); timer !== undefined; timer = queue.timers.shift()) queue.apply(timer[1], timer[2]);
      },
      running: () => [...queue.state.running.keys()],
    };
  }

  test.each(['start', 'isolate', 'succeed', 'fail', 'reject', 'giveBack', 'interrupt', 'blame'])(
    'ignores %s for a run that the sender does not have',
    (name) => {
      const { add, join, die, apply, copy } = start();
      add({});
      join('old');
      die('old');
      join('new');
      join('idle');
      const before = copy();
      for (const [member, token] of Object.entries({ old: 1, new: 1, idle: 2 })) apply(name, { member, token, tokens: [token], failure });
      expect(copy()).toEqual(before);
    },
  );

  test.each<[string, unknown]>([
    ['join', workerOf('w')],
    ['start', { member: 'w', tokens: [1] }],
    ['isolate', { member: 'w', token: 1 }],
    ['leave', { member: 'gone', isOrderly: false }],
    ['retire', 'gone'],
    ['due', { sequence: 1 }],
    ['claim', { member: 'w', sequences: [1] }],
    ['takeNotices', { member: 'gone', done: [1] }],
    ['stopWaiting', ['gone']],
    ['retry', 'gone'],
    ['remove', 'gone'],
    ['retry', 'a'],
    ['remove', 'a'],
    ['cancel', 'quorate#1'],
  ])('with a running task ignores %s %j', (name, args) => {
    const { add, join, apply, copy } = start();
    add({ id: 'a' });
    join('w', { bounds: { atOnce: 1, count: 1, perMs: 100 } });
    apply('start', { member: 'w', tokens: [1] });
    const before = copy();
    apply(name, args);
    expect(copy()).toEqual(before);
  });

  test('gives rising tokens, in whatever order workers have got theirs', () => {
    const { state, add, join } = start();
    join('young', { fencingToken: 200 });
    join('old', { fencingToken: 100 });
    add({}, {});
    expect([...state.members.values()].flatMap(({ runs }) => [...runs.keys()])).toEqual([201, 202]);
  });

  test('keeps a key taken until its run has ended, whatever is cancelled', () => {
    const { add, join, apply, running } = start();
    join('w');
    add({ id: 'a', key: 'k' }, { id: 'b', key: 'k' }, { key: 'k' });
    expect([['b', 'a', 'a'].map((id) => apply('cancel', id)), running()]).toEqual([[true, true, false], [1]]);
    apply('giveBack', { member: 'w', tokens: [1] });
    expect(running()).toEqual([3]);
  });

  test('keeps a key taken whose line is empty', () => {
    const { add, join, running } = start();
    join('w');
    for (const id of ['a', 'b']) add({ id, key: 'k' });
    expect(running()).toEqual([1]);
  });

  test('lets the tasks of a dead worker go first, in their order', () => {
    const { add, join, die, running } = start();
    join('old');
    add({}, {}, {});
    die('old');
    join('new');
    expect(running()).toEqual([1, 2]);
  });

  test('counts a run for the rate whose worker has died without a word', () => {
    const { add, join, die, state } = start();
    join('w', { bounds: { atOnce: 1, count: 1, perMs: 100 } });
    add({});
    die('w');
    expect(state.startsInWindow).toEqual({ reserved: 0, startsMs: [0] });
  });

  test('counts starts that are reported while a worker with a lower rate passes through', () => {
    const { add, join, apply, running } = start();
    join('w', { slots: 9, bounds: { ...UNBOUNDED, count: 3, perMs: 100 } });
    add({}, {});
    join('canary', { bounds: { ...UNBOUNDED, count: 1, perMs: 100 } });
    apply('start', { member: 'w', tokens: [1, 2] });
    apply('leave', { member: 'canary', isOrderly: true });
    add({}, {});
    expect(running()).toEqual([1, 2, 3]);
  });

  test('counts no further death at a worker that has not announced the run', () => {
    const { state, add, join, die } = start();
    add({});
    for (const member of 'abcde') {
      join(member, { attempts: 1 });
      die(member);
    }
    expect(state.waiting.get(1)?.extras).toEqual({ deaths: 1 });
  });
});

describe('a limiter', () => {
  const request = { member: 'u', key: null, bounds: { atOnce: 1, count: 9, perMs: 100 }, ifAvailable: false };

  function start() {
    const limiter = drive(limiterMachine);
    limiter.apply('join', { member: 'u', ...INSTANCE });
    for (const ticket of [1, 2]) limiter.apply('ask', { ...request, ticket });
    return limiter;
  }

  test.each<[string, unknown]>([
    ['join', { member: 'u', ...INSTANCE }],
    ['ask', { ...request, ticket: 1 }],
    ['ask', { ...request, member: 'gone', ticket: 3 }],
    ['ask', { ...request, ticket: 3, bounds: UNBOUNDED, ifAvailable: true }],
    ['start', { member: 'u', ticket: 1 }],
    ['start', { member: 'u', ticket: 2 }],
    ['start', { member: 'gone', ticket: 1 }],
    ['release', { member: 'gone', ticket: 1 }],
    ['release', { member: 'u', ticket: 3 }],
    ['leave', { member: 'gone' }],
    ['clear', [3]],
    ['wake', 'gone'],
    ['wake', NO_KEY],
  ])('with a holder and a waiter ignores %s %j', (name, args) => {
    const { state, timers, apply, copy } = start();
    apply('start', { member: 'u', ticket: 1 });
    const before = copy();
    apply(name, args);
    expect({ state: { ...state, joins: 1 }, timers }).toEqual(before);
  });

  test('counts the grant of a member that has died for the rate, and grants it no other', () => {
    const { state, apply } = start();
    apply('leave', { member: 'u' });
    expect([state.lines.size, state.histories.get(NO_KEY)?.startsMs]).toEqual([0, 0]);
  });
});
