/** Servers in a service whose thread pool is full, or whose disk hangs or fails. */

import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Worker } from 'node:worker_threads';
import { InstanceFiles } from '@quorate/embedded/internal';
import { isLocked } from '@quorate/system/internal';
import { afterAll, expect, test, vi } from 'vitest';
import { bundle } from '../../../checks/harness/bundle.ts';
import { freePorts } from '../../../checks/harness/free-ports.ts';
import { HangingCalls, type Patient } from '../../../checks/harness/hanging-calls.ts';
import { Service } from '../../../checks/harness/joined-service.ts';
import { IS_POSIX } from '../../../checks/harness/system.ts';

const KINDS = ['file', 'join', 'joinEnsemble', 'startServer', 'startMachine'];
const PATIENT = { timeout: 20_000 };

const folder = mkdtempSync(join(tmpdir(), 'quorate-disk-threads-'));
afterAll(() => rmSync(folder, { recursive: true }));
const program = await bundle(new URL('support/disk-user.ts', import.meta.url), { folder });

async function service(disk: HangingCalls, kind: string, ...commands: string[]): Promise<Patient> {
  const patient = disk.run(program, kind, disk.dataDir, String(await freePorts(1)));
  await obey(patient, ...commands);
  return patient;
}

async function obey({ child, says }: Patient, ...commands: string[]): Promise<void> {
  for (const command of commands) {
    child.stdin.write(`${command}\n`);
    await says(new RegExp(`${command} done`));
  }
}

const storeOf = ({ dataDir }: HangingCalls, kind: string): string => (kind.startsWith('start') ? dataDir : join(dataDir, 'store'));
const hasSnapshot = (store: string): boolean => readdirSync(store).some((name) => name.startsWith('snapshot'));

test.runIf(IS_POSIX).each(KINDS)('%s starts, writes and closes while the thread pool is full', async (kind) => {
  await using disk = new HangingCalls();
  await service(disk, kind, 'fillPool', 'start', 'writeMuch', 'close');
  expect([hasSnapshot(storeOf(disk, kind)), await isLocked(storeOf(disk, kind))]).toEqual([true, false]);
});

test.runIf(IS_POSIX)('within a worker, a disk thread ends only when it has closed its files, and closes no other', async () => {
  const pipe = join(folder, 'pipe');
  execFileSync('mkfifo', [pipe]);
  const worker = new Worker(await bundle(new URL('support/idle-disk-thread.ts', import.meta.url), { folder }), {
    execArgv: [],
    workerData: pipe,
  });
  expect(await once(worker, 'exit')).toEqual([0]);
});

test.each(KINDS)('%s acknowledges no write whose flush has failed', async (kind) => {
  await using disk = new HangingCalls();
  const patient = await service(disk, kind, 'start', 'write');
  disk.fail('fdatasync');
  await obey(patient, 'tryWrite');
  expect((await patient.says(/the write is (\w+)/))[1]).toBe('refused');
  await patient.says(/EIO/);
});

test.runIf(IS_POSIX)('a guest takes over while its thread pool is full', async () => {
  await using disk = new HangingCalls();
  const host = await service(disk, 'file', 'start');
  const guest = await service(disk, 'file', 'start', 'fillPool');
  await obey(host, 'close');
  await obey(guest, 'writeMuch');
  expect(hasSnapshot(storeOf(disk, 'file'))).toBe(true);
});

test.runIf(IS_POSIX).concurrent.for(['file', 'startServer'])(
  'the log of %s goes on while the flush of a snapshot hangs',
  async (kind, { expect }) => {
    await using disk = new HangingCalls();
    const patient = await service(disk, kind, 'start');
    disk.hang('snapshot');
    await obey(patient, 'writeMuch', 'close');
    await expect(patient.says(/has not answered/)).resolves.toBeDefined();
  },
);

test.runIf(IS_POSIX).concurrent.for(KINDS)(
  '%s closes while its flush hangs, and keeps the lock until the flush ends',
  async (kind, { expect }) => {
    await using disk = new HangingCalls();
    const patient = await service(disk, kind, 'start');
    disk.hang('fdatasync');
    await obey(patient, 'beginWrite');
    await disk.hit('fdatasync');
    await obey(patient, 'close');
    await patient.says(/has not answered .* check the disk/);
    expect(await isLocked(storeOf(disk, kind))).toBe(true);
    disk.heal('fdatasync');
    await expect.poll(() => isLocked(storeOf(disk, kind)), PATIENT).toBe(false);
  },
);

test.runIf(IS_POSIX).concurrent.for(['join', 'joinEnsemble'])(
  'SIGTERM ends a service with %s whose flush hangs',
  async (kind, { expect }) => {
    await using disk = new HangingCalls();
    const patient = await service(disk, kind, 'start');
    disk.hang('fdatasync');
    await obey(patient, 'beginWrite');
    await disk.hit('fdatasync');
    patient.child.kill('SIGTERM');
    await patient.says(/kills itself, because its disk/);
    expect(await patient.ended).toBe('SIGKILL');
  },
);

test('a member closes while the write of its identity hangs, and keeps the lock until that ends', async () => {
  await using shop = await Service.create({ founders: 1, leaveTimeoutMs: 100 });
  const stop = new AbortController();
  const { saveIdentity } = InstanceFiles.prototype;
  let heal = (): void => {};
  using save = vi.spyOn(InstanceFiles.prototype, 'saveIdentity').mockImplementationOnce(saveIdentity);
  save.mockImplementationOnce(() => {
    stop.abort(new Error('stopped'));
    return new Promise((resolve) => {
      heal = resolve;
    });
  });
  await expect(shop.start([1], { signal: stop.signal })).rejects.toThrow('stopped');
  expect(shop.lines.join()).toContain('has not answered');
  expect(await isLocked(shop.dataDir(1))).toBe(true);
  heal();
  await expect.poll(() => isLocked(shop.dataDir(1)), PATIENT).toBe(false);
});
