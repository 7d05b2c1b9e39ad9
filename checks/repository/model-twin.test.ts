/**
 * Runs the differential test against the model instead of Apache ZooKeeper. Every field must match;
 * no row of docs/reference/compatibility.md excuses a difference.
 */
import { VirtualClock } from 'quorate';
import { expect, test } from 'vitest';
import { runs } from '../harness/runs.ts';
import { columns } from '../peers/differential/columns.ts';
import { differential } from '../peers/differential/differential.ts';
import { startModel } from '../peers/differential/model.ts';
import { startVirtual } from '../peers/differential/ours.ts';

// The long form is `npm run check differential -- --model --runs N`.
test.each([
  { servers: 1, seed: 1, runs: runs(50) },
  { servers: 3, seed: 2, runs: runs(50) },
])('$servers server(s) and the model answer the same to histories of several sessions', async ({ servers, ...options }) => {
  const clock = new VirtualClock();
  const ours = await startVirtual(servers, clock);
  try {
    const theirs = startModel(servers, clock);
    const result = await differential({
      theirs: theirs.ways,
      ours: ours.ways,
      known: [],
      stepsMax: 60,
      shrinksMax: 200,
      ...options,
    });
    expect(result.found === undefined ? [] : columns(result.found.again.laps, 'model')).toEqual([]);
    expect(result.tally.histories).toBe(options.runs);
    for (const name of ['create', 'addWatch', 'setWatches2', 'expire', 'several under way', 'connect (own)'])
      expect(result.tally.outcomes.get(name)?.get('OK'), name).toBeGreaterThan(0);
  } finally {
    await ours.close();
  }
});
