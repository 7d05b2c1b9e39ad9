/** The data of a coordinator, of machines and of commands: one release writes it, all read it. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { defineMachine } from '@quorate/machine';
import { connect, startMachine, startServer } from '@quorate/node';
import { openCoordinator } from '@quorate/service';
import { freePorts } from '../../harness/free-ports.ts';
import { outputOf } from './help.ts';

export const anything = { '~standard': { version: 1, vendor: 'kept', validate: (value: unknown) => ({ value }) } } as const;
export const quiet = { info() {}, warn() {}, error() {} };

export const SETTINGS = { limit: 50, names: ['ünïcode', '名前'], nested: { none: null } };
export const ENTRIES = [1n << 70n, new Date(1e12), new Set([1, 'a']), Uint8Array.of(0, 255), undefined, -0.5, { deep: [[]] }];
export const ZNODES = { '/shop': 'root', '/shop/名前': 'ünïcode', '/shop/empty': '' };

export const ledger = defineMachine({
  name: 'ledger',
  initial: () => ({ entries: [] as unknown[] }),
  commands: { add: (state, entry: unknown) => state.entries.push(entry) },
});

/** Starts the only replica of the ledger. It takes a snapshot after a few entries. */
export async function startLedger(dataDir: string) {
  const [port] = await freePorts(1);
  return startMachine(ledger, { sid: 1, dataDir, peers: { 1: `127.0.0.1:${port}` }, snapshotEvery: 4 });
}

/** Writes the directories `file` and `machine`, and `commands` with a backup and an export. */
export async function writeCoordination(place: string): Promise<void> {
  await using coordinator = await openCoordinator(`file:${join(place, 'file')}`, { logger: quiet });
  await coordinator.value('settings/名前', anything, { initial: SETTINGS });
  const job = coordinator.job('report', '* * * * * *', () => Promise.reject(new Error('no paper')));
  while ((await job.lastRun())?.outcome !== 'failed') await sleep(20);
  await job.stop();
  await using alone = await startLedger(join(place, 'machine'));
  for (const replica of [await coordinator.machine(ledger), alone]) for (const entry of ENTRIES) await replica.submit('add', entry);

  await using server = await startServer({ memory: true, client: { port: 0 }, admin: { port: 0, unrestricted: true } });
  await using client = await connect(server.clientAddress as string);
  for (const [path, data] of Object.entries(ZNODES)) await client.create(path, data);
  const backup = await fetch(`http://${server.adminAddress}/commands/snapshot`);
  mkdirSync(join(place, 'commands'));
  writeFileSync(join(place, 'commands', 'backup'), new Uint8Array(await backup.arrayBuffer()));
  writeFileSync(join(place, 'commands', 'export'), await outputOf('export-tree', server.clientAddress as string, '/shop'));
}
