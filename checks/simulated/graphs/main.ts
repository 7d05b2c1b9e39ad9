/**
 * `npm run check graphs` goes through every graph of three and five voters in which a majority is
 * fully connected. The other links go bad for good, at a moment when the logs differ. Writes must
 * go on within the bound of docs/internals/zab.md, and the simulator's checkers of Zab must hold.
 *
 *     --seeds N     the number of runs of each graph with each kind of link (default: 3)
 *     --from N      the first seed (default: 1)
 *     --voters N    only 3 or only 5 voters
 *     --kind KIND   only links that are cut, one-way, narrow, distant, drops-large, drops-dials or
 *                   mixed; may be repeated
 *     --graph N     only the graph with this number
 *     --events N    print the last N events of a failed run
 */
import { parseArgs } from 'node:util';
import { chosen, command, whole } from '../../harness/command-line.ts';
import { boundOf } from './bound.ts';
import { graphsOf, KINDS, type Kind } from './graphs.ts';
import { Trial } from './trial.ts';

interface Options {
  readonly seeds: readonly number[];
  readonly graph: number | undefined;
  readonly events: number;
}

/** Runs the graphs of one size with one kind of link. Returns true if all runs pass. */
function check(voters: number, kind: Kind, { seeds, graph: only, events }: Options): boolean {
  const graphs = graphsOf(voters);
  if (only !== undefined && only >= graphs.length) throw new RangeError(`--graph must be below ${graphs.length} for ${voters} voters`);
  const outages: number[] = [];
  let failures = 0;
  let cycles = 0;
  for (const [number, graph] of graphs.entries()) {
    if (only !== undefined && number !== only) continue;
    for (const seed of seeds) {
      const trial = new Trial(graph, kind, seed * graphs.length + number, Math.max(events, 1));
      trial.run();
      outages.push(trial.outageTicks);
      if (trial.extraTicks > 0) cycles++;
      const { violation } = trial.verdict;
      if (violation === undefined) continue;
      failures++;
      for (const line of events > 0 ? trial.trace.last(events) : []) console.log(line);
      console.log(`${violation.property}: ${violation.message}. Bad links: ${graph.badLinks.map((pair) => pair.join('-')).join(' ')}`);
      console.log(`  npm run check graphs -- --voters ${voters} --kind ${kind} --graph ${number} --from ${seed} --seeds 1 --events 5000`);
    }
  }
  outages.sort((a, b) => a - b);
  const at = (share: number): string | undefined => outages[Math.ceil(share * outages.length) - 1]?.toFixed(1);
  const ticks = `median ${at(0.5)}, 99 % ${at(0.99)}, longest ${at(1)}, bound ${boundOf(voters).toFixed(1)}`;
  console.log(`${voters} voters, ${kind}: ${failures} of ${outages.length} runs failed. Ticks between commits: ${ticks}`);
  if (cycles > 0) console.log(`  ${cycles} of these runs had the longer bound for a cycle of elections`);
  return failures === 0;
}

await command(async () => {
  const { values } = parseArgs({
    options: {
      seeds: { type: 'string', default: '3' },
      from: { type: 'string', default: '1' },
      voters: { type: 'string', multiple: true },
      kind: { type: 'string', multiple: true },
      graph: { type: 'string' },
      events: { type: 'string', default: '0' },
    },
  });
  const from = whole('from', values.from, 0);
  const options: Options = {
    seeds: Array.from({ length: whole('seeds', values.seeds, 1) }, (_, i) => from + i),
    graph: values.graph === undefined ? undefined : whole('graph', values.graph, 0),
    events: whole('events', values.events, 0),
  };
  const kinds = chosen('kind', values.kind, KINDS);
  const sizes = chosen('voters', values.voters, ['3', '5']).map(Number);
  return sizes.flatMap((voters) => kinds.map((kind) => check(voters, kind, options))).every(Boolean);
});
