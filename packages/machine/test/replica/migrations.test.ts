/** The step from one version to the next keeps every value, timer and effect, and happens once. */
import { finish } from '@quorate/protocol/internal';
import { describe, expect, test } from 'vitest';
import { defineMachine, type Machine } from '../../src/core/definition.js';
import type { Pending } from '../../src/core/pending.js';
import { deferredOf, emittedOf } from '../../src/core/state/command-runner.js';
import { addEffect, finishEffects, idOfEffect, listEffects } from '../../src/core/state/effects.js';
import { type Ledger, newLedger } from '../../src/core/state/ledger.js';
import { type LogRecord, Type } from '../../src/core/state/records.js';
import { ReplicatedState } from '../../src/core/state/replicated-state.js';
import { listTimers, setTimer } from '../../src/core/state/timers.js';
import { migrate } from '../../src/core/state/versions.js';
import { measureState } from '../../src/core/values/state-codec.js';

const first = defineMachine({ name: 'm', initial: (): number[] => [], commands: { tick() {} } });

function after(previous: Machine, convert: (state: number[], pending: Pending) => unknown): Machine {
  return { ...first, version: previous.version + 1, previous, migrate: convert } as Machine;
}

const second = after(first, (state) => state.push(2) && state);
const third = after(second, (state) => state.push(3) && state);

/** Returns a ledger after one command, which has set timers and emitted effects. */
function ledgerWith({ timers = 0, effects = [] as string[] }): Ledger {
  const ledger = { ...newLedger(0, 0), keepsPending: true, index: 1 };
  const timer = deferredOf('after', { command: 'tick', args: 0, key: undefined, delayMs: 10 });
  for (let count = 0; count < timers; count++) setTimer(ledger.timers, timer, { nowMs: 0, session: 0 });
  for (const [ordinal, name] of effects.entries()) addEffect(ledger.effects, { ...emittedOf(name, 0), index: 1, ordinal, timeMs: 0 });
  return ledger;
}

function changed(ledger: Ledger, change: (pending: Pending) => unknown): Ledger {
  const next = after(first, (state, pending) => {
    change(pending);
    return state;
  });
  return finish(migrate({ machine: first, state: [], ledger }, next, { isTrial: false })).ledger;
}

describe('the state', () => {
  test('passes only the migrations that it has not seen, and a trial leaves it alone', () => {
    const from = { machine: second, state: [2], ledger: ledgerWith({}) };
    expect([finish(migrate(from, third, { isTrial: true })).state, from.state]).toEqual([[2, 3], [2]]);
  });

  const SHARED = [7];
  test.each([() => SHARED, (_state: unknown, _pending: Pending) => SHARED])('shares nothing with a constant of migrate (%#)', (convert) => {
    const { state } = finish(migrate({ machine: first, state: [], ledger: ledgerWith({}) }, after(first, convert), { isTrial: false }));
    expect(state).toEqual(SHARED);
    expect(state).not.toBe(SHARED);
  });

  test('is never seen half converted, although it is converted in place', () => {
    const from = { machine: first, state: [1], ledger: ledgerWith({ timers: 600 }) };
    const steps = migrate(
      from,
      after(first, (state, _pending) => state.splice(0)),
      { isTrial: false, isInPlace: true },
    );
    expect(new Set(Array.from(steps, () => from.state.length))).toEqual(new Set([1]));
  });
});

test('a timer that is put off has a delay that reaches its time, and a number that none has had', () => {
  const { timers } = changed(ledgerWith({ timers: 1 }), (pending) => Object.assign(pending.timers[0] ?? {}, { dueMs: 500 }));
  expect(listTimers(timers)).toMatchObject([{ dueMs: 500, delayMs: 500, number: 2 }]);
});

describe('an effect', () => {
  const idsOf = ({ seed, effects }: Ledger): string[] => listEffects(effects).map((effect) => idOfEffect(seed, effect));

  test('outlasts a late report about others of its new name', () => {
    const { effects } = changed(ledgerWith({ effects: ['old'] }), (pending) => Object.assign(pending.effects[0] ?? {}, { effect: 'mail' }));
    finishEffects(effects, 'mail', { index: 1, ordinal: 5 });
    expect(effects.count).toBe(1);
  });

  test('keeps its id in another place', () => {
    const ledger = ledgerWith({ effects: ['mail', 'sms'] });
    expect(idsOf(changed(ledger, ({ effects }) => effects.reverse()))).toEqual(idsOf(ledger).reverse());
  });

  test('gives its id to none of its copies, also over two migrations', () => {
    const double = ({ effects }: Pending): number => effects.push(...effects);
    expect(new Set(idsOf(changed(changed(ledgerWith({ effects: ['mail'] }), double), double))).size).toBe(4);
  });
});

test('a version ends the sessions of older code, and a late record does not take it back', () => {
  const copy = new ReplicatedState(third, {
    isTurnOver: () => false,
    measure: () => measureState(first, []),
    onCommand() {},
    onRoundEnd() {},
  });
  const apply = (session: number, record: LogRecord): void =>
    finish(copy.apply({ records: [[1, session, 1, 0], record], bytes: 1, timeMs: 0 }));
  apply(0, [Type.HELLO, 'm', 1, 'old', 1]);
  apply(0, [Type.HELLO, 'm', 3, 'new', 2]);
  for (const version of [3, 2, 3]) apply(2, [Type.UPGRADE, version]);
  expect(copy.state).toEqual([2, 3]);
  expect([...(copy.ledger?.sessions.values() ?? [])]).toMatchObject([{ replica: 'new' }]);
});
