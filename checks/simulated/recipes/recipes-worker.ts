/** The child process of scenarios-run.ts. It runs scenarios on request, and sends the outcomes. */
import { describeInterruption, runSimulated, runWithInterruptions, type Scenario } from '@quorate/testkit';
import { allScenarios, interruptedOf } from './scenarios.ts';
import { turn } from './turn.ts';

/**
 * An order to a child process: to run a scenario with some seeds, or with all interruptions of one
 * seed.
 */
export interface PlayOrder {
  readonly name: string;
  readonly seeds: readonly number[];
  readonly interruptSeed: number | undefined;
  readonly every: number;
}

/** The outcome of one run. */
export interface PlayOutcome {
  readonly name: string;
  /** The seed, or the seed and the interruption, in words. */
  readonly which: string;
  readonly violation: { readonly property: string; readonly message: string } | undefined;
  readonly interrupted: boolean;
  readonly virtualMs: number;
  readonly faults: number;
  readonly sometimes: readonly (readonly [condition: string, count: number])[];
}

function sendOutcome(outcome: PlayOutcome): void {
  process.send?.(outcome);
}

async function play({ name, seeds, interruptSeed, every }: PlayOrder): Promise<void> {
  const scenario = allScenarios.find((one) => one.name === name) as Scenario;
  for (const seed of seeds) {
    const { violation, virtualMs, faults, sometimes } = await runSimulated(scenario, { seed, turn, eventsKept: 1 });
    sendOutcome({ name, which: `seed ${seed}`, violation, interrupted: false, virtualMs, faults, sometimes });
  }
  if (interruptSeed === undefined) return;
  const { scenario: interrupted, ...ways } = interruptedOf(scenario);
  for await (const { interruption, violation, virtualMs, sometimes } of runWithInterruptions(interrupted, {
    seed: interruptSeed,
    turn,
    every,
    ...ways,
  })) {
    const which = `seed ${interruptSeed}, ${interruption === undefined ? 'without an interruption' : describeInterruption(interruption)}`;
    sendOutcome({ name, which, violation, interrupted: true, virtualMs, faults: interruption === undefined ? 0 : 1, sometimes });
  }
}

process.on('message', (order: PlayOrder) => {
  void play(order).then(() => process.send?.('done'));
});
