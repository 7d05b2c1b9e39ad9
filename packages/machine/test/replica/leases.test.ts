/** A beat in the log is a lease, although beats come back late or never. */
import { describe, expect, test, vi } from 'vitest';
import { Presence } from '../../src/core/replica/presence.js';
import { assignEffects } from '../../src/core/state/effects.js';
import { greet } from '../../src/core/state/ledger.js';
import { Type } from '../../src/core/state/records.js';
import { emit, surroundings } from '../support/replica-parts.js';

const goneAfterMs = 10_000;

/** An effect `mail` waits for the session `owner`. This replica has session 1. */
function setUp(owner: number, options = { goneAfterMs }) {
  const parts = surroundings();
  const { ledger, own, turn } = parts;
  const presence = new Presence({ ...parts, replica: 'a', ...options });
  emit(ledger, 'mail');
  assignEffects(ledger.effects, owner, ['mail']);
  const beats = (afterMs: number, names = ['mail']): boolean => turn(afterMs, () => presence.beat(ledger, 1, names)).length > 0;
  const accuses = (afterMs: number, rank = 0) => turn(afterMs, () => presence.watch(ledger, 1, rank));
  /** Lets the log have a beat. Returns true if the replica may then handle the effect. */
  const keepsWith = (number: number): boolean => {
    presence.collect({ ...own, beat: { number, goneAfterMs } });
    return presence.keeps('mail');
  };
  return { ...parts, presence, beats, accuses, keepsWith };
}

describe('a lease', () => {
  test('counts from the sending of the very beat that the log has', () => {
    const { clock, presence, beats, keepsWith } = setUp(1);
    expect([beats(0), beats(1_000), beats(1_000), beats(1_000), presence.keeps('mail')]).toEqual([true, true, true, true, false]);
    clock.advance(5_999);
    expect(keepsWith(2)).toBe(true);
    clock.advance(1);
    expect([keepsWith(2), keepsWith(3)]).toEqual([false, true]);
  });

  test('is not given by a beat so old that its time is forgotten', () => {
    const { beats, keepsWith } = setUp(1);
    for (let beat = 0; beat < 20; beat++) beats(1_000);
    expect(keepsWith(1)).toBe(false);
  });

  test.each(['now', 'wallNow'] as const)('ends if only %s has moved', (reading) => {
    const { clock, beats, keepsWith } = setUp(1);
    beats(0);
    const laterMs = clock[reading]() + 8_000;
    vi.spyOn(clock, reading).mockReturnValue(laterMs);
    expect(keepsWith(1)).toBe(false);
  });

  test('does not cover a name while a beat that gives it up is on its way', () => {
    const { beats, keepsWith } = setUp(1);
    expect([beats(0), beats(1_000, []), keepsWith(1)]).toEqual([true, true, false]);
    expect([beats(1_000), keepsWith(1), keepsWith(2)]).toEqual([true, false, true]);
  });
});

describe('a replica beats', () => {
  test('four times within goneAfterMs, and at once on a new connection or to give a name up', () => {
    const { presence, beats, keepsWith } = setUp(1);
    beats(0);
    keepsWith(1);
    expect([beats(2_499), beats(1), keepsWith(1)]).toEqual([false, true, true]);
    presence.onReconnected();
    expect([beats(0), keepsWith(3), beats(0), beats(0, [])]).toEqual([true, true, false, true]);
  });

  test('each second while its claim is not answered', () => {
    const { beats } = setUp(0);
    expect([beats(0, []), beats(0), beats(999), beats(1)]).toEqual([false, true, false, true]);
  });

  test('again by the alarm alone if its claim is lost, in time for a short goneAfterMs', () => {
    const { clock, ring, beats } = setUp(0, { goneAfterMs: 1_000 });
    beats(0);
    clock.advance(250);
    expect([ring.mock.calls.length, beats(0)]).toEqual([1, true]);
  });

  test('not for the effects of another', () => {
    expect(setUp(2).beats(0)).toBe(false);
  });
});

describe('another replica is accused', () => {
  test('after its own goneAfterMs without a new pulse, and only for that pulse', () => {
    const { other, accuses } = setUp(2);
    accuses(0);
    Object.assign(other, { pulse: 1, beat: { number: 1, goneAfterMs: 30_000 } });
    expect([accuses(9_000), accuses(29_999), accuses(1, 1), accuses(0)]).toEqual([[], [], [], [[Type.GONE, 2, 1]]]);
  });

  test.each(['nobody could be heard', 'it held nothing'])('not for a time in which %s', (reason) => {
    const { presence, ledger, accuses } = setUp(2);
    accuses(0);
    if (reason === 'it held nothing') {
      assignEffects(ledger.effects, 2, []);
      accuses(0);
      assignEffects(ledger.effects, 2, ['mail']);
    } else presence.onReconnected();
    expect([accuses(goneAfterMs), accuses(goneAfterMs)]).toEqual([[], [[Type.GONE, 2, 0]]]);
  });

  test('together with a third that is silent too', () => {
    const { ledger, accuses } = setUp(2);
    greet(ledger, [Type.HELLO, 'm', 1, 'c', 0]);
    emit(ledger, 'text');
    assignEffects(ledger.effects, 3, ['text']);
    accuses(0);
    expect(accuses(goneAfterMs)).toEqual([2, 3].map((session) => [Type.GONE, session, 0]));
  });

  test('at once if it has the name of this one', () => {
    const { ledger, accuses } = setUp(1);
    greet(ledger, [Type.HELLO, 'm', 1, 'a', 7]);
    expect(accuses(0)).toEqual([[Type.GONE, 3, null]]);
  });
});
