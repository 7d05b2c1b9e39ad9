/** Compares the digests of runs. Only a run that differs is repeated, to find its first event. */
import type { Recorded } from './recording.ts';
import type { Side } from './side.ts';

type Both<T> = readonly [commit: T, workingTree: T];

export interface Run {
  readonly title: string;
  readonly recorded: Both<Recorded>;
  /** Repeats the run, and describes the event with this index. */
  readonly replay: (focus: number) => Promise<Both<Recorded>>;
}

interface Seeds {
  readonly name: string;
  readonly from: number;
  readonly count: number;
}

export async function* runsOfSeeds([old, now]: Both<Side>, { name, from, count }: Seeds): AsyncIterable<Run> {
  for (let seed = from; seed < from + count; seed++) {
    const replay = (focus?: number) => Promise.all([old.recordSeed(name, seed, focus), now.recordSeed(name, seed, focus)]);
    yield { title: `seed ${seed}`, recorded: await replay(), replay };
  }
}

/** Pairs the tests by their titles, and names those that only one side has. */
export async function* runsOfTests([old, now]: Both<Side>): AsyncIterable<Run> {
  const [left, right] = await Promise.all([old.recordTests(), now.recordTests()]);
  for (const [title, test] of new Map([...left, ...right])) {
    const again = async (side: Side, index: number) => (await side.recordTests({ file: test.file, title, index })).get(title) as Recorded;
    const replay = (index: number) => Promise.all([again(old, index), again(now, index)]);
    const [before, after] = [left.get(title), right.get(title)];
    if (before !== undefined && after !== undefined) yield { title, recorded: [before, after], replay };
    else if (test.failure === undefined) console.log(`Only ${(before ? old : now).name} has ${title}`);
    else throw new RangeError(`${title} fails: ${test.failure}`);
  }
}

export async function compare(runs: AsyncIterable<Run> | Iterable<Run>): Promise<{ holds: boolean; report: string }> {
  let [count, steps, calls] = [0, 0, 0];
  for await (const run of runs) {
    const fault = await faultOf(run);
    if (fault !== undefined) return { holds: false, report: `FAILED ${run.title}: ${fault}` };
    count++;
    steps += run.recorded[0].steps;
    calls += run.recorded[0].calls;
  }
  if (steps === 0) return { holds: false, report: 'FAILED: no peer has made a step' };
  return { holds: true, report: `the same in ${count} runs, ${steps} steps and ${calls} calls` };
}

async function faultOf({ recorded: [old, now], replay }: Run): Promise<string | undefined> {
  if (old.digest === now.digest)
    return (old.failure ?? now.failure) === undefined ? undefined : `the run fails\n${sideBySide([old.failure, now.failure], 'passes')}`;
  const [left, right] = await replay(0);
  let index = 0;
  while (index < left.hashes.length && left.hashes[index] === right.hashes[index]) index++;
  const [expected, actual] = await replay(index);
  const isRepeated = left.digest !== right.digest && expected.digest === left.digest && actual.digest === right.digest;
  if (!isRepeated) return 'the sides differ, but a replay does not repeat the difference';
  return [
    `event ${index + 1} differs`,
    ...expected.before.map((line) => `  both:         ${line}`),
    sideBySide([expected.focused ?? expected.failure, actual.focused ?? actual.failure], 'has ended'),
  ].join('\n');
}

function sideBySide([old, now]: Both<string | undefined>, otherwise: string): string {
  return `  commit:       ${old ?? otherwise}\n  working tree: ${now ?? otherwise}`;
}
