/** The rules for a learner whose link to its leader is silent or narrow, with the default times. */
import { describe, expect, test } from 'vitest';
import { safeSessionTimeoutMs } from '../src/timing.js';
import { TimedEnsemble } from './support/timed-ensemble.js';

const WITH_OBSERVER = { config: { version: 0, voters: [1, 2, 3], observers: [4] } };
const WRITE_EVERY_MS = 50;

/** Writes, and returns the greatest age of the data with which a server has served meanwhile. */
function stalestMs(ensemble: TimedEnsemble, sid: number, forMs: number): number {
  let behindMax = 0;
  for (let ms = 0; ms < forMs; ms += WRITE_EVERY_MS) {
    ensemble.write(WRITE_EVERY_MS);
    const { status, lastDelivered } = ensemble.replica(sid);
    if (status.serving) behindMax = Math.max(behindMax, ensemble.replica(3).lastDelivered - lastDelivered);
  }
  return behindMax * WRITE_EVERY_MS;
}

describe('Rule 44: the time for which a leader may be silent', () => {
  test.each([
    [{ syncLimit: 5 }, 3_500, 4_500],
    [{ syncLimit: 2 }, 3_000, 4_000],
    [{ syncLimit: 30 }, 28_500, 29_500],
    [{ tickTimeMs: 500 }, 1_000, 1_250],
  ])('with %j is between %d and %d ms', (timing, leastMs, mostMs) => {
    for (let phaseMs = 1; phaseMs < 1_000; phaseMs += 111) {
      const ensemble = new TimedEnsemble(timing);
      ensemble.clock.advance(phaseMs);
      ensemble.deliveredWithin(0);
      ensemble.network.partition([[1, 2], [3]]);
      ensemble.clock.advance(leastMs);
      expect(ensemble.elected).toEqual([]);
      ensemble.clock.advance(mostMs - leastMs);
      expect(ensemble.replica(2).isServingLeader).toBe(true);
    }
  });

  test('does not wait for the follower whose ticks come later', () => {
    const ensemble = new TimedEnsemble();
    ensemble.clock.advance(400);
    ensemble.replica(1).renew();
    ensemble.clock.advance(1_590);
    ensemble.deliveredWithin(0);
    ensemble.network.partition([[1, 2], [3]]);
    ensemble.clock.advance(3_750);
    expect(ensemble.replica(2).isServingLeader).toBe(true);
  });

  test('is the same for an observer', () => {
    const ensemble = new TimedEnsemble(WITH_OBSERVER);
    ensemble.network.partition([[1, 2, 4], [3]]);
    ensemble.clock.advance(5_000);
    expect(ensemble.replica(4).status).toMatchObject({ leader: 2, serving: true });
  });

  test('suits a session of 10 s, of syncLimit, or of five ticks, whichever is longest', () => {
    for (let tickTimeMs = 50; tickTimeMs <= 10_000; tickTimeMs += 50)
      for (let syncLimit = 1; syncLimit <= 60; syncLimit++) {
        const documentedMs = Math.max(10_000, syncLimit * tickTimeMs, 5 * tickTimeMs);
        expect(safeSessionTimeoutMs({ tickTimeMs, initLimit: 10, syncLimit })).toBeLessThanOrEqual(documentedMs);
      }
  });
});

describe('Rule 54: a follower that alone misses its leader is sick', () => {
  test('within 6 s, and until it hears the leader again', () => {
    const ensemble = new TimedEnsemble();
    ensemble.deliveredWithin(0);
    ensemble.network.partition([[1], [2, 3]]);
    ensemble.clock.advance(4_999);
    expect(ensemble.serving).toEqual([1, 2, 3]);
    ensemble.clock.advance(1_001);
    expect(ensemble.replica(1).status).toMatchObject({ state: 'FOLLOWING', serving: false, sick: true });
    ensemble.network.heal();
    ensemble.clock.advance(1);
    expect([ensemble.serving, ensemble.elected]).toEqual([[1, 2, 3], []]);
  });

  test('unless the others cannot serve without it', () => {
    const ensemble = new TimedEnsemble();
    ensemble.replica(2).stop();
    ensemble.write(2_000);
    ensemble.network.partition([[1], [3]]);
    ensemble.clock.advance(9_000);
    expect(ensemble.serving).toEqual([1, 3]);
  });
});

describe('Rule 55: a learner behind a narrow link is sick', () => {
  describe.each([
    ['a follower', 10_000, 1],
    ['an observer', 15_000, 4],
  ])('%s, before its data is %d ms old', (_, ageMsMax, sid) => {
    test.each([55, 200, 2_000])('if a txn takes %d ms, and until it has caught up', (txnMs) => {
      const ensemble = new TimedEnsemble(WITH_OBSERVER);
      ensemble.write(1_000);
      ensemble.server(sid).txnMs = txnMs;
      expect(stalestMs(ensemble, sid, 150_000)).toBeLessThan(ageMsMax);
      expect(ensemble.replica(sid).status.serving).toBe(false);
      ensemble.server(sid).txnMs = 0;
      ensemble.clock.advance(4_000);
      expect([ensemble.serving, ensemble.elected, ensemble.server(sid).synced]).toEqual([[1, 2, 3, 4], [], []]);
    });
  });

  test.each([
    { agoMs: 50, ageMsMax: 15_000 },
    { agoMs: 10_000, ageMsMax: 7_000 },
  ])('before its data is $ageMsMax ms old, if it has sent large requests $agoMs ms ago', ({ agoMs, ageMsMax }) => {
    const ensemble = new TimedEnsemble();
    ensemble.replica(1).request(new Uint8Array(10_000_000));
    ensemble.write(agoMs);
    ensemble.server(1).txnMs = 2_000;
    expect(stalestMs(ensemble, 1, 30_000)).toBeLessThan(ageMsMax);
  });

  test('as soon as ever, if more bytes arrive than it sends', () => {
    const ensemble = new TimedEnsemble();
    ensemble.server(1).txnMs = 200;
    for (let second = 0; second < 10; second++) {
      ensemble.replica(1).request(new Uint8Array(500_000));
      ensemble.write(1_000, { payload: new Uint8Array(200_000) });
    }
    expect(ensemble.replica(1).status.sick).toBe(true);
  });

  test('also after it has rejoined', () => {
    const ensemble = new TimedEnsemble();
    ensemble.server(1).txnMs = 1_000;
    ensemble.write(10_000);
    // Txns pile up before UPTODATE while the learner stores the snapshot.
    ensemble.stall(1, 500);
    ensemble.replica(1).renew();
    ensemble.write(1_500);
    ensemble.stall(1, 0);
    expect(stalestMs(ensemble, 1, 60_000)).toBeLessThan(10_000);
  });

  test('unless the quorum needs it', () => {
    const ensemble = new TimedEnsemble();
    ensemble.replica(2).stop();
    ensemble.server(1).txnMs = 100;
    ensemble.write(120_000);
    expect(ensemble.serving).toEqual([1, 3]);
  });

  test('but not if its SYNC waits for the disks of the quorum', () => {
    const ensemble = new TimedEnsemble();
    ensemble.drops = ({ state }) => state === 'OBSERVING';
    for (const sid of [1, 2]) ensemble.stall(sid, 30_000);
    ensemble.write(25_000);
    expect(ensemble.serving).toEqual([1, 2, 3]);
  });

  test('and a burst that fills the links of all voters makes nobody sick', () => {
    const ensemble = new TimedEnsemble(WITH_OBSERVER);
    for (const sid of [1, 2]) ensemble.server(sid).txnMs = 100;
    for (let ms = 0; ms < 20_000; ms += 100) {
      ensemble.write(100, { everyMs: ms < 4_000 ? 50 : 100 });
      expect(ensemble.serving).toEqual([1, 2, 3, 4]);
    }
  });

  test('and the application gets the replies to its own syncs only', () => {
    const ensemble = new TimedEnsemble();
    for (const sid of ensemble.sids) ensemble.stall(sid, 2_000);
    const tags = Array.from({ length: 40 }, (_, tag) => tag);
    for (const tag of tags) {
      ensemble.replica(1).sync(tag);
      ensemble.write(250 * (tag + 1));
    }
    expect(ensemble.server(1).synced).toEqual(tags);
  });

  test('and an idle learner makes no probes', () => {
    let probes = 0;
    const ensemble = new TimedEnsemble({
      onEffect: (effect) => void (effect.type === 'sendToLeader' && effect.message.type === 'SYNC' && probes++),
    });
    ensemble.deliveredWithin(60_000);
    expect(probes).toBe(2);
  });
});
