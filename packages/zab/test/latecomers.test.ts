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
