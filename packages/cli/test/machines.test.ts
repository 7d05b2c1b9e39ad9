/** The commands that take a directory or a backup, given those of a machine. */
import { cpSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { PassThrough, Readable } from 'node:stream';
import type { StartMachineOptions } from '@quorate/node';
import { describe, expect, test } from 'vitest';
import { damageLogAt, deleteLog } from '../../../checks/harness/damaged-logs.ts';
import { bank, MachineSite } from '../../../checks/harness/machine-site.ts';
import { machineAdvice } from '../src/doctor-machine.js';
import { main } from '../src/index.js';

async function run(...args: string[]): Promise<{ readonly code: number; readonly text: string }> {
  const output = new PassThrough({ encoding: 'utf8' });
  const code = await main(args, { stdin: Readable.from([]), stdout: output, stderr: output, stop: new AbortController().signal });
  return { code, text: String(output.read() ?? '') };
}

const balanceAt = (replica: { read(query: (state: { balance: number }) => number): Promise<number> }) =>
  replica.read(({ balance }) => balance);

describe('the doctor', () => {
  test.each([{}, { snapshotEvery: 2 }])('finds a machine sound, running or not: %j', async (more) => {
    await using site = new MachineSite();
    const { replica, options } = await site.alone(bank, more);
    for (let count = 0; count < 10; count++) await replica.submit('deposit');
    expect(await run('doctor', options.dataDir)).toEqual({ code: 0, text: expect.stringContaining('Its replica runs.') });
    await replica.close();
    const { code, text } = await run('doctor', options.dataDir);
    expect([code, text]).toEqual([0, expect.stringMatching(/a replica of machine bank\n.*voters {5}1\n.*verdict: OK\n.*startMachine/s)]);
    expect(text).not.toMatch(/znodes|quorate serve/);
    expect(JSON.parse((await run('doctor', options.dataDir, '--json')).text)).toMatchObject({ verdict: 'OK', machine: { name: 'bank' } });
  });

  test('advises the only voter to restore a backup, which works', async () => {
    await using site = new MachineSite();
    const { replica, options } = await site.alone(bank);
    for (let count = 0; count < 3; count++) await replica.submit('deposit');
    // A running replica would notice that a test writes to its files, and stop.
    await replica.backup(site.path('backup')).then(() => replica.close());
    damageLogAt(options.dataDir, 'deposit');
    const advice = /DAMAGED.*only voter.*option restore/s;
    expect(await run('doctor', options.dataDir)).toEqual({ code: 1, text: expect.stringMatching(advice) });
    const examination = JSON.parse((await run('doctor', options.dataDir, '--json')).text);
    expect(machineAdvice(options.dataDir, { ...examination, isInUse: true })).toContain('call replica.backup(file)');
    rmSync(options.dataDir, { recursive: true });
    expect(await balanceAt(await site.start(bank, { ...options, restore: site.path('backup') }))).toBe(3);
  });

  test('advises one of three to start, which mends it', async () => {
    await using site = new MachineSite();
    const group = (await site.group(1, 2, 3)) as [StartMachineOptions, ...StartMachineOptions[]];
    const members = await Promise.all(group.map((options) => site.start(bank, options)));
    await Promise.all(members.map((member) => member.ready()));
    for (let count = 0; count < 3; count++) await members[0]?.submit('deposit');
    await members[0]?.close();
    const { dataDir } = group[0];
    damageLogAt(dataDir, 'deposit');
    expect(await run('doctor', dataDir)).toEqual({ code: 1, text: expect.stringMatching(/DAMAGED.*Start its replica\. It gets/s) });
    const again = await site.start(bank, group[0]);
    expect(await balanceAt(again)).toBe(3);
    await again.ready().then(() => again.close());
    expect((await run('doctor', dataDir)).code).toBe(0);
    for (const name of ['manifest-a', 'manifest-b']) writeFileSync(join(dataDir, name), 'lost');
    expect(await run('doctor', dataDir)).toEqual({ code: 1, text: expect.stringContaining('dataDir of startMachine') });
  });

  test('advises two of three to go on from the intact directory, which keeps every command', async () => {
    await using site = new MachineSite();
    const group = await site.group(1, 2, 3);
    const [intact, ...damaged] = group.map(({ dataDir }) => dataDir) as [string, ...string[]];
    const startAll = () => Promise.all(group.map((options) => site.start(bank, options)));
    const members = await startAll();
    await Promise.all(members.map((member) => member.ready()));
    for (let count = 0; count < 3; count++) await members[0]?.submit('deposit');
    await Promise.all(members.map((member) => member.close()));
    for (const dataDir of damaged) {
      deleteLog(dataDir);
      expect((await run('doctor', dataDir)).text).toMatch(/lacks are lost.*from the intact store.*give each replica a copy/s);
      rmSync(dataDir, { recursive: true });
      cpSync(intact, dataDir, { recursive: true });
    }
    expect(await Promise.all((await startAll()).map(balanceAt))).toEqual([3, 3, 3]);
  });
});

test("the other commands say what a machine's directory and backup are, and change neither", async () => {
  await using site = new MachineSite();
  const { replica, options } = await site.alone(bank);
  const [{ dataDir }, backup, empty] = [options, site.path('backup'), site.path('empty')];
  await replica.submit('deposit');
  await replica.backup(backup).then(() => replica.close());
  mkdirSync(empty);
  const failure = (text: string) => ({ code: expect.toSatisfy((code) => code !== 0), text: expect.stringContaining(text) });
  for (const args of [
    ['backup', dataDir, site.path('out')],
    ['shell', dataDir, 'ls', '/'],
    ['shell', `file:${dataDir}`, 'ls', '/'],
    ['ui', dataDir],
    ['export-tree', dataDir, '/'],
    ['export', '--data', dataDir, site.path('apache')],
    ['recover', dataDir],
    ['format', '--data', dataDir, '--name', 'x'],
    ['serve', '--data', dataDir, '--port', '0'],
  ])
    expect(await run(...args), args[0]).toEqual(failure('belongs to a replica of bank, which startMachine runs'));
  for (const args of [
    ['restore', backup, empty],
    ['format', '--data', empty, '--name', 'x', '--restore', backup],
  ])
    expect(await run(...args), args[0]).toEqual(failure('the backup of a machine'));
  expect(await balanceAt(await site.start(bank, options))).toBe(1);
});
