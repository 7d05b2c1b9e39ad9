/** The rules of docs/internals/zab.md that shorten the time without a leader. */
import { makeZxid } from '@quorate/protocol';
import type { ServerState } from '@quorate/zab';
import { expect, test } from 'vitest';
import { BLANK, TestEnsemble } from './ensemble.js';
import { serving } from './scenes.js';

/** Lets half ticks pass on some followers, without a heartbeat from their leader. */
function silence(ensemble: TestEnsemble, sids: readonly number[], halfTicks: number): void {
  for (let i = 0; i < halfTicks; i++) for (const sid of sids) ensemble.fire(sid, 'tick');
  ensemble.run();
}

test('Rule 43: the followers of a crashed leader elect the next one without a timer', () => {
  const ensemble = serving([1, 2, 3]);
  ensemble.crash(3);
  ensemble.run();
  expect(ensemble.leader()).toBe(2);
});

test('Rule 43: a follower that notices the crash late needs no timer either', () => {
  const ensemble = serving([1, 2, 3]);
  ensemble.crash(3);
  ensemble.drop((line) => line === '3 → 1 close');
  ensemble.run();
  ensemble.step(1, { type: 'leaderClosed', channel: 1 });
  ensemble.run();
  expect(ensemble.leader()).toBe(2);
});

test('Rule 43: a quorum still waits for any other voter, whose vote may be better', () => {
  const ensemble = serving([1, 2, 3, 4, 5]);
  ensemble.crash(5);
  ensemble.drop((line) => line === '5 → 4 close');
  ensemble.run();
  expect(ensemble.leader()).toBeUndefined();
  ensemble.step(4, { type: 'leaderClosed', channel: 1 });
  ensemble.run();
  expect(ensemble.leader()).toBe(4);
});

test('Rule 44: a quorum replaces a frozen leader after half of syncLimit', () => {
  const ensemble = serving([1, 2, 3]);
  ensemble.fire(3, 'tick');
  ensemble.run();
  ensemble.crash(3);
  ensemble.drop(() => true);
  silence(ensemble, [1, 2], 4);
  expect(ensemble.peer(1).status.leader).toBe(3);
  silence(ensemble, [1, 2], 1);
  expect(ensemble.leader()).toBe(2);
});

test('Rule 44: a minority waits for all of syncLimit, and a heartbeat ends its doubt', () => {
  const ensemble = serving([1, 2, 3, 4, 5]);
  for (const minority of [
    [1, 2],
    [3, 4],
  ]) {
    ensemble.fire(5, 'tick');
    ensemble.run();
    silence(ensemble, minority, 10);
  }
  expect(ensemble.lines.filter((line) => line.includes('LOOKING'))).toEqual([]);
});

test('Rule 5: a server withdraws its vote for a candidate that it knows only from others', () => {
  const ensemble = new TestEnsemble([1, 2, 3, 4, 5]);
  ensemble.start(1);
  const notification = { state: 'LOOKING', electionEpoch: 1, vote: { leader: 5, zxid: makeZxid(9, 9), peerEpoch: 9 } } as const;
  ensemble.step(1, { type: 'notification', from: 2, notification });
  const votes = [1, 2, 3, 4].map(() => {
    ensemble.fire(1, 'election');
    return ensemble.peer(1).role.vote.leader;
  });
  expect(votes).toEqual([5, 5, 5, 1]);
});

test('Rule 5: the followers of a leader that has given up try another server first', () => {
  const ensemble = serving([1, 2, 3]);
  ensemble.step(3, { type: 'timer', name: 'init' });
  expect(ensemble.elect()).toBe(2);
});

test('Rule 5: a server ignores a candidate that it knows only from a suspect', () => {
  const ensemble = new TestEnsemble([1, 2, 3, 4, 5]);
  ensemble.start(1);
  ensemble.peer(1).suspect(2);
  const notification = { state: 'LOOKING', electionEpoch: 1, vote: { leader: 5, zxid: makeZxid(9, 9), peerEpoch: 9 } } as const;
  ensemble.step(1, { type: 'notification', from: 2, notification });
  expect(ensemble.peer(1).role.vote.leader).toBe(1);
});

test('Rule 3: a leader that looks again is not joined, even if its new vote does not count', () => {
  const ensemble = new TestEnsemble([1, 2, 3]);
  ensemble.start(1, BLANK);
  const hear = (from: number, state: ServerState, leader: number): void => {
    const vote = { leader, zxid: makeZxid(9, 9), peerEpoch: 9 };
    ensemble.step(1, { type: 'notification', from, notification: { state, electionEpoch: 7, vote } });
  };
  hear(3, 'LEADING', 3);
  hear(3, 'LOOKING', 1);
  hear(2, 'FOLLOWING', 3);
  expect(ensemble.peer(1).status.state).toBe('LOOKING');
});

test("Rule 1: a suspect's vote is withdrawn even if its next vote is ignored", () => {
  const ensemble = new TestEnsemble([1, 2, 3]);
  ensemble.start(2);
  ensemble.peer(2).suspect(1);
  const waits = [2, 3].map((leader) => {
    const vote = { ...ensemble.peer(2).role.vote, leader };
    ensemble.step(2, { type: 'notification', from: 1, notification: { state: 'LOOKING', electionEpoch: 1, vote } });
    return ensemble.hasTimer(2, 'finalize');
  });
  expect(waits).toEqual([true, false]);
});

test('Rule 5: a suspicion ends when the suspect answers as a follower', () => {
  const ensemble = new TestEnsemble([1, 2, 3, 4, 5]);
  ensemble.start(1);
  ensemble.peer(1).suspect(2);
  const vote = { leader: 3, zxid: makeZxid(9, 9), peerEpoch: 9 };
  ensemble.step(1, { type: 'notification', from: 2, notification: { state: 'FOLLOWING', electionEpoch: 1, vote } });
  expect(ensemble.peer(1).state.suspects.size).toBe(0);
});

test('Rule 44: a follower does not vouch for its leader in the step in which it leaves it', () => {
  const ensemble = serving([1, 2, 3]);
  ensemble.fire(3, 'tick');
  ensemble.run();
  silence(ensemble, [1], 5);
  const follower = ensemble.peer(1);
  const vote = { leader: 2, zxid: makeZxid(0, 0), peerEpoch: 1 };
  follower.step({ type: 'notification', from: 2, notification: { state: 'LOOKING', electionEpoch: 2, vote } });
  const states = follower.effects.flatMap((effect) => (effect.type === 'notify' ? [effect.notification.state] : []));
  expect(new Set(states)).toEqual(new Set(['LOOKING']));
});
