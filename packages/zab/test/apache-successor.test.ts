/** A reconfiguration removes an Apache leader, which names its successor. */
import type { Zxid } from '@quorate/protocol';
import type { Message, Notification } from '@quorate/zab';
import { expect, test } from 'vitest';
import { TestEnsemble } from './ensemble.js';
import { followBy, joinAs } from './scenes.js';

/** Starts server 1, and lets Apache servers 2 and 3 report a named successor. */
function afterReports(state: Notification['state'], leader: number): TestEnsemble {
  const ensemble = new TestEnsemble([1, 2, 3]);
  ensemble.start(1);
  const notification = { state, electionEpoch: -1, vote: { leader, zxid: -1 as Zxid, peerEpoch: -1 }, isApache: true } as const;
  for (const from of [2, 3]) ensemble.step(1, { type: 'notification', from, notification });
  return ensemble;
}

test.each([
  ['an Apache leader', 'LOOKING', { isApache: true }],
  ['a Quorate leader whose ensemble has no name', 'LEADING', {}],
] as const)('the successor of %s is %s', (_leader, state, kind) => {
  const ensemble = new TestEnsemble([1, 2]);
  ensemble.start(1);
  const send = followBy(ensemble, 1, 2);
  const handshake: Message[] = [
    { type: 'LEADERINFO', epoch: 9, ensembleId: '', ...kind },
    { type: 'DIFF' },
    { type: 'NEWLEADER', epoch: 9 },
  ];
  for (const message of handshake) {
    send(message);
    ensemble.run();
  }
  send({ type: 'UPTODATE' });
  expect(ensemble.peer(1).status.serving).toBe(true);
  send({ type: 'HANDOVER', leader: 1 });
  expect(ensemble.peer(1).status.state).toBe(state);
});

test('a voter follows the Apache successor, and not the old leader that still reports LEADING', () => {
  expect(afterReports('LEADING', 3).peer(1).status).toMatchObject({ state: 'FOLLOWING', leader: 3 });
});

test('a successor that cannot lead Apache servers does not keep them waiting', () => {
  const ensemble = afterReports('FOLLOWING', 1);
  joinAs(ensemble, 1, { from: 2, channel: 50 });
  const peer = ensemble.peer(1);
  peer.step({ type: 'learnerMessage', channel: 50, message: { type: 'FOLLOWERINFO', acceptedEpoch: 1, ensembleId: '' } });
  expect(peer.effects).toEqual([{ type: 'closeToLearner', channel: 50 }]);
});
