/** Runs Jest with `--detectOpenHandles` on a test that keeps all that it has closed. */
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { run } from '../../scripts/run.ts';

const TESTS = `
const { Ensemble } = require('quorate');
const { openCoordinator } = require('quorate/service');
const kept = [];

test.each(['memory', 'file:./handles'])('a coordinator in %s', async (where) => {
  const coordinator = await openCoordinator(where);
  const queue = await coordinator.queue('mails');
  kept.push(coordinator, queue.work((task) => void kept.push(task)));
  kept.push(coordinator.job('report', '@daily', () => {}), coordinator.lead('mailer', () => {}));
  await queue.run('to ann');
  await coordinator.locks.request('a', (lock) => kept.push(lock));
  await coordinator.limiter('smtp', { atOnce: 1 }).run((permit) => kept.push(permit));
  await coordinator.close();
}, 60_000);

test('an ensemble', async () => {
  const ensemble = await Ensemble.start();
  const client = await ensemble.connect();
  kept.push(ensemble, client, client.onState(() => {}), await client.exists('/a', { watch() {} }));
  await ensemble.close();
}, 60_000);
`;

export async function checkOpenHandles(folder: string): Promise<void> {
  writeFileSync(join(folder, 'handles.test.js'), TESTS);
  assert.doesNotMatch(await run(folder, 'npx', 'jest', '--detectOpenHandles', './handles.test.js'), /open handle/);
}
