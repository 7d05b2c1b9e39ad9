/** A handler runs only while its replica owns the effect, and only its success is reported. */
import { expect, test, vi } from 'vitest';
import { type Attempt, Dispatcher, type Handler } from '../../src/core/replica/dispatcher.js';
import { Presence } from '../../src/core/replica/presence.js';
import { Warnings } from '../../src/core/replica/warnings.js';
import { assignEffects, finishEffects } from '../../src/core/state/effects.js';
import { Type } from '../../src/core/state/records.js';
import { emit, surroundings } from '../support/replica-parts.js';

/** These effects wait for this replica, which has a lease and a handler for `mail`. */
function setUp(names = ['mail']) {
  const parts = surroundings();
  const { clock, ledger, turn } = parts;
  const presence = new Presence({ ...parts, replica: 'a', goneAfterMs: 10_000 });
  const keeps = vi.spyOn(presence, 'keeps').mockReturnValue(true);
  const [warn, wake, abort] = [vi.fn(), vi.fn(), vi.fn()];
  const dispatcher = new Dispatcher({ ...parts, presence, wake, warnings: new Warnings(clock, warn) });
  const attempts: Attempt[] = [];
  const handler: Handler = (attempt) => {
    attempts.push(attempt);
    return abort;
  };
  for (const name of names) emit(ledger, name);
  assignEffects(ledger.effects, 1, names);
  return {
    ...{ ...parts, dispatcher, keeps, warn, wake, abort, handler },
    remove: dispatcher.handle('mail', handler),
    /** Returns the attempt that a turn begins. */
    next(afterMs = 0, mayBegin = true): Attempt | undefined {
      turn(afterMs, () => dispatcher.dispatch(ledger, 1, mayBegin));
      return attempts.pop();
    },
    report: () => turn(0, () => dispatcher.report(ledger)),
    finish: (index: number) => finishEffects(ledger.effects, 'mail', { index, ordinal: 0 }),
  };
}

test.each(['lease', 'name'])('an attempt is aborted once if the %s is lost, and its success does not count', (lost) => {
  const { ledger, keeps, abort, next, report } = setUp();
  const have = (has: boolean) => (lost === 'lease' ? keeps.mockReturnValue(has) : assignEffects(ledger.effects, 1, has ? ['mail'] : []));
  const attempt = next();
  expect([next(), abort.mock.calls]).toEqual([undefined, []]);
  have(false);
  expect([next(), next(), abort.mock.calls.length]).toEqual([undefined, undefined, 1]);
  attempt?.onEnd(undefined);
  expect([report(), next()]).toEqual([[], undefined]);
  have(true);
  expect(next(0, false)).toBeUndefined();
  expect(next()).toMatchObject({ id: attempt?.id, attempt: 2 });
});

test('a name whose handler is removed is kept until the log knows of its last effect', () => {
  const { dispatcher, wake, remove, next, report, finish } = setUp(['mail', 'mail']);
  const attempt = next();
  remove();
  expect([dispatcher.names, dispatcher.isIdle]).toEqual([['mail'], false]);
  attempt?.onEnd(undefined);
  expect([report(), dispatcher.names, dispatcher.isIdle]).toEqual([[[Type.DONE, 'mail', 1, 0]], ['mail'], false]);
  finish(1);
  expect([report(), dispatcher.names, dispatcher.isIdle]).toEqual([[], [], true]);
  expect(wake).toHaveBeenCalledTimes(3);
});

test('an effect that another replica has reported meanwhile needs no report', () => {
  const { dispatcher, ledger, next, report, finish } = setUp();
  next()?.onEnd(undefined);
  assignEffects(ledger.effects, 1, []);
  finish(1);
  expect([report(), dispatcher.isIdle]).toEqual([[], true]);
});

test('the late removal of a handler leaves its successor alone', () => {
  const { dispatcher, handler, remove, next } = setUp();
  dispatcher.handle('mail', (attempt) => handler(attempt));
  remove();
  expect(next()).toBeDefined();
});

test('effects of several names are handled in the order of their commands', () => {
  const { dispatcher, handler, next } = setUp(['text', 'mail', 'text', 'mail']);
  dispatcher.handle('text', handler);
  for (const args of [1, 2, 3, 4]) {
    const attempt = next();
    expect(attempt).toMatchObject({ args });
    attempt?.onEnd(undefined);
  }
});

test('at most 256 effects are handled ahead of the log, with one report on its way', () => {
  const { next, report, finish } = setUp(Array(300).fill('mail'));
  for (let count = 0; count < 300; count++) next()?.onEnd(undefined);
  expect(report()).toEqual([[Type.DONE, 'mail', 1, 0]]);
  finish(1);
  expect(report()).toEqual([[Type.DONE, 'mail', 256, 0]]);
});

test('the pause after a failure grows to 30 s, and does not pass to the next effect', () => {
  const { next, finish } = setUp(['mail', 'mail']);
  for (let count = 0; count < 12; count++) next(30_000)?.onEnd({ error: 'no' });
  expect(next(29_999)).toBeUndefined();
  const attempt = next(1);
  attempt?.onEnd({ error: 'no' });
  finish(1);
  expect([attempt?.attempt, next()?.attempt]).toEqual([13, 1]);
});

test('a handler that hangs is reported after a minute, although nothing else happens', () => {
  const { clock, ring, warn, next } = setUp();
  next();
  expect(clock.nextDue()).toBe(60_000);
  next(59_999);
  expect(warn).not.toHaveBeenCalled();
  next(1);
  expect([ring.mock.calls.length, warn.mock.calls[0]?.[1]]).toEqual([1, expect.stringContaining('has not returned')]);
});

test('effects are reported as unhandled only after a whole minute without an owner', () => {
  const { ledger, warn, next } = setUp(['text']);
  for (const names of [[], ['text'], []]) {
    assignEffects(ledger.effects, 1, names);
    next(60_000);
  }
  expect(warn).not.toHaveBeenCalled();
  next(60_000);
  expect(warn).toHaveBeenCalledOnce();
});
