/** The rules for disks that hang or crawl, with the default times. */
import { randomBelow, SeededRandom } from '@quorate/ports';
import { describe, expect, test } from 'vitest';
import { BACKLOG_BYTES_MAX, BACKLOG_TXNS_MAX } from '../src/learner/backlog.js';
import { HANGS, TimedEnsemble } from './support/timed-ensemble.js';

describe("Rule 45: a learner's sync needs only the commit", () => {
  test("and the leader's own sync waits for the leader's disk", () => {
    const ensemble = new TimedEnsemble();
    ensemble.stall(3);
    expect(ensemble.deliveredWithin(1)).toEqual([1, 2]);
    for (const sid of [3, 1]) ensemble.replica(sid).sync(7);
    ensemble.clock.advance(1);
    expect([ensemble.server(1).synced, ensemble.server(3).synced]).toEqual([[7], []]);
    ensemble.stall(3, 0);
    ensemble.clock.advance(1);
    expect(ensemble.server(3).synced).toEqual([7]);
  });
});

describe('Rule 46: a learner that trails the quorum is sick', () => {
  test.each([HANGS, 2_000])('within 2 s of one flush of %d ms, and until its disk is quick, even without writes', (flushMs) => {
    const ensemble = new TimedEnsemble();
    ensemble.stall(1, flushMs);
    ensemble.deliveredWithin(1_900);
    expect(ensemble.replica(1).status).toMatchObject({ state: 'FOLLOWING', serving: false, sick: true });
    expect(ensemble.replica(1).sync(1)).toBe(false);
    for (let second = 0; second < 60; second++) {
      ensemble.clock.advance(1_000);
      expect(ensemble.serving).toEqual([2, 3]);
    }
    ensemble.stall(1, 0);
    ensemble.clock.advance(2_000);
    expect(ensemble.replica(1).status).toEqual({ state: 'FOLLOWING', leader: 3, epoch: 1, serving: true, votes: true });
    ensemble.clock.advance(4_000);
    expect(ensemble.replica(2).members.toSorted()).toEqual([1, 2, 3]);
    expect(ensemble.server(1).troubles.at(0)).toEqual({ operation: 'write', waitedMs: 1_500, isHung: false });
    expect(ensemble.server(1).troubles.at(-1)).toBeUndefined();
    expect(ensemble.elected).toEqual([]);
  });

  test('if its flushes keep taking half a second', () => {
    const ensemble = new TimedEnsemble();
    ensemble.stall(1, 500);
    ensemble.write(7_000);
    expect(ensemble.serving).toEqual([2, 3]);
  });

  test.each([210, 230, 250])('at most twice in five minutes, if its flushes keep taking %d ms', (flushMs) => {
    let verdicts = 0;
    const ensemble = new TimedEnsemble({ onEffect: (effect) => void (effect.type === 'status' && effect.status.sick && verdicts++) });
    const random = new SeededRandom(1);
    ensemble.stall(1, flushMs);
    while (ensemble.clock.now() < 300_000) ensemble.deliveredWithin(randomBelow(random, 200));
    expect(verdicts).toBeOneOf([1, 2]);
  });

  test('for longer after each relapse, until it has been well for ten minutes', () => {
    const ensemble = new TimedEnsemble();
    const secondsToRecover = (): number => {
      ensemble.stall(1);
      ensemble.write(2_000);
      ensemble.stall(1, 0);
      let seconds = 0;
      for (; seconds < 60 && !ensemble.serving.includes(1); seconds++) ensemble.write(1_000);
      return seconds;
    };
    expect(Array.from({ length: 6 }, secondsToRecover)).toEqual([1, 2, 4, 7, 13, 13]);
    ensemble.write(610_000, { everyMs: 100 });
    expect(secondsToRecover()).toBe(1);
  });

  test('for 13 s at most after its relapses, also without writes', () => {
    const ensemble = new TimedEnsemble();
    for (let stalls = 0; stalls < 6; stalls++) {
      ensemble.stall(1);
      ensemble.write(2_000);
      expect(ensemble.serving).toEqual([2, 3]);
      ensemble.stall(1, 0);
      ensemble.clock.advance(13_000);
      expect(ensemble.serving).toEqual([1, 2, 3]);
    }
  });

  test('also as an observer', () => {
    const ensemble = new TimedEnsemble({ config: { version: 0, voters: [1, 2, 3], observers: [4] } });
    ensemble.stall(4);
    ensemble.write(2_000);
    expect(ensemble.serving).toEqual([1, 2, 3]);
  });

  test('also if it cannot promise the next epoch', () => {
    const ensemble = new TimedEnsemble();
    ensemble.stall(1);
    ensemble.replica(3).handOver(2);
    ensemble.clock.advance(2_000);
    expect(ensemble.replica(1).status.sick).toBe(true);
  });

  test('and its write is reported as hung after 10 s', () => {
    const ensemble = new TimedEnsemble();
    ensemble.stall(1);
    ensemble.write(10_100);
    expect(ensemble.server(1).troubles.at(-1)).toEqual({ operation: 'write', waitedMs: 10_000, isHung: true });
  });
});

describe('Rule 47: a sick learner takes in a bounded amount', () => {
  test.each([
    ['large txns', { everyMs: 10, payload: new Uint8Array(2 ** 16) }, BACKLOG_BYTES_MAX / 2 ** 16],
    ['empty txns', { everyMs: 0.0625, payload: new Uint8Array() }, BACKLOG_TXNS_MAX],
  ])('of %s, and catches up later', (_, load, txnsMax) => {
    const ensemble = new TimedEnsemble();
    const before = ensemble.replica(3).nextZxid;
    ensemble.stall(1);
    ensemble.write(4_000, load);
    expect(ensemble.replica(1).lastLoggedZxid - before).toBeLessThanOrEqual(txnsMax + 100 / load.everyMs);
    ensemble.stall(1, 0);
    ensemble.clock.advance(3_000);
    expect(ensemble.deliveredWithin(1)).toEqual([1, 2, 3]);
    expect(ensemble.elected).toEqual([]);
  });
});

describe('Rule 48: a sick leader hands over without its disk', () => {
  test.each([
    [HANGS, 2_000],
    [2_000, 2_000],
    [200, 7_000],
  ])('if a flush takes %d ms, within %d ms', (flushMs, withinMs) => {
    const ensemble = new TimedEnsemble();
    ensemble.drops = ({ state }) => state === 'LOOKING';
    ensemble.stall(3, flushMs);
    ensemble.write(withinMs);
    expect(ensemble.elected).toHaveLength(1);
    expect(ensemble.deliveredWithin(1)).toEqual([1, 2]);
  });

  test('if it has paused for the next epoch', () => {
    const ensemble = new TimedEnsemble({ limits: { epochTxnsMax: 3 } });
    ensemble.stall(3);
    ensemble.write(2_000);
    expect(ensemble.deliveredWithin(1)).toEqual([1, 2]);
  });

  test.each([1, 2, 3, 4])('and not to server %d if that is slow too', (slow) => {
    const ensemble = new TimedEnsemble({ config: { version: 0, voters: [1, 2, 3, 4, 5] } });
    ensemble.stall(slow, 1_550);
    ensemble.stall(5);
    ensemble.deliveredWithin(2_000);
    expect(ensemble.elected).toHaveLength(1);
    expect(ensemble.elected).not.toContain(slow);
  });
});

describe('Rule 49: a server with a slow disk leaves an election to the sound ones', () => {
  test.each([HANGS, 2_000])('although it has the best vote, if a flush takes %d ms', (flushMs) => {
    const ensemble = new TimedEnsemble();
    ensemble.stall(2, flushMs);
    ensemble.write(2_000);
    ensemble.replica(3).stop();
    ensemble.clock.advance(2_000);
    ensemble.start(3);
    ensemble.clock.advance(500);
    expect(ensemble.elected).toEqual([3]);
    expect(ensemble.deliveredWithin(1)).toEqual([1, 3]);
  });

  test('and the others name it while they find no leader', () => {
    const ensemble = new TimedEnsemble();
    ensemble.stall(2);
    ensemble.write(2_000);
    ensemble.replica(3).stop();
    ensemble.clock.advance(20_000);
    expect(ensemble.replica(1).noLeaderReasons).toEqual({ unreached: [3], voteless: [], foreign: [], slow: [2] });
    ensemble.stall(2, 0);
    ensemble.clock.advance(500);
    expect(ensemble.deliveredWithin(1)).toEqual([1, 2]);
  });
});

describe('Rule 50: a leader gives up an epoch that waits for a disk, if a sound quorum can do better', () => {
  test.each([0, 2_000, 8_000, 60_000])('its disk hangs unnoticed, and the third voter returns after %d ms', (downMs) => {
    const ensemble = new TimedEnsemble();
    ensemble.stall(2);
    ensemble.replica(3).stop();
    ensemble.clock.advance(downMs);
    expect(ensemble.elected).toEqual([2]);
    ensemble.start(3);
    ensemble.clock.advance(2_500);
    expect(ensemble.deliveredWithin(1)).toEqual([1, 3]);
  });

  test('a sound voter has promised the epoch before, and the other voter hangs', () => {
    const ensemble = new TimedEnsemble();
    const store = ensemble.store(1);
    const save = store.saveAcceptedEpoch.bind(store);
    store.saveAcceptedEpoch = (epoch) => save(epoch, () => {});
    ensemble.stall(3);
    ensemble.replica(3).handOver(2);
    ensemble.clock.advance(100);
    store.saveAcceptedEpoch = save;
    ensemble.replica(1).stop();
    ensemble.start(1);
    ensemble.clock.advance(2_500);
    expect(ensemble.deliveredWithin(1)).toEqual([1, 2]);
  });

  test('its write is hung, and a voter is absent', () => {
    const ensemble = new TimedEnsemble();
    ensemble.replica(1).stop();
    ensemble.stall(3);
    ensemble.write(9_000);
    expect(ensemble.leader?.sid).toBe(3);
    ensemble.write(2_000);
    expect(ensemble.leader).toBeUndefined();
  });
});

describe('Rule 51: a leader judges a learner by its ACKs', () => {
  test('although the learner answers heartbeats, and reports nothing', () => {
    const ensemble = new TimedEnsemble();
    const leader = ensemble.replica(3);
    ensemble.drops = ({ state }) => state === 'OBSERVING';
    ensemble.stall(1);
    ensemble.deliveredWithin(3_000);
    for (const sids of [leader.members, leader.readyServers, ensemble.replica(2).members]) expect(sids).toEqual([3, 2]);
    expect(leader.synchronizedLearners).toEqual({ followers: 1, observers: 0 });
    expect(leader.slowDisks).toEqual([1]);
    expect(leader.handOver(1)).toBe(false);
    ensemble.clock.advance(8_000);
    const last = ensemble.replica(1).lastLoggedZxid;
    ensemble.write(1_000);
    expect(ensemble.replica(1).lastLoggedZxid).toBe(last);
  });

  test('and does not blame the disk of one that is cut off', () => {
    const ensemble = new TimedEnsemble();
    ensemble.network.partition([[1], [2, 3]]);
    ensemble.write(3_000);
    expect([ensemble.replica(3).members, ensemble.replica(3).slowDisks]).toEqual([[3, 2], []]);
  });

  test('and every member hears of a slow disk', () => {
    const ensemble = new TimedEnsemble();
    ensemble.stall(1);
    ensemble.write(60_000);
    expect(ensemble.sids.map((sid) => ensemble.replica(sid).slowDisks)).toEqual([[1], [1], [1]]);
  });

  test('and hands over to another one if the requested successor hangs', () => {
    const ensemble = new TimedEnsemble();
    ensemble.stall(1);
    ensemble.write(100);
    ensemble.replica(3).handOver(1);
    ensemble.clock.advance(2_000);
    expect([ensemble.elected, ensemble.leader?.sid]).toEqual([[2], 2]);
  });
});

describe.each([50, 500, 2_000])('Rule 52: nobody gives up on a disk that is needed, with a tick of %d ms', (tickTimeMs) => {
  test.each([1, 3])('a single flush of a second at server %d costs nothing', (sid) => {
    const ensemble = new TimedEnsemble({ tickTimeMs });
    for (let time = 0; time < 10; time++) {
      ensemble.stall(sid);
      ensemble.write(1_000);
      ensemble.stall(sid, 0);
      ensemble.write(3_000);
    }
    expect([ensemble.elected, ensemble.server(sid).troubles]).toEqual([[], []]);
  });

  test.each([300, 2_000, 15_000])('all flushes take about %d ms', (flushMs) => {
    const ensemble = new TimedEnsemble({ tickTimeMs, config: { version: 0, voters: [1, 2, 3], observers: [4] } });
    for (const sid of ensemble.sids) ensemble.stall(sid, flushMs * (1 + sid / 4));
    for (let look = 0; look < 40; look++) {
      ensemble.write(flushMs / 2);
      expect(ensemble.serving).toEqual([1, 2, 3, 4]);
    }
    expect([ensemble.elected, ensemble.replica(3).members.toSorted()]).toEqual([[], [1, 2, 3]]);
  });

  test('all disks hang for a minute', () => {
    const ensemble = new TimedEnsemble({ tickTimeMs });
    for (const sid of ensemble.sids) ensemble.stall(sid);
    ensemble.write(60_000);
    for (const sid of ensemble.sids) ensemble.stall(sid, 0);
    expect([ensemble.deliveredWithin(1), ensemble.elected]).toEqual([[1, 2, 3], []]);
  });

  test.each([2, 3])('server %d is slow and server 1 is down, through changes of the epoch', (sid) => {
    const ensemble = new TimedEnsemble({ tickTimeMs, limits: { epochTxnsMax: 100 } });
    ensemble.replica(1).stop();
    ensemble.stall(sid, 3_000);
    ensemble.write(90_000);
    expect(ensemble.replica(2).status.epoch).toBeGreaterThan(4);
    expect(ensemble.elected).toEqual([]);
  });

  test('a sick follower becomes needed', () => {
    const ensemble = new TimedEnsemble({ tickTimeMs });
    ensemble.stall(1, 2_000);
    ensemble.write(30_000);
    ensemble.replica(2).stop();
    ensemble.write(30_000);
    expect([ensemble.deliveredWithin(4_001), ensemble.serving, ensemble.elected]).toEqual([[1, 3], [1, 3], []]);
  });

  test.each([1, 2])('the leader dies, and slow server %d is needed', (sid) => {
    const ensemble = new TimedEnsemble({ tickTimeMs });
    ensemble.stall(sid, 2_000);
    ensemble.write(5_000);
    ensemble.replica(3).stop();
    ensemble.write(15_000);
    expect([ensemble.deliveredWithin(6_001), ensemble.elected]).toEqual([[1, 2], [2]]);
  });

  test.each([[[1]], [[1, 2, 3]], [[1, 2, 3, 4, 5]]])('the voters %j start on slow disks', (voters) => {
    const ensemble = new TimedEnsemble({ tickTimeMs, config: { version: 0, voters } }, 4_000);
    ensemble.write(30_000);
    expect(ensemble.deliveredWithin(8_001)).toEqual(voters);
    expect(ensemble.elected.length).toBeLessThanOrEqual(Math.ceil(voters.length / 2));
  });
});

describe("Rule 53: a learner does not wait for the leader's stored log", () => {
  test.each([3_600_000, 400])('if a read takes %d ms', (readMs) => {
    const ensemble = new TimedEnsemble({ snapshotEvery: 100, limits: { committedLogTxns: 0 } });
    const store = ensemble.store(3);
    const read = store.readLog.bind(store);
    store.readLog = (...call) => void ensemble.clock.setTimer(readMs, () => read(...call));
    ensemble.replica(1).stop();
    ensemble.write(110, { everyMs: 1, payload: new Uint8Array(2 ** 16) });
    ensemble.start(1);
    ensemble.clock.advance(3_000);
    expect([ensemble.deliveredWithin(1), ensemble.server(1).restores]).toEqual([[1, 2, 3], 1]);
    expect(ensemble.server(3).troubles).toMatchObject([{ operation: 'read' }]);
  });
});

test('a snapshot that hangs is reported after 10 s, and the log in memory is trimmed without it', () => {
  let reads = 0;
  const ensemble = new TimedEnsemble({
    snapshotEvery: 1,
    limits: { committedLogTxns: 0 },
    onEffect: ({ type }) => void (type === 'readLog' && reads++),
  });
  let finish = (): void => {};
  ensemble.store(3).saveSnapshot = (_zxid, _pieces, done) => {
    finish = done;
  };
  ensemble.replica(1).stop();
  ensemble.write(10_100);
  expect(ensemble.server(3).troubles).toEqual([{ operation: 'snapshot', waitedMs: 10_000, isHung: true }]);
  ensemble.start(1);
  expect([ensemble.deliveredWithin(1), reads]).toEqual([[1, 2, 3], 1]);
  finish();
  ensemble.clock.advance(1);
  expect(ensemble.server(3).troubles).toHaveLength(2);
  expect(ensemble.replica(3).diskTrouble).toBeUndefined();
});

test('a snapshot that takes long is not reported while it makes progress', () => {
  const ensemble = new TimedEnsemble({
    snapshotEvery: 1,
    quickRestart: { localSnapshot: () => new Array(9).fill(Uint8Array.of(1)), restoreInSteps: () => [].values(), extraChanges: 0 },
  });
  let pieces: Iterator<Uint8Array> | undefined;
  ensemble.store(3).saveSnapshot = (_zxid, given) => {
    pieces = given[Symbol.iterator]();
  };
  do ensemble.write(5_000);
  while (pieces?.next().done === false);
  expect([ensemble.clock.now(), ensemble.server(3).troubles]).toEqual([55_000, []]);
});

test('an idle server does not check its disk', () => {
  let checks = 0;
  const ensemble = new TimedEnsemble({ onInput: (input) => void (input.type === 'timer' && input.name === 'disk' && checks++) });
  ensemble.deliveredWithin(1_000);
  checks = 0;
  ensemble.clock.advance(60_000);
  expect(checks).toBe(0);
});

test('a write that takes a few long turns of the event loop is not blamed on the disk', () => {
  const ensemble = new TimedEnsemble();
  ensemble.server(3).turnMs = 150;
  ensemble.stall(3, 4 * 150);
  ensemble.write(60_000);
  expect([ensemble.elected, ensemble.server(3).troubles]).toEqual([[], []]);
});
