/** One test of one service, in every kind of place. */
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { startServer } from '@quorate/node';
import { startApache } from '../../harness/apache.ts';
import { until } from '../../harness/until.ts';
import { Fleet, PATIENT_SESSIONS, type Setting } from './fleet.ts';
import { countRuns, nextRun } from './job-runs.ts';
import { nowMs } from './journal.ts';

const INCREMENTS = 20;

export async function tryEverywhere(setting: Setting): Promise<void> {
  const three = (where: string) => () => [where, where, where];
  // These two exist within one process.
  await tryService(setting, 'memory', () => ['memory']);
  await tryService(setting, 'an Ensemble', () => ['an Ensemble']);
  await tryService(setting, 'file:', ({ file }) => [file, file, file]);
  await tryService(setting, 'join', async (fleet) => {
    const machines = await fleet.machines();
    return [...machines, machines[0]];
  });
  await using server = await startServer({ memory: true, client: { port: 0 } });
  await tryService(setting, 'a server of Quorate', three(`${server.clientAddress}/shop`));
  const apache = await startApache(1, setting.folder);
  await tryService(setting, 'Apache ZooKeeper', three(`127.0.0.1:${apache.ports[0]}/shop`)).finally(() => apache.close());
}

async function tryService(setting: Setting, title: string, wheres: (fleet: Fleet) => unknown[] | Promise<unknown[]>): Promise<void> {
  using fleet = new Fleet(setting);
  const { journal } = fleet;
  const instances = await fleet.start(await wheres(fleet), PATIENT_SESSIONS);

  const counter = join(fleet.folder, 'counter');
  writeFileSync(counter, '0');
  await Promise.all(instances.map((instance) => instance.order('count', counter, INCREMENTS)));
  assert.equal(Number(readFileSync(counter, 'utf8')), INCREMENTS * instances.length, 'an increment under the lock was lost');

  await instances[0]?.order('setLimit', 7);
  for (const instance of instances) await until('the value has spread', async () => (await instance.order('limit')) === 7);

  await nextRun(journal);
  await until('an instance leads', () => journal.all('leads').length > 0);
  const leader = instances.find(({ pid }) => pid === journal.lastPid('leads'));
  const others = instances.filter((instance) => instance !== leader);
  const closedMs = nowMs();
  await leader?.close();
  if (others.length > 0) {
    await until('another instance leads', () => journal.all('leads', closedMs).length > 0);
    await nextRun(journal);
  }
  await Promise.all(others.map((instance) => instance.close()));

  const resignations = journal.all('resigns');
  for (const [term, { atMs }] of journal.all('leads').slice(1).entries())
    assert((resignations[term]?.atMs ?? Infinity) <= atMs, 'two instances have led at once');
  assert.deepEqual(fleet.complaints(), []);
  console.log(`The service passes with ${title} (processes: ${instances.length}, runs of the job: ${countRuns(journal).ran}).`);
}
