/** The warnings and the counter of a server that starts on a damaged store. */
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Registry } from 'prom-client';
import { expect, test } from 'vitest';
import { ask } from '../../../checks/harness/ask.ts';
import { addressOf, ChangingEnsemble, clientOf } from '../../../checks/harness/changing-ensemble.ts';
import { Service } from '../../../checks/harness/joined-service.ts';
import { bank, MachineSite } from '../../../checks/harness/machine-site.ts';
import { recordWarnings } from '../../../checks/harness/warnings.ts';
import { examineDataDirectory, type StartMachineOptions } from '../src/index.js';

const REPORT = /is (damaged|repaired)/;
const DAMAGED = expect.stringMatching(/is damaged, \w+-\w+ at byte \d+: .* check the disk/);
const REPAIRED = expect.stringContaining('is repaired');
const SPARED = expect.stringMatching(/is damaged, manifest-b .* repairs that from its other files/);
const VALUE = 'a value in the log';

function filesOf(directory: string, prefix: string): string[] {
  return readdirSync(directory).flatMap((name) => (name.startsWith(prefix) ? join(directory, name) : []));
}

const remove = (prefix: string) => (directory: string) => {
  for (const file of filesOf(directory, prefix)) rmSync(file);
};

const overwrite = (offsetIn: (bytes: Buffer) => number) => (directory: string) => {
  for (const file of filesOf(directory, 'segment')) {
    const bytes = readFileSync(file);
    if (!bytes.includes(VALUE)) continue;
    bytes.write('noise', offsetIn(bytes));
    writeFileSync(file, bytes);
  }
};

test.each([
  ['a changed record', overwrite((bytes) => bytes.indexOf(VALUE)), 'DAMAGED', [DAMAGED, REPAIRED]],
  ['no log', remove('segment'), 'DAMAGED', [DAMAGED, REPAIRED]],
  ['no manifest', remove('manifest'), 'DAMAGED', [DAMAGED, REPAIRED]],
  ['one copy of the manifest', remove('manifest-b'), 'OK', [SPARED]],
  ['a torn tail', overwrite((bytes) => bytes.findLastIndex((byte) => byte !== 0) + 64), 'CUT_TAIL', []],
  ['no fault', () => {}, 'OK', []],
])('the log and the counter of a server whose store has %s', async (_, spoil, verdict, expected) => {
  const servers = [await addressOf(1), await addressOf(2), await addressOf(3)] as const;
  const ensemble = new ChangingEnsemble({ servers, words: ['mntr'] });
  const startOthers = () => Promise.all(servers.slice(1).map(async (own) => (await ensemble.start(own)).ready()));
  const reports = () => ensemble.warnings.filter((line) => REPORT.test(line));
  const first = await ensemble.start(servers[0]);
  await Promise.all([first.ready(), startOthers()]);
  const client = await clientOf(first);
  await client.create('/kept', VALUE);
  await client.close();
  await ensemble.stopAll();
  const directory = ensemble.dataDir(1);
  spoil(directory);
  expect((await examineDataDirectory({ directory })).verdict).toBe(verdict);

  const again = await ensemble.start(servers[0]);
  await again.storeOpened;
  await ask(again.clientAddress as string, 'mntr');
  expect(reports()).toEqual(expected.slice(0, 1));
  await Promise.all([again.ready(), startOthers()]);
  expect(reports()).toEqual(expected);
  expect(await ask(again.clientAddress as string, 'mntr')).toContain(`zk_store_damage_count\t${Math.min(1, expected.length)}\n`);
});

test('a replica of a machine reports and counts damage, even without a logger', async () => {
  const warnings = recordWarnings();
  await using site = new MachineSite();
  const group = await site.group(1, 2, 3);
  const replicas = await Promise.all(group.map((each) => site.start(bank, each)));
  await Promise.all(replicas.map((replica) => replica.ready()));
  await replicas[0]?.submit('deposit');
  await replicas[0]?.close();
  const [options, registry] = [group[0] as StartMachineOptions, new Registry()];
  remove('segment')(options.dataDir);
  await (await site.start(bank, { ...options, registry, logger: undefined })).ready();
  expect(warnings.filter((line) => REPORT.test(line))).toEqual([DAMAGED, REPAIRED]);
  expect(await registry.metrics()).toContain('quorate_machine_store_damage_total{machine="bank",sid="1"} 1');
});

test('an instance of a service reports damage and its repair', async () => {
  await using service = await Service.create();
  await service.start([1, 2, 3]);
  await service.at(3).client.create('/kept');
  await service.stop(3);
  remove('segment')(join(service.dataDir(3), 'store'));
  await service.start([3]);
  await service.at(3).member.ready();
  expect(service.logged(REPORT)).toEqual([DAMAGED, REPAIRED]);
});
