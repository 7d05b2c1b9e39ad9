/** The history that a server passes to Apache's servers, and the one that it keeps from them. */
import { makeZxid, type Zxid } from '@quorate/protocol';
import type { Message, Notification } from '@quorate/zab';
import { describe, expect, test } from 'vitest';
import { TestEnsemble } from './ensemble.js';
import { image, joinAs, run, serving, snapshotAt } from './scenes.js';

function notify(ensemble: TestEnsemble, to: number, from: number, told: Pick<Notification, 'state' | 'vote'>): void {
  const { electionEpoch } = ensemble.peer(to).state;
  ensemble.step(to, { type: 'notification', from, notification: { ...told, electionEpoch, isApache: true } });
}

describe('an Apache follower', () => {
  const LOOKING = { state: 'LOOKING', vote: { leader: 2, zxid: makeZxid(0, 0), peerEpoch: 0 } } as const;

  /** Connects server 2, and returns the first effect of its ACKEPOCH. */
  function join(ensemble: TestEnsemble, leader: number, lastZxid: Zxid, hello: { isApache?: true } = { isApache: true }) {
    joinAs(ensemble, leader, { from: 2, channel: 50 })({ type: 'FOLLOWERINFO', acceptedEpoch: 1, ensembleId: '', ...hello });
    ensemble.run();
    const peer = ensemble.peer(leader);
    peer.step({ type: 'learnerMessage', channel: 50, message: { type: 'ACKEPOCH', currentEpoch: 1, lastZxid } });
    return peer.effects.find(({ type }) => type !== 'setTimer');
  }

  const SNAP = { type: 'readSnapshot' };
  const TRUNC = { message: { type: 'TRUNC', zxid: makeZxid(2, 2) } };

  test.each([
    ['lacks one txn', makeZxid(2, 1), SNAP],
    ['must drop a txn and lacks others', makeZxid(1, 2), SNAP],
    ['has the same history', makeZxid(2, 2), { message: { type: 'DIFF' } }],
    ['has one txn more', makeZxid(2, 3), TRUNC],
    ['has a txn of a later epoch', makeZxid(3, 1), TRUNC],
    ['has led an epoch without a txn', makeZxid(3, 0), SNAP],
  ])('gets txns only by a snapshot: it %s', (_, lastZxid, effect) => {
    const ensemble = new TestEnsemble([1, 2, 3]);
    ensemble.start(1, image(4, run(1, 1, 'a'), run(2, 1, 'b', 'c')));
    for (const from of [2, 3]) notify(ensemble, 1, from, LOOKING);
    for (let times = 0; times < 5; times++) ensemble.fire(1, 'election');
    const { vote } = ensemble.peer(1).role;
    for (const from of [2, 3]) notify(ensemble, 1, from, { state: 'LOOKING', vote });
    expect(join(ensemble, 1, lastZxid)).toMatchObject(effect);
  });

  test('costs a serving leader no snapshot', () => {
    const ensemble = serving([1, 2, 3]);
    ensemble.crash(2);
    ensemble.propose(3, 'a');
    ensemble.run();
    notify(ensemble, 3, 2, LOOKING);
    expect(join(ensemble, 3, makeZxid(0, 0))).toMatchObject({ type: 'closeToLearner', reason: expect.stringContaining('cannot follow') });
  });

  test('is not confused with a server of Quorate whose vote is alike', () => {
    const ensemble = serving([1, 2, 3]);
    ensemble.crash(2);
    ensemble.run();
    notify(ensemble, 3, 2, LOOKING);
    expect(join(ensemble, 3, makeZxid(0, 0), {})).toMatchObject({ message: { type: 'DIFF' } });
  });
});

describe('a leader whose snapshot is from Apache, and ends at counter 0', () => {
  const snapshot = { ...snapshotAt(1), zxid: makeZxid(2, 0) };

  test.each([
    ['the same last txn', ['b']],
    ['one txn less', ['b', 'c']],
  ])('forms a quorum with a server that got that epoch as txns, and has %s', (_, txns) => {
    const ensemble = new TestEnsemble([1, 2, 3]);
    ensemble.start(2, image(2, run(1, 1, 'a'), run(2, 1, 'b')));
    ensemble.start(3, { ...image(2, run(2, 1, ...txns)), snapshot });
    expect(ensemble.elect()).toBe(3);
    ensemble.run();
    expect(ensemble.peer(2).status.serving).toBe(true);
    expect(ensemble.delivered(2)).toEqual(ensemble.delivered(3));
    expect(ensemble.delivered(2)).toHaveLength(1 + txns.length);
  });

  test('gives that snapshot to a server that lacks the epoch', () => {
    const ensemble = new TestEnsemble([1, 2, 3]);
    ensemble.start(2, image(1, run(1, 1, 'a', 'never committed')));
    // The application of these tests names a snapshot after the last zxid in it.
    const pieces = [new Uint8Array(Float64Array.of(makeZxid(1, 1), snapshot.zxid).buffer)];
    ensemble.start(3, { ...image(2, run(2, 1, 'b')), snapshot: { ...snapshot, pieces } });
    ensemble.elect();
    ensemble.run();
    expect(ensemble.delivered(2)).toEqual([makeZxid(1, 1), snapshot.zxid, makeZxid(2, 1)]);
  });

  test('follows a server that got that epoch as txns', () => {
    const ensemble = new TestEnsemble([1, 2, 3]);
    ensemble.start(2, { ...image(2, run(2, 1, 'b')), snapshot });
    ensemble.start(3, image(2, run(1, 1, 'a'), run(2, 1, 'b')));
    expect(ensemble.elect()).toBe(3);
    ensemble.run();
    expect(ensemble.delivered(2)).toEqual([makeZxid(1, 1), makeZxid(2, 1)]);
  });
});

describe('Rule 9: beside one Apache voter, the server with the greatest sid', () => {
  const vote = { leader: 2, zxid: makeZxid(1, 1), peerEpoch: 1 };

  /** Lets server 3 win an election that server 1 misses, and begins the next one. */
  function afterOffer(between: (ensemble: TestEnsemble) => void = () => {}): number {
    const ensemble = new TestEnsemble([1, 2, 3]);
    ensemble.start(3, image(1, run(1, 1, 'a')));
    notify(ensemble, 3, 2, { state: 'LOOKING', vote });
    for (let times = 0; times < 4; times++) ensemble.fire(3, 'election');
    notify(ensemble, 3, 2, { state: 'LOOKING', vote: { ...vote, leader: 3 } });
    ensemble.fire(3, 'finalize');
    between(ensemble);
    ensemble.fire(3, 'init');
    notify(ensemble, 3, 2, { state: 'LOOKING', vote });
    return ensemble.peer(3).role.vote.leader;
  }

  test('votes for that one if the third voter is down', () => {
    expect(afterOffer()).toBe(2);
  });

  test("stands again once the third voter turns out to be Quorate's", () => {
    const notification = { state: 'LOOKING', electionEpoch: 1, vote } as const;
    expect(afterOffer((ensemble) => ensemble.step(3, { type: 'notification', from: 1, notification }))).toBe(3);
  });
});

describe('under Apache leaders', () => {
  const [FIRST, LAST, LATER] = [makeZxid(1, 1), makeZxid(1, 2), makeZxid(2, 9)];
  const snapshot = (zxid: Zxid): Message[] => [
    { type: 'SNAP', zxid },
    { type: 'PIECE', bytes: new Uint8Array(), last: true },
  ];

  /** Offers server 1 a history, and leaves it. Returns true if it has served. */
  function offer(
    ensemble: TestEnsemble,
    epoch: number,
    history: readonly Message[],
    { wonWith = LAST, isEstablished = true } = {},
  ): boolean {
    const vote = { leader: 2, zxid: wonWith, peerEpoch: epoch };
    notify(ensemble, 1, 2, { state: 'LEADING', vote });
    notify(ensemble, 1, 3, { state: 'FOLLOWING', vote });
    expect(ensemble.peer(1).status.leader).toBe(2);
    const channel = ensemble.peer(1).state.channelsOpened;
    const messages: Message[] = [{ type: 'LEADERINFO', epoch, ensembleId: '', isApache: true }, ...history, { type: 'NEWLEADER', epoch }];
    if (isEstablished) messages.push({ type: 'UPTODATE' });
    for (const message of messages) {
      ensemble.drop(() => true);
      ensemble.step(1, { type: 'leaderMessage', channel, message });
      ensemble.run();
    }
    const hasServed = ensemble.peer(1).status.serving;
    ensemble.step(1, { type: 'leaderClosed', channel });
    return hasServed;
  }

  /** Returns a server that has served two txns, and logged a third. */
  function afterServing(): TestEnsemble {
    const ensemble = new TestEnsemble([1, 2, 3]);
    ensemble.start(1);
    offer(ensemble, 1, [{ type: 'DIFF' }, { type: 'PROPOSAL', run: run(1, 1, 'a', 'b', 'c') }, { type: 'COMMIT', zxid: LAST }]);
    expect(ensemble.delivered(1)).toEqual([FIRST, LAST]);
    return ensemble;
  }

  describe.each<[string, Message[], Zxid]>([
    ['TRUNC', [{ type: 'TRUNC', zxid: FIRST }], LAST],
    ['a short snapshot', snapshot(FIRST), LAST],
    ["the leader's vote", snapshot(LATER), FIRST],
  ])('if %s shows that a served txn is lost', (_, history, wonWith) => {
    function afterRefusal(): TestEnsemble {
      const ensemble = afterServing();
      expect(offer(ensemble, 2, history, { wonWith })).toBe(false);
      return ensemble;
    }

    test('no later snapshot replaces it, until a restart', () => {
      const ensemble = afterRefusal();
      for (const epoch of [2, 3]) expect(offer(ensemble, epoch, snapshot(LATER), { wonWith: LATER })).toBe(false);
      expect(ensemble.image(1)).toMatchObject({ currentEpoch: 1, runs: [run(1, 1, 'a', 'b', 'c')] });
      expect(ensemble.lines.join()).toContain('SNAP would drop delivered txns up to 0x100000002');
      ensemble.restart(1);
      expect(offer(ensemble, 3, snapshot(LATER), { wonWith })).toBe(true);
    });

    test('a leader that has it ends the refusal', () => {
      const ensemble = afterRefusal();
      expect(offer(ensemble, 3, [{ type: 'DIFF' }])).toBe(true);
      expect(offer(ensemble, 4, snapshot(makeZxid(4, 1)))).toBe(true);
    });
  });

  test.each<[string, Message[]]>([
    ['drops only the uncommitted txn', [{ type: 'TRUNC', zxid: LAST }]],
    ['sends a served txn after its snapshot', [...snapshot(FIRST), { type: 'PROPOSAL', run: run(1, 2, 'b') }]],
    ['sends a snapshot that ends at counter 0', snapshot(makeZxid(2, 0))],
  ])('nothing is lost if a leader %s', (_, history) => {
    const ensemble = afterServing();
    expect(offer(ensemble, 2, history)).toBe(true);
    expect(offer(ensemble, 3, snapshot(LAST))).toBe(true);
  });

  test('the snapshot of a leader that never served may be given up', () => {
    const ensemble = afterServing();
    offer(ensemble, 2, snapshot(makeZxid(1, 7)), { isEstablished: false });
    expect(ensemble.peer(1).state.lastDelivered).toBe(makeZxid(1, 7));
    expect(offer(ensemble, 3, snapshot(LAST))).toBe(true);
  });

  test('a late vote of the same epoch shows no loss', () => {
    expect(offer(afterServing(), 1, snapshot(LAST), { wonWith: makeZxid(0, 0) })).toBe(true);
  });
});
