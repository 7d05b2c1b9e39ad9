/** Simulates Zab alone, or whole servers. */
import { type Level, simulate } from '@quorate/testkit';
import { type SeedOptions, simulationOf } from '../../sim/seeds.ts';
import { serveSeeds } from './serve-seeds.ts';

const SHORT: SeedOptions = { level: 'zab', short: true, logDisks: false, reconfig: 'some', founding: 'some' };

serveSeeds((level, seed) => {
  const [system, option] = level.split(' ');
  if (option === 'short') return simulate({ ...simulationOf(seed, SHORT), eventsKept: 1 }).violation;
  const knobs = option === 'sick' ? { sickens: true } : { reconfigures: option === 'reconfig', founds: option === 'founding' };
  return simulate({ seed, level: system as Level, knobs, eventsKept: 1 }).violation;
});
