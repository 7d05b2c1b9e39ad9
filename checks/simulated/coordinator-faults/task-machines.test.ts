/** The machines of a queue and a limiter under the test kit, with any command at any time. */
import assert from 'node:assert/strict';
import { faultSchedules, underFaults } from '@quorate/testkit/fast-check';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { TASK_STATES } from '../../../packages/recipes/src/formats/queue-summary.js';
import { UNBOUNDED } from '../../../packages/service/src/coordinator/limits/limit.js';
import { bytesOfHistory, bytesOfLine, bytesOfRequest } from '../../../packages/service/src/coordinator/limits/machine/footprint.js';
import { limiterMachine } from '../../../packages/service/src/coordinator/limits/machine/limiter-machine.js';
import { type LimiterState, scopeOf } from '../../../packages/service/src/coordinator/limits/machine/state.js';
import type { Chain, Link } from '../../../packages/service/src/coordinator/members/chain.js';
import { queueMachine } from '../../../packages/service/src/coordinator/queues/machine/queue-machine.js';
import type { QueueState } from '../../../packages/service/src/coordinator/queues/machine/state.js';
import { idOf, sizeOf } from '../../../packages/service/src/coordinator/queues/machine/tasks.js';

const SEARCH = { runs: process.env.QUORATE_THOROUGH === '1' ? 15 : 5, seed: 1 };

const member = fc.constantFrom('x', 'y', 'z');
const instance = { host: fc.constant('host'), pid: fc.constant(1) };
const leave = fc.record({ member, isOrderly: fc.boolean() });
const bounds = fc.constantFrom(UNBOUNDED, { ...UNBOUNDED, atOnce: 2 }, { atOnce: 3, count: 4, perMs: 200 });

test('the state of a queue stays consistent', async () => {
  const options = {
    id: fc.constantFrom('a', 'b', 'c'),
    idLifetimeMs: fc.nat(500),
    key: fc.constantFrom('k', 'l'),
    priority: fc.constantFrom(-1, 1),
    delayMs: fc.nat(300),
  };
  const task = fc.oneof(
    fc.constant('1'),
    fc.record({ data: fc.constant('2'), ...options }, { requiredKeys: ['data'], noNullPrototype: true }),
  );
  const runsOf = ({ members }: QueueState) =>
    fc.constantFrom(...[...members].flatMap(([name, { runs }]) => [...runs.keys()].map((token) => ({ member: name, tokens: [token] }))));
  const failure = { error: 'no' };
  const idsOf = (state: QueueState, states: readonly (typeof TASK_STATES)[number][]) =>
    fc.constantFrom(...states.flatMap((at) => [...state[at].values()].map(idOf)));
  const settings = { slots: fc.integer({ min: 1, max: 3 }), attempts: fc.constant(2), failedMax: fc.constant(2), bounds };

  const { commands } = await underFaults(faultSchedules({ faultsMax: 2 }), {
    ...SEARCH,
    machine: queueMachine,
    invariant: checkQueue,
    commands: {
      add: fc.record({ tasks: fc.array(task, { minLength: 2, maxLength: 5 }), tasksMax: fc.constant(10), bytesMax: fc.constant(700) }),
      join: fc.record({ member, fencingToken: fc.nat(20), ...instance, ...settings }),
      leave,
      retire: fc.constantFrom('x', 'unknown'),
      pause: fc.constantFrom(false, false, false, true),
      cancel: (state: QueueState) => idsOf(state, TASK_STATES),
      retry: (state: QueueState) => idsOf(state, ['failed', 'rejected']),
      remove: (state: QueueState) => idsOf(state, ['failed', 'rejected']),
      start: runsOf,
      succeed: runsOf,
      giveBack: runsOf,
      isolate: (state: QueueState) => runsOf(state).map(({ member, tokens }) => ({ member, token: tokens[0] as number })),
      reject: (state: QueueState) => runsOf(state).map((runs) => ({ ...runs, failure })),
      fail: (state: QueueState) =>
        fc.tuple(runsOf(state), fc.constantFrom(undefined, 50)).map(([runs, pauseMs]) => ({ ...runs, failure, pauseMs })),
      forget: fc.constant(undefined),
    },
  });
  for (const name of ['succeed', 'fail', 'reject', 'due', 'refill'] as const) expect(commands[name]?.succeeded, name).toBeGreaterThan(0);
});

test('the state of a limiter stays consistent', async () => {
  const ticketsOf = ({ requests }: LimiterState) =>
    fc.constantFrom(...[...requests.values()].map(({ member, ticket }) => ({ member, ticket })));
  const { commands } = await underFaults(faultSchedules({ faultsMax: 2 }), {
    ...SEARCH,
    machine: limiterMachine,
    invariant: checkLimiter,
    commands: {
      join: fc.record({ member, ...instance }),
      leave: fc.record({ member: fc.constantFrom('x', 'unknown'), isOrderly: fc.boolean() }),
      ask: fc.record({
        member,
        ticket: fc.nat(30),
        key: fc.constantFrom(null, 'k'),
        bounds: fc.constantFrom({ ...UNBOUNDED, atOnce: 1 }, { atOnce: 2, count: 1, perMs: 800 }),
        total: fc.constantFrom(undefined, { atOnce: 2, count: 2, perMs: 300 }),
        ifAvailable: fc.constantFrom(false, false, true),
      }),
      start: ticketsOf,
      release: ticketsOf,
    },
  });
  for (const name of ['release', 'forget'] as const) expect(commands[name]?.succeeded, name).toBeGreaterThan(0);
});

function checkQueue(state: QueueState): void {
  const { waiting, running, deferred, lines, turns, members, bounds } = state;
  const tasks = TASK_STATES.flatMap((at) => [...state[at].values()]);
  assert.equal(new Set(tasks.map(({ number }) => number)).size, tasks.length, 'a task is in one state');
  const bytes = tasks.reduce((sum, { data, more }) => sum + sizeOf(data, more), 0);
  assert.equal(state.bytes, bytes);
  assert.deepEqual(state.ids, new Map(tasks.flatMap(({ number, more }) => (more?.id === undefined ? [] : [[more.id, number]]))));

  const inLines = [...lines.values()].flatMap((line) => walk(line, waiting));
  assert.deepEqual(inLines.sort(), [...waiting.keys()].sort(), 'each waiting task is in one line');
  for (const [name, { first, holder }] of lines) {
    assert(holder === null ? first !== null : running.has(holder) || deferred.has(holder), 'a line is in use');
    const priority = waiting.get(first ?? 0)?.more?.priority ?? 0;
    const places = [...turns].filter(([, chain]) => walk(chain, lines).includes(name)).map(([each]) => each);
    assert.deepEqual(places, holder === null ? [priority] : [], 'a line has a turn if its first task may start');
  }
  const priorities = [...turns.keys()].sort((a, b) => a - b);
  assert.deepEqual(state.priorities, priorities);
  for (const { number, more } of running.values())
    if (more?.key !== undefined) assert.equal(lines.get(more.key)?.holder, number, 'a task that runs has its key');

  const runs = [...members.values()].flatMap((worker) => [...worker.runs.values()]);
  assert.deepEqual(runs.map(({ number }) => number).sort(), [...running.keys()].sort(), 'each running task has one worker');
  assert(state.spent >= runs.filter(({ perMs }) => perMs > 0).length, 'a run counts for the rate until it has started');
  const hasSlot = [...members.values()].some(({ runs, slots, isReserved }) => !isReserved && runs.size < slots);
  const hasRoom = hasSlot && !state.isPaused && running.size < bounds.atOnce && state.spent < bounds.count;
  assert(!hasRoom || turns.size === 0, 'no task waits that could run');
}

function checkLimiter({ members, requests, lines, ready, total, histories, bytes }: LimiterState): void {
  let unexplained = bytes;
  for (const [sequence, request] of requests) {
    const { member, ticket, stage } = request;
    assert(lines.has(scopeOf(request)), 'the key of a request is kept');
    assert.equal(members.get(member)?.requests.get(ticket), sequence);
    assert.equal(members.get(member)?.granted.has(ticket), stage === 'granted');
    unexplained -= bytesOfRequest(request);
  }
  for (const [scope, line] of lines) {
    const own = [...requests].filter(([, request]) => scopeOf(request) === scope);
    const inStage = (stage: string): number[] => own.filter(([, request]) => request.stage === stage).map(([sequence]) => sequence);
    assert.deepEqual(walk(line, requests), inStage('waiting'), 'requests wait in their order');
    for (const stage of ['waiting', 'granted', 'started'] as const) assert.equal(line[stage], inStage(stage).length);
    assert.equal(walk(ready, lines).includes(scope), line.isReady);
    assert(line.isReady || line.wakeAtMs !== null || line.granted + line.started > 0, 'something will wake a key that waits');
    unexplained -= bytesOfLine(scope);
  }
  for (const [scope, history] of histories) unexplained -= bytesOfHistory(scope, history);
  assert(ready.first === null || total.wakeAtMs !== null || total.granted + total.started > 0, 'something will wake the ready keys');
  assert.deepEqual([total.waiting + total.granted + total.started, unexplained], [requests.size, 0]);
}

/** Returns the keys of a chain, and checks its links. */
function walk<Key>({ first, last }: Chain<Key>, links: ReadonlyMap<Key, Link<Key>>): Key[] {
  const keys: Key[] = [];
  for (let key = first; key !== null; key = (links.get(key) as Link<Key>).next) {
    assert.equal(links.get(key)?.previous, keys.at(-1) ?? null);
    keys.push(key);
  }
  assert.equal(last, keys.at(-1) ?? null);
  return keys;
}
