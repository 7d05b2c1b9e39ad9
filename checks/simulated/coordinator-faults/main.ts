/**
 * `npm run check coordinator-faults` runs the coordinator under faults, and over time.
 *
 *     --schedules N   runs a service under N schedules of faults; 100 if absent
 *     --seed N        the seed of the schedules; 1 if absent
 *     --only NAME     runs only the schedules of `service`, which has jobs, locks and a value, or
 *                     only those of `tasks`, which has a queue and a limiter
 *     --leaks N       takes N locks with new names and abandons N waits; 10,000 if absent
 *
 * With 0, a part is left out. `npm run check recipes -- --only service` runs the same service under
 * the simulator's faults, with each request interrupted, or against Apache ZooKeeper.
 */
import { parseArgs } from 'node:util';
import { faultSchedules, underFaults } from '@quorate/testkit/fast-check';
import { command, whole } from '../../harness/command-line.ts';
import { checkLeaks } from './leaks.ts';
import { serviceScenario } from './service-scenario.ts';
import { tryTasks } from './tasks-scenario.ts';

await command(async () => {
  const { values } = parseArgs({
    options: {
      schedules: { type: 'string', default: '100' },
      seed: { type: 'string', default: '1' },
      only: { type: 'string' },
      leaks: { type: 'string', default: '10000' },
    },
  });
  const [runs, seed, leaks] = [whole('schedules', values.schedules, 0), whole('seed', values.seed, 0), whole('leaks', values.leaks, 0)];
  const { only } = values;
  if (![undefined, 'service', 'tasks'].includes(only)) throw new RangeError(`--only must be service or tasks, not "${only}"`);
  if (runs > 0 && only !== 'tasks') {
    await underFaults(faultSchedules(), { play: serviceScenario.play, runs, seed });
    console.log(`${runs} schedules: no job twice, no two holders, and everything runs again when the faults end`);
  }
  if (runs > 0 && only !== 'service') {
    for (let each = seed; each < seed + runs; each++)
      await tryTasks(each).catch((error) => {
        console.log(`npm run check coordinator-faults -- --only tasks --seed ${each} --schedules 1`);
        throw error;
      });
    console.log(`${runs} schedules: no task is lost or in two places, keys keep their order, limits hold, and nothing is left`);
  }
  return leaks === 0 || only !== undefined || checkLeaks(leaks);
});
