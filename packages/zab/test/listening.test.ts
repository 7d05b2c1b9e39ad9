/** An empty server that lists only itself, and has no order to found an ensemble. */
import type { Sid } from '@quorate/zab';
import { expect, test } from 'vitest';
import type { SplitSign } from '../src/driver/split-watch.js';
import { TextsEnsemble } from './support/texts.js';

const ALL = [1, 2, 3];
/** A tick and three seconds. */
const LISTENING_MS = 3_100;

function listeners(listens: 'first' | 'only' = 'first') {
  const signs: string[] = [];
  let starts = 0;
  const ensemble = new TextsEnsemble({
    voters: [],
    change: ({ sid }) => ({
      founding: { id: `start ${++starts}`, listens },
      onSplitSign: ({ kind }: SplitSign) => signs.push(`${sid}: ${kind}`),
    }),
  });
  function startEmpty(sid: Sid): void {
    ensemble.stores.delete(sid);
    ensemble.start(sid, [sid]);
  }
  return { ensemble, signs, startEmpty };
}

function trio(listens?: 'first' | 'only') {
  const world = listeners(listens);
  for (const sid of ALL) world.ensemble.start(sid, ALL);
  world.ensemble.settle();
  world.ensemble.commit({ voters: ALL });
  world.ensemble.commit({ text: 'kept' });
  return world;
}

test('a server that nobody calls founds an ensemble after the wait, and restarts without one', () => {
  const { ensemble, signs, startEmpty } = listeners();
  startEmpty(1);
  ensemble.clock.advance(LISTENING_MS - 1);
  expect([ensemble.at(1).replica.status.serving, ensemble.at(1).replica.noLeaderReasons]).toEqual([false, undefined]);
  ensemble.clock.advance(500);
  expect(ensemble.at(1).replica.status.serving).toBe(true);
  ensemble.start(1, [1]);
  ensemble.clock.advance(500);
  expect([ensemble.at(1).replica.status.serving, signs]).toEqual([true, []]);
});

test.each([1, 3])('a wiped member joins the leader that calls it: server %i', (sid) => {
  const { ensemble, signs, startEmpty } = trio();
  startEmpty(sid);
  ensemble.settle();
  expect([ensemble.at(sid).state.texts, signs]).toEqual([['kept'], [`${sid}: CALLED`]]);
  expect(ensemble.at(sid).replica.status).toMatchObject({ state: 'FOLLOWING', votes: true });
});

test('a server that only listens founds nothing, and joins a leader that calls much later', () => {
  const { ensemble, startEmpty } = trio('only');
  for (const sid of [1, 2]) ensemble.at(sid).replica.stop();
  startEmpty(3);
  ensemble.clock.advance(600_000);
  expect(ensemble.at(3).replica.status.serving).toBe(false);
  for (const sid of [1, 2]) ensemble.start(sid, ALL);
  ensemble.settle();
  expect(ensemble.at(3).state.texts).toEqual(['kept']);
});

test('a member without a leader prolongs the wait only while it runs', () => {
  const { ensemble, startEmpty } = trio();
  ensemble.at(1).replica.stop();
  startEmpty(3);
  ensemble.clock.advance(60_000);
  expect(ensemble.at(3).replica.status.serving).toBe(false);
  ensemble.at(2).replica.stop();
  ensemble.settle();
  expect([ensemble.at(3).replica.status.serving, ensemble.at(3).state.texts]).toEqual([true, []]);
});

test('so does a member that has restarted, and does not know that its only configuration is committed', () => {
  const { ensemble, startEmpty } = trio();
  for (const sid of ALL) ensemble.at(sid).replica.stop();
  ensemble.start(2, ALL);
  startEmpty(3);
  ensemble.clock.advance(60_000);
  expect(ensemble.at(3).replica.status.serving).toBe(false);
});

test('a wiped member that has founded an ensemble reports a later call', () => {
  const { ensemble, signs, startEmpty } = trio();
  for (const sid of [1, 2]) ensemble.at(sid).replica.stop();
  startEmpty(3);
  ensemble.settle();
  for (const sid of [1, 2]) ensemble.start(sid, ALL);
  ensemble.settle();
  expect(signs).toContain('3: LISTED');
});
