/** Runs a node-cron job every second on exactly one of three instances. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import cron from 'node-cron';
import { Ensemble } from 'quorate';
import { openCoordinator, runCoordinator } from 'quorate/service';

const SECONDS = 3;

const ensemble = await Ensemble.start();
const runs: string[] = [];

/**
 * Runs the job for a few seconds. In production each instance is a separate process that calls
 * `openCoordinator('file:/var/lib/shop')`, or names its servers.
 */
async function runInstance(instance: string): Promise<void> {
  await using coordinator = await openCoordinator(ensemble);
  const report = ({ date }: { date: Date }): void => {
    console.log(`${date.toISOString()}: instance ${instance} writes the report`);
    runs.push(date.toISOString());
  };
  const options = { name: 'report', distributed: true, runCoordinator: runCoordinator(coordinator) };
  const task = cron.schedule('* * * * * *', report, options);
  const seconds = new EventTarget();
  for (const outcome of ['execution:finished', 'execution:skipped', 'execution:missed'] as const)
    task.on(outcome, () => void seconds.dispatchEvent(new Event('over')));
  for (let second = 0; second < SECONDS; second++) await once(seconds, 'over');
  await task.destroy();
}

await Promise.all(['one', 'two', 'three'].map(runInstance));
assert.equal(new Set(runs).size, runs.length, 'each second belongs to one instance');
await ensemble.close();
