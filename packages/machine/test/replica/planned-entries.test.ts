/** The entries that no caller asks for come in time, and do not flood the log. */
import { describe, expect, test } from 'vitest';
import { limitsOf } from '../../src/core/machine-options.js';
import { Planner } from '../../src/core/replica/planner.js';
import { Type } from '../../src/core/state/records.js';
import { setTimer } from '../../src/core/state/timers.js';
import { beginStamps, CROWDED_LIFETIME_MS, sizeOfIds, useId } from '../../src/core/state/used-ids.js';
import { emit, surroundings } from '../support/replica-parts.js';

function setUp() {
  const parts = surroundings();
  const { ledger, clock, turn } = parts;
  const planner = new Planner({ ...parts, limits: limitsOf({ stateBytesMax: 8_000_000 }) });
  return {
    ...parts,
    planner,
    checks: (afterMs: number, isUnjudged = false) => turn(afterMs, () => planner.planCheck(ledger, 0, isUnjudged)),
    fires: (afterMs: number, rank = 0): boolean => turn(afterMs, () => planner.planTimer(ledger, rank)).length > 0,
    /** Delivers an entry whose time is behind the clock of this replica. */
    deliver(behindMs: number): void {
      ledger.timeMs = Math.max(ledger.timeMs, clock.wallNow() - behindMs);
      planner.onEntry(clock.wallNow() - behindMs);
    },
    /** Replaces the only timer. */
    after: (delayMs: number) =>
      setTimer(ledger.timers, { command: 'emit', args: [], key: 1, delayMs, bytes: 0, digest: 0 }, { nowMs: ledger.timeMs, session: 0 }),
  };
}

test('the alarm rings once at the earliest time, and never after its stop', () => {
  const { clock, alarm, ring } = surroundings();
  const rings: number[] = [];
  ring.mockImplementation(() => rings.push(clock.now()));
  for (const atMs of [20, 10, 30]) alarm.hasCome(atMs);
  clock.advance(50);
  alarm.hasCome(60);
  clock.advance(50);
  alarm.hasCome(120);
  alarm.stop();
  alarm.hasCome(110);
  clock.advance(50);
  expect(rings).toEqual([10, 60]);
});

describe('a record', () => {
  test('that stays missing is repeated by the alarm alone, after growing pauses', () => {
    const { clock, ring, proposals, turn } = surroundings();
    const times: number[] = [];
    ring.mockImplementation(() => times.push(...turn(0, () => proposals.propose('key')).map(() => clock.now())));
    ring();
    clock.advance(11_000);
    expect(times).toEqual([0, 1_000, 3_000, 7_000, 11_000]);
  });

  test('is sent at once only if it is missing anew, or the connection is new', () => {
    const { proposals, turn } = surroundings();
    const sends = (): number => turn(0, () => proposals.propose('key')).length;
    expect([sends(), sends(), sends()]).toEqual([1, 0, 0]);
    proposals.endTurn();
    expect(sends()).toBe(1);
    proposals.repeat();
    expect(sends()).toBe(1);
  });
});

describe('a round', () => {
  test('without a command is ended only to judge a replay', () => {
    const { ledger, checks } = setUp();
    expect([checks(0, true), checks(1_000, true)]).toEqual([[], []]);
    Object.assign(ledger, { index: 1, roundIndex: 1, measured: { index: 1, timeMs: 0, bytes: 0 } });
    expect([checks(0), checks(1_000), checks(0, true), checks(200, true)]).toEqual([[], [], [], [[Type.CHECK, 1, true]]]);
  });

  test('compares results soon, and a large state later', () => {
    const { ledger, checks } = setUp();
    ledger.measured.bytes = 5_000_000;
    ledger.index = ledger.roundIndex = 1;
    expect([checks(0), checks(1_000)]).toEqual([[], []]);
    for (; ledger.round <= 2; ledger.round++) {
      ledger.index++;
      expect([checks(0), checks(200)]).toEqual([[], [[Type.CHECK, ledger.round, false]]]);
    }
    ledger.roundIndex = ledger.index;
    expect([checks(0), checks(10_199), checks(1)]).toEqual([[], [], [[Type.CHECK, 3, true]]]);
  });

  test.each([
    [5_000_000, { unmeasuredBytes: 3_000_000 }, []],
    [5_000_000, { unmeasuredBytes: 3_000_001 }, [[Type.CHECK, 1, true]]],
    [8_000_000, { unmeasuredBytes: 1_000 }, []],
    [5_000_000, { index: 32_768 }, [[Type.CHECK, 1, false]]],
    [0, { index: 32_768 }, [[Type.CHECK, 1, true]]],
  ])('of a state of %i bytes with %j sends %j at once', (bytes, fields, expected) => {
    const { ledger, checks } = setUp();
    Object.assign(ledger, { index: 1 }, fields).measured.bytes = bytes;
    expect(checks(0)).toEqual(expected);
  });
});

describe('a timer', () => {
  test("gets one try by a clock that is ahead, and then waits for the log's", () => {
    const { clock, deliver, after, fires } = setUp();
    clock.advance(60_000);
    for (let timer = 0; timer < 2; timer++) {
      deliver(60_000);
      after(3_000);
      expect([fires(0, 1), fires(100, 1), fires(1_000)]).toEqual([false, true, true]);
      deliver(60_000);
      expect([fires(0), fires(1_899), fires(1)]).toEqual([false, false, true]);
    }
  });

  test('that is due gets one entry after another, although the clocks have gone back', () => {
    const { ledger, deliver, after, fires } = setUp();
    ledger.timeMs += 60_000;
    after(0);
    for (let entry = 0; entry < 3; entry++) {
      deliver(0);
      expect([fires(0), fires(0)]).toEqual([true, false]);
    }
  });

  test('that is far away looks at the wall clock meanwhile', () => {
    const { clock, deliver, after, fires } = setUp();
    deliver(0);
    after(60_000);
    expect([fires(0), clock.nextDue()]).toEqual([false, 5_000]);
  });

  test('that waits for effects gets no entry', () => {
    const { ledger, after, fires } = setUp();
    ledger.terms = [[], 1, 1];
    emit(ledger, 'mail');
    after(0);
    expect(fires(1_000)).toBe(false);
  });
});

test('old ids are forgotten only if it is they that make the state too large', () => {
  const { clock, ledger, planner, deliver } = setUp();
  beginStamps(ledger.ids, ledger.timeMs);
  useId(ledger.ids, 'old', ledger.timeMs, Infinity);
  clock.advance(2 * CROWDED_LIFETIME_MS);
  deliver(0);
  const excesses = [0, 1, sizeOfIds(ledger.ids), sizeOfIds(ledger.ids) + 1];
  expect(excesses.map((bytes) => planner.planForgetting(ledger, 8_000_000 + bytes))).toEqual([false, true, true, false]);
});
