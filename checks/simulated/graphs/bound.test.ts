import { expect, test } from 'vitest';
import { boundOf, extraTicksOf } from './bound.ts';
import type { Graph, Kind, Pair } from './graphs.ts';
import { Trial } from './trial.ts';

/** Returns a graph whose bad links are written as `1-3 2-3`. */
function graphOf(voters: number, links: string): Graph {
  return { voters, badLinks: links.split(' ').map((link): Pair => [Number(link[0]), Number(link[2])]) };
}

/** Only the servers 1, 2 and 4 are a sound majority. */
const TWO_OUTSIDERS = graphOf(5, '1-3 2-3 2-5 3-5 4-5');

test('the bounds are those of the manual', () => {
  const bounds = [boundOf(3), boundOf(5), extraTicksOf(TWO_OUTSIDERS, 'mixed', new Set([2]))];
  expect(bounds.map((ticks) => ticks.toFixed(1))).toEqual(['23.7', '31.3', '584.0']);
});

test.for<[string, Graph, Kind, number[]]>([
  ['only outsiders were elected in vain', TWO_OUTSIDERS, 'mixed', [3, 5]],
  ['all bad links are cut', TWO_OUTSIDERS, 'cut', [2, 3, 4, 5]],
  ['another sound majority has not failed', graphOf(5, '1-2 4-5'), 'mixed', [1, 4]],
  ['four of five voters are sound', graphOf(5, '1-5 2-5'), 'mixed', [1, 2, 3, 4, 5]],
  ['there are three voters', graphOf(3, '1-3 2-3'), 'mixed', [1, 2, 3]],
])('a run gets no extra ticks if %s', ([, graph, kind, electedInVain]) => {
  expect(extraTicksOf(graph, kind, new Set(electedInVain))).toBe(0);
});

test('a run with extra ticks still fails if it never elects a leader', () => {
  const trial = new Trial(graphOf(5, '1-2 1-3 1-4 1-5 2-3 2-4 2-5 3-4 3-5 4-5'), 'one-way', 1, 1);
  trial.run();
  expect(trial.verdict.violation).toMatchObject({ property: 'Availability', message: expect.stringContaining('the bound is 615.3') });
});

// A known issue. Of five voters, server 4 has the newest history, but cannot pass it on. Server 3
// wins next, and steps down when it meets that history. Meanwhile servers 1 and 2 dial those two in
// vain. Of three voters, servers 1 and 2 dial server 3 in turn, and so miss each other's
// elections.
test.for([
  {
    graph: graphOf(5, '1-3 1-4 2-3 2-4 3-4 4-5'),
    kind: 'mixed',
    seed: 545_932_692_598,
    framed: false,
    faulty: [3, 4],
    witness: 5,
    winners: [3, 4],
    bound: 31.3,
  },
  { graph: graphOf(3, '1-3 2-3'), kind: 'drops-dials', seed: 18_604, framed: true, faulty: [3], witness: 2, winners: [2, 3], bound: 23.7 },
] as const)(
  'half connected voters repeat elections beyond the bound, unless one is stopped: $graph.voters voters',
  ({ graph, kind, seed, framed, faulty, witness, winners, bound }) => {
    /** Runs the trial, and does something after 20 ticks. */
    const run = (act: (ensemble: Trial['ensemble']) => void): Trial => {
      const trial = new Trial(graph, kind, seed, 1, { framed });
      trial.clock.setTimer(20 * trial.knobs.tickTimeMs, () => act(trial.ensemble));
      trial.run();
      return trial;
    };
    let elected: readonly number[] | undefined;
    const { verdict } = run((ensemble) => (elected = ensemble.server(witness)?.replica.noLeaderReasons?.failedElections?.elected));
    expect(elected).toEqual(winners);
    expect(verdict.violation).toMatchObject({ property: 'Availability', message: expect.stringContaining(`bound is ${bound}`) });
    for (const sid of faulty) {
      const stopped = run((ensemble) => ensemble.crash(sid));
      expect(stopped.verdict.violation).toBeUndefined();
      expect(stopped.outageTicks).toBeLessThan(bound);
    }
  },
);
