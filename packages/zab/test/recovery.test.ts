/** Combinations of faults after which a sound ensemble must serve again. */
import { makeZxid } from '@quorate/protocol';
import { describe, expect, test } from 'vitest';
import { TestEnsemble } from './ensemble.js';
import { image, run } from './scenes.js';

test('Rule 58: a leader that drains synchronizes the follower whose ACK it needs', () => {
  const ensemble = new TestEnsemble([1, 2, 3], {}, { epochTxnsMax: 1 });
  for (const sid of [1, 2, 3]) ensemble.start(sid);
  expect(ensemble.elect()).toBe(3);
  // The disk of server 1 hangs, so the next epoch begins without its promise.
  ensemble.hold(1);
  ensemble.propose(3, 'a');
  ensemble.run();
  // The last txn of that epoch can be committed only with server 1.
  ensemble.crash(2);
  ensemble.propose(3, 'b');
  ensemble.run();
  expect(ensemble.leader()).toBeUndefined();
  while (ensemble.heldOrders(1).length > 0) {
    ensemble.flush(1);
    ensemble.run();
  }
  expect(ensemble.leader()).toBe(3);
  expect(ensemble.delivered(1)).toEqual([makeZxid(1, 1), makeZxid(2, 1)]);
});

describe('Rule 8: a voter that cannot lead has the newest history', () => {
  /** Elects server 3. The promise of server 1 arrives first, because the disk of server 2 waits. */
  function elected(rest: ConstructorParameters<typeof TestEnsemble>[1]): TestEnsemble {
    const ensemble = new TestEnsemble([1, 2, 3], rest);
    ensemble.start(1, image(1, run(1, 1, 'a', 'b')));
    for (const sid of [2, 3]) ensemble.start(sid, image(1, run(1, 1, 'a')));
    ensemble.hold(2);
    ensemble.run();
    return ensemble;
  }

  test.each([
    ['is in neverLead', { neverLead: [1] }],
    ['has no weight', { groups: [{ weights: new Map([0, 1, 1].map((weight, i) => [i + 1, weight])) }] }],
  ])('if it %s, it keeps that history until the others have established the epoch', (_, rest) => {
    const ensemble = elected(rest);
    while (ensemble.heldOrders(2).length > 0) {
      expect([ensemble.leader(), ensemble.peer(1).state.log.lastZxid]).toEqual([undefined, makeZxid(1, 2)]);
      ensemble.flush(2);
      ensemble.run();
    }
    expect(ensemble.leader()).toBe(3);
    expect(ensemble.delivered(1)).toEqual([makeZxid(1, 1)]);
  });

  test('if the quorum needs it, nobody serves until it is taken off the list', () => {
    const ensemble = elected({ neverLead: [1] });
    ensemble.crash(2);
    ensemble.run();
    expect(ensemble.peer(3).status.state).toBe('LOOKING');
    ensemble.settle();
    expect([ensemble.leader(), ensemble.peer(1).state.log.lastZxid]).toEqual([undefined, makeZxid(1, 2)]);

    const withoutList = new TestEnsemble([1, 2, 3]);
    for (const sid of [1, 3]) withoutList.start(sid, ensemble.image(sid));
    expect(withoutList.elect()).toBe(1);
    expect(withoutList.delivered(3)).toContain(makeZxid(1, 2));
  });
});

describe('Rule 1: a quorum votes for a candidate that', () => {
  /** Both servers have heard server 3 in an earlier round, and pass its vote on in a later one. */
  function votingForAbsent(): TestEnsemble {
    const ensemble = new TestEnsemble([1, 2, 3]);
    const vote = { leader: 3, zxid: makeZxid(0, 0), peerEpoch: 1 };
    for (const sid of [1, 2]) {
      ensemble.start(sid, image(1));
      ensemble.step(sid, { type: 'notification', from: 3, notification: { state: 'LOOKING', electionEpoch: 0, vote } });
    }
    ensemble.step(2, { type: 'notification', from: 1, notification: { state: 'LOOKING', electionEpoch: 2, vote } });
    return ensemble;
  }

  test('has lost its store, and then elects another', () => {
    const ensemble = votingForAbsent();
    ensemble.start(3, { mark: undefined });
    expect(ensemble.elect()).toBe(2);
  });

  test('has fallen silent, and then elects another', () => {
    expect(votingForAbsent().elect()).toBe(2);
  });

  test('returns soon, and elects it', () => {
    const ensemble = votingForAbsent();
    for (let i = 0; i < 10; i++) {
      ensemble.run();
      ensemble.fire(1 + (i % 2), 'election');
    }
    ensemble.start(3, image(1));
    expect(ensemble.elect()).toBe(3);
  });
});
