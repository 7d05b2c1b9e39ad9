/** Runs a node-cron job every second on exactly one of three instances. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import cron from 'node-cron';
import { Ensemble } from 'quorate';
import { runCoordinator } from './cron/run-coordinator.js';

const SECONDS = 3;

const ensemble = await Ensemble.start();
const runs: string[] = [];

/**
 * Runs the job for a few seconds. In production each instance is a separate process that calls
 * `connect('zk1:2181,zk2:2181,zk3:2181')`.
 */
async function runInstance(instance: string): Promise<void> {
  const client = await ensemble.connect();
  const report = ({ date }: { date: Date }): void => {
    console.log(`${date.toISOString()}: instance ${instance} writes the report`);
    runs.push(date.toISOString());
  };
  const options = { name: 'report', distributed: true, runCoordinator: runCoordinator(client) };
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
