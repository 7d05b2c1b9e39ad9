/** A server whose application could not apply a txn takes the whole state of its leader. */
import { expect, test } from 'vitest';
import { serving } from './scenes.js';

test('a follower that wants the whole state joins its leader again and gets a snapshot', () => {
  const ensemble = serving([1, 2, 3]);
  ensemble.propose(3, 'a', 'b');
  ensemble.run();
  const { epoch } = ensemble.peer(1).status;
  ensemble.lines.length = 0;
  ensemble.step(1, { type: 'renew' });
  ensemble.run();
  expect(ensemble.lines.filter((line) => line.includes('3 → 1 SNAP'))).toHaveLength(1);
  expect(ensemble.peer(1).status).toMatchObject({ state: 'FOLLOWING', leader: 3, epoch, serving: true });
  expect(ensemble.delivered(1)).toEqual(ensemble.delivered(3));

  ensemble.crash(1);
  ensemble.restart(1);
  ensemble.run();
  expect(ensemble.lines.filter((line) => line.includes('3 → 1 SNAP'))).toHaveLength(1);
});

test('a leader and a LOOKING server ignore renew', () => {
  const ensemble = serving([1, 2, 3]);
  ensemble.step(3, { type: 'renew' });
  ensemble.run();
  expect(ensemble.peer(3).status).toMatchObject({ state: 'LEADING', serving: true });
  ensemble.crash(3);
  ensemble.crash(2);
  ensemble.run();
  ensemble.step(1, { type: 'renew' });
  expect(ensemble.peer(1).status.state).toBe('LOOKING');
});
