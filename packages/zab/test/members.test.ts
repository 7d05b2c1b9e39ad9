/** Each server knows the synchronized voters, although heartbeats report only changes. */
import { expect, test } from 'vitest';
import type { TestEnsemble } from './ensemble.js';
import { serving } from './scenes.js';

function beat(ensemble: TestEnsemble): void {
  ensemble.fire(3, 'tick');
  ensemble.run();
}

function members(ensemble: TestEnsemble, ...sids: number[]): number[][] {
  return sids.map((sid) => [...ensemble.peer(sid).members].sort());
}

test('a follower learns with a heartbeat which voters take part, and remembers it', () => {
  const ensemble = serving([1, 2, 3]);
  const all = [1, 2, 3];
  beat(ensemble);
  expect(members(ensemble, 1, 2, 3)).toEqual([all, all, all]);
  beat(ensemble);
  expect(members(ensemble, 1, 2, 3)).toEqual([all, all, all]);

  ensemble.crash(1);
  ensemble.run();
  beat(ensemble);
  beat(ensemble);
  expect(members(ensemble, 2, 3)).toEqual([
    [2, 3],
    [2, 3],
  ]);

  ensemble.restart(1);
  ensemble.run();
  beat(ensemble);
  beat(ensemble);
  expect(members(ensemble, 1, 2, 3)).toEqual([all, all, all]);
});
