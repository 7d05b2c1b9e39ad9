/** One run: writers and consumers under faults, and then a calm in which all must catch up. */
import type { Violation } from '@quorate/testkit';
import { DEFAULT_LIMITS } from '@quorate/zab';
import { ConsumerProcess } from './consumer.ts';
import { Faults } from './faults.ts';
import { runOutsider } from './outsider.ts';
import { drawPlan, type Plan } from './plan.ts';
import { Site } from './site.ts';
import { TreeHistory } from './tree-history.ts';
import { World } from './world.ts';
import { Writer } from './writer.ts';

/** The time for which the writers go on after the faults. */
const CALM_WRITES_MS = 500;

export interface Outcome {
  readonly seed: number;
  readonly plan: Plan;
  readonly violation: Violation | undefined;
  readonly situations: readonly (readonly [situation: string, count: number])[];
  readonly events: readonly string[];
}

/** Plays a seed. A process can play only one at a time, because the oracle hears all its trees. */
export async function playChanges(seed: number): Promise<Outcome> {
  const world = new World(seed);
  const plan = drawPlan(world.random('plan'));
  const site = new Site(world, plan);
  using history = new TreeHistory(world);
  using _limits = lowerLimits(plan);
  await world.play(async () => {
    await site.start();
    const writing = new AbortController();
    const writers = ['w1', 'w2'].map((name) => world.spawn(() => new Writer(world, site, plan, name).run(writing.signal)));
    const processes = ['c1', 'c2'].map((name) => new ConsumerProcess({ world, site, history }, name));
    for (const each of processes) void world.spawn(() => each.run());
    void world.spawn(() => runOutsider(world, site, history));
    await new Faults(world, site, history).strike(plan.faults);
    world.log('the faults have ended');
    await world.sleep(CALM_WRITES_MS);
    writing.abort();
    await Promise.all(writers);
    const consumers = processes.flatMap((each) => each.consumers);
    await world.until(() => consumers.find(({ lag }) => lag !== undefined)?.lag);
  });
  const outcome = { seed, plan, violation: world.verdict.violation, situations: world.sometimes.entries(), events: [...world.events] };
  await site.ensemble?.close();
  return outcome;
}

/** Makes short runs read their stores. An `Ensemble` has no option for these limits. */
function lowerLimits({ limits }: Plan): Disposable {
  const defaults = { ...DEFAULT_LIMITS };
  Object.assign(DEFAULT_LIMITS, limits);
  return { [Symbol.dispose]: () => void Object.assign(DEFAULT_LIMITS, defaults) };
}
