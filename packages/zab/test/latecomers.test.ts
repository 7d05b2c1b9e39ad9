/** A server that comes late hears at once what the others would tell it a tick later. */
import { expect, test } from 'vitest';
import { TestEnsemble } from './ensemble.js';

test('a server that enters a round late is told the best vote', () => {
  const ensemble = new TestEnsemble([1, 2, 3]);
  ensemble.start(2);
  ensemble.fire(2, 'election');
  ensemble.drop(() => true);
  ensemble.start(1);
  ensemble.run();
  expect(ensemble.peer(1).role.vote.leader).toBe(2);
});

test('a learner that joins a serving leader gets a heartbeat before the next tick', () => {
  const ensemble = new TestEnsemble([1, 2, 3]);
  for (const sid of [2, 3]) ensemble.start(sid);
  ensemble.fire(ensemble.elect(), 'tick');
  ensemble.start(1);
  ensemble.run();
  expect(ensemble.sentToLeader(1).map(({ type }) => type)).toContain('PING');
});

test.each(['LOOKING', 'LEADING'])('a voter that connects again and again to a %s server counts once', (state) => {
  const ensemble = new TestEnsemble([1, 2, 3, 4, 5]);
  for (const sid of state === 'LEADING' ? [3, 4, 5] : [5]) ensemble.start(sid);
  if (state === 'LEADING') ensemble.elect();
  const { ensembleId } = ensemble.peer(5).state;
  for (const channel of [70, 71, 72]) {
    ensemble.step(5, { type: 'learnerOpened', from: 1, channel });
    // The ensemble asserts after each step that the voter has only one channel.
    ensemble.step(5, { type: 'learnerMessage', channel, message: { type: 'FOLLOWERINFO', acceptedEpoch: 0, ensembleId } });
  }
  expect(ensemble.peer(5).status.state).toBe(state);
});
