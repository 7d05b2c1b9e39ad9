/** The answers of a server that has dropped all delivered txns from its memory. */
import { makeZxid } from '@quorate/protocol';
import { expect, test } from 'vitest';
import { TestEnsemble } from './ensemble.js';
import { image, joinAs, run } from './scenes.js';

function served(): TestEnsemble {
  const ensemble = new TestEnsemble([1, 2, 3], {}, { recentLogBytes: 0 });
  for (const sid of [2, 3]) ensemble.start(sid, image(1, run(1, 1, 'a', 'b', 'c')));
  ensemble.elect();
  ensemble.run();
  return ensemble;
}

test.each([2, 3])('server %d mends a peer from its store', (sid) => {
  const ensemble = served();
  ensemble.step(sid, { type: 'logGrown' });
  expect(ensemble.peer(sid).state.log.length).toBe(0);
  joinAs(ensemble, sid, { from: 1, channel: 50 })({ type: 'MEND', ensembleId: 'test', after: makeZxid(1, 1), before: makeZxid(1, 3) });
  expect(ensemble.lines.at(-1)).toContain('reads its log above 1.1: 1.2[b,c]');
  const peer = ensemble.peer(sid);
  peer.step({ type: 'logRead', channel: 50, runs: [run(1, 2, 'b', 'c')] });
  expect(peer.effects).toMatchObject([{ message: { type: 'FOUND', runs: [run(1, 2, 'b')], more: false } }]);
});

test('the txns above a snapshot that is being installed stay, because they are delivered again', () => {
  const peer = served().peer(2);
  peer.replaceHistory({ zxid: makeZxid(1, 1), pieces: [] }, [run(1, 2, 'b', 'c')]);
  peer.step({ type: 'logGrown' });
  expect(peer.state.log.base).toBe(makeZxid(1, 1));
});
