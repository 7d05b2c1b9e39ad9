/**
 * The entry point of each bundle. Runs a range of seeds until one fails, and reports each result to
 * the parent process.
 */
import { setImmediate } from 'node:timers/promises';
import { type Level, runSimulated, simulate, type Violation } from '@quorate/testkit';
import type { MutantLevel } from '../../harness/mutant.ts';
import { violationOfTasks } from '../coordinator-faults/tasks-scenario.ts';
import { goneBackScenarios, violationWithSeed } from '../gone-back/scenarios.ts';
import { live } from '../lives/life.ts';
import { liveWithTasks } from '../lives/tasks-life.ts';
import { runSeed } from '../machine-faults/seeds.ts';
import { allScenarios } from '../recipes/scenarios.ts';
import { turn } from '../recipes/turn.ts';

/** The result of one seed. */
export interface SeedWord {
  readonly seed: number;
  readonly property: string | undefined;
  readonly message: string | undefined;
}

const [level, from, to] = process.argv.slice(2) as [MutantLevel, string, string];

async function violationOf(seed: number): Promise<Violation | undefined> {
  if (level === 'lives') return (await live(seed)).violation;
  if (level === 'lives with options') return (await live(seed, { hasOptions: true })).violation;
  if (level === 'tasks lives') return (await liveWithTasks(seed)).violation;
  if (level === 'tasks faults') return violationOfTasks(seed);
  if (level.startsWith('machine ')) return (await runSeed(level === 'machine zab' ? 'zab' : 'client', seed)).violation;
  const goingBack = goneBackScenarios.find(({ name }) => level === `gone-back ${name}`);
  if (goingBack !== undefined) return violationWithSeed(goingBack, seed);
  const scenario = allScenarios.find(({ name }) => level === `recipe ${name}`);
  const [system, option] = level.split(' ');
  const knobs = option === 'sick' ? { sickens: true } : { reconfigures: option === 'reconfig', founds: option === 'founding' };
  if (scenario === undefined) return simulate({ seed, level: system as Level, knobs, eventsKept: 1 }).violation;
  return (await runSimulated(scenario, { seed, turn, eventsKept: 1 })).violation;
}

for (let seed = Number(from); seed <= Number(to); seed++) {
  const violation = await violationOf(seed);
  const word: SeedWord = { seed, property: violation?.property, message: violation?.message };
  process.send?.(word);
  if (violation !== undefined) break;
  // Yield to the IPC channel, to notice if the parent has exited.
  await setImmediate();
  if (!process.connected) break;
}
process.disconnect?.();
