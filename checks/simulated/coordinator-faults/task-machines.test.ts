/** The machines of a queue and a limiter under the test kit, with any command at any time. */
import assert from 'node:assert/strict';
import { faultSchedules, underFaults } from '@quorate/testkit/fast-check';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { UNBOUNDED } from '../../../packages/service/src/coordinator/limits/limit.js';
import { bytesOfHistory, bytesOfLine, bytesOfRequest } from '../../../packages/service/src/coordinator/limits/machine/footprint.js';
import { limiterMachine } from '../../../packages/service/src/coordinator/limits/machine/limiter-machine.js';
import { type LimiterState, scopeOf } from '../../../packages/service/src/coordinator/limits/machine/state.js';
import { queueMachine } from '../../../packages/service/src/coordinator/queues/machine/queue-machine.js';
import { recordWarnings } from '../../harness/warnings.ts';
import { QUEUE_COMMANDS } from './queue-commands.ts';
import { checkQueue, walk } from './queue-invariant.ts';

const SEARCH = { runs: process.env.QUORATE_THOROUGH === '1' ? 15 : 5, seed: 1 };

const member = fc.constantFrom('x', 'y', 'z');
const instance = { host: fc.constant('host'), pid: fc.constant(1) };

test('the state of a queue stays consistent', async () => {
  const warnings = recordWarnings();
  const search = { ...SEARCH, machine: queueMachine, invariant: checkQueue, commands: QUEUE_COMMANDS };
  const { commands } = await underFaults(faultSchedules({ faultsMax: 2 }), search);
  for (const name of ['succeed', 'fail', 'reject', 'due'] as const) expect(commands[name]?.succeeded, name).toBeGreaterThan(0);
  // These timers last longer than a run.
  expect(warnings).toEqual(['stopWaiting', 'forget'].map((name) => expect.stringContaining(`no timer of command ${name} of queue`)));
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
