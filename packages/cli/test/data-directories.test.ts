/**
 * The output and exit codes of `quorate import`, `export` and `doctor`. Their effects are tested in
 * packages/system and packages/node.
 */

import { cpSync, existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { PassThrough, Readable } from 'node:stream';
import { connect, FileDisk, startServer } from '@quorate/node';
import { afterAll, expect, onTestFinished, test, vi } from 'vitest';
import { main } from '../src/index.js';
import { ProgressLine, progressText } from '../src/progress.js';

const root = mkdtempSync(join(tmpdir(), 'quorate-cli-data-'));
afterAll(() => rmSync(root, { recursive: true }));

const APACHE = join(import.meta.dirname, '../../system/test/apache-3.8.0');

let folders = 0;
function empty(): string {
  const folder = join(root, String(folders++));
  mkdirSync(folder);
  return folder;
}

async function run(args: readonly string[]): Promise<{ readonly code: number; readonly out: string; readonly err: string }> {
  const [stdout, stderr] = [new PassThrough({ encoding: 'utf8' }), new PassThrough({ encoding: 'utf8' })];
  const code = await main(args, { stdin: Readable.from([]), stdout, stderr, stop: new AbortController().signal });
  return { code, out: String(stdout.read() ?? ''), err: String(stderr.read() ?? '') };
}

test.each<[readonly string[], string]>([
  [['import'], 'quorate: import takes one directory of Apache ZooKeeper'],
  [['import', APACHE], 'quorate: no target directory: give --data DIR, which exists and is empty'],
  [['import', APACHE, '--data', root], 'quorate: import takes --name NAME: the name of the new ensemble, the same for all its servers'],
  [['export'], 'quorate: nothing to export: give --data DIR'],
  [['export', '--data', root], 'quorate: export takes one directory to write'],
  [['doctor'], 'quorate: doctor takes one data directory'],
  [['doctor', join(root, 'nowhere')], `quorate: there is no directory ${join(root, 'nowhere')}: give a data directory`],
  [['doctor', import.meta.dirname], `quorate: ${import.meta.dirname} is not a data directory`],
])('%j is a usage error', async (args, message) => {
  const ran = await run(args);
  expect([ran.code, ran.out]).toEqual([2, '']);
  expect(ran.err).toContain(message);
});

test('serve creates a missing directory only for zoo.cfg, and not for an import', async () => {
  const [file, dataDir] = [join(empty(), 'zoo.cfg'), join(root, 'missing')];
  writeFileSync(file, `dataDir=${dataDir}\nclientPort=2181`);
  for (const args of [
    [file, '--import'],
    [file, '--data', dataDir],
    ['--data', dataDir, '--create'],
  ])
    expect(await run(['serve', ...args])).toMatchObject({ code: 2, err: expect.stringContaining('there is no directory') });
  expect(existsSync(dataDir)).toBe(false);
  writeFileSync(file, `dataDir=${file}/data\nclientPort=2181`);
  expect(await run(['serve', file])).toMatchObject({ code: 2, err: expect.stringContaining('cannot be used (ENOTDIR') });
});

test('a restored store that has had a session is exported with a later epoch than its backup', async () => {
  const [data, file] = [empty(), join(empty(), 'apache.backup')];
  await run(['backup', APACHE, file]);
  await run(['format', '--data', data, '--name', 'test', '--restore', file]);
  const server = await startServer({ dataDir: data, client: { port: 0 } });
  onTestFinished(() => server.close());
  await server.ready();
  await (await connect(server.clientAddress as string, { connectTimeoutMs: 60_000 })).close();
  await server.close();
  const { out } = await run(['export', '--data', data, join(empty(), 'target'), '--json']);
  expect(BigInt(JSON.parse(out).lastZxid) >> 32n).toBeGreaterThan(0n);
});

test('doctor says why a server refuses a store whose source has later writes', async () => {
  const data = empty();
  await run(['import', APACHE, '--data', data, '--name', 'test']);
  expect(await run(['doctor', data])).toMatchObject({ code: 0 });
  const note = join(data, 'imported-from-apache');
  writeFileSync(note, JSON.stringify({ ...JSON.parse(readFileSync(note, 'utf8')), zxid: 1, timeMs: 0 }));
  expect(await run(['doctor', data])).toMatchObject({ code: 1, out: expect.stringMatching(/NOT SERVING\n.*Apache ZooKeeper has writes/) });
});

test('doctor reports on a store that still serves, or whose source it cannot read', async () => {
  const [data, source] = [empty(), empty()];
  cpSync(APACHE, source, { recursive: true });
  await run(['import', source, '--data', data, '--name', 'test']);
  const server = await startServer({ dataDir: data, client: false, logger: { info() {}, warn() {}, error() {} } });
  onTestFinished(() => server.close());
  const note = join(data, 'imported-from-apache');
  writeFileSync(note, JSON.stringify({ ...JSON.parse(readFileSync(note, 'utf8')), zxid: 1, timeMs: 0 }));
  expect(await run(['doctor', data])).toMatchObject({ code: 0, out: expect.stringContaining('Its next start will be refused') });
  writeFileSync(note, JSON.stringify({ directory: source, timeMs: 0 }));
  symlinkSync(join(source, 'gone'), join(source, 'version-2', 'log.ff'), 'junction');
  expect(await run(['doctor', data])).toMatchObject({ code: 0, out: expect.stringContaining('could not be checked') });
});

test('doctor advises the import of the logs that it has examined', async () => {
  const logs = empty();
  cpSync(APACHE, logs, { recursive: true });
  expect((await run(['doctor', APACHE, '--logs', logs])).out).toContain(`quorate import ${APACHE} --logs ${logs} --data DIR`);
  expect((await run(['doctor', APACHE])).out).toContain(`quorate import ${APACHE} --data DIR`);
});

test('import prints a summary, and the result passes doctor and export', async () => {
  const [data, target] = [empty(), join(root, 'target')];
  expect(await run(['import', APACHE, '--data', data, '--name', 'test'])).toEqual({
    code: 0,
    out: [
      `${join(APACHE, 'version-2/snapshot.20')} and 31 txns of 2 logs`,
      '28 znodes, 1 sessions; last txn 0x2d, epoch 0',
      'digest: compared 14 times, agreed 14 times',
      `${data} is the store of a voter of the new ensemble test`,
      '',
    ].join('\n'),
    err: '',
  });
  expect(await run(['doctor', data])).toMatchObject({
    code: 0,
    out: expect.stringMatching(/ensemble {3}test\n[^]*last txn {3}0x2d\n[^]*verdict: OK\nNothing is wrong: quorate serve --data /),
    err: '',
  });
  expect(await run(['export', '--data', data, target, '--json'])).toMatchObject({
    code: 0,
    out: expect.stringContaining('"lastZxid":"0x2d"'),
  });
  const { code, out } = await run(['doctor', '--json', target]);
  expect([code, JSON.parse(out)]).toMatchObject([
    0,
    { kind: 'apache', verdict: 'OK', findings: [], state: { lastZxid: '0x2d', znodes: 28 } },
  ]);
  expect(await run(['import', APACHE, '--data', data, '--name', 'test'])).toMatchObject({
    code: 1,
    err: expect.stringContaining('is not empty'),
  });
});

test('the doctor names the file, the byte, and what to do', async () => {
  const directory = empty();
  cpSync(APACHE, directory, { recursive: true });
  const log = join(directory, 'version-2', 'log.22');
  const bytes = readFileSync(log);
  bytes[40] = 0xff;
  writeFileSync(log, bytes);
  const { code, out } = await run(['doctor', directory]);
  expect(code).toBe(1);
  expect(out).toContain(`verdict: DAMAGED\n  DAMAGED: ${log} at byte 16: a record has a bad checksum\nIt cannot be imported.`);
  expect(out).toMatch(/--logs[^]*another server/);
  expect(await run(['import', directory, '--data', empty(), '--name', 'test'])).toEqual({
    code: 1,
    out: '',
    err: `quorate: ${log} at byte 16: a record has a bad checksum\n`,
  });
});

test('--progress prints at most five lines a second', async () => {
  const data = empty();
  const { err } = await run(['import', APACHE, '--data', data, '--name', 'test', '--progress']);
  expect(err).toMatch(/^reading: 2\.5 kB of 5\.9 kB, 42 %\n/);
  expect((await run(['doctor', data, '--progress'])).err).toMatch(/^reading: 4\.1 kB\n/);
  const stderr = new PassThrough({ encoding: 'utf8' });
  const line = new ProgressLine({ stdin: Readable.from([]), stdout: stderr, stderr, stop: new AbortController().signal }, true);
  for (let done = 1; done <= 1_000; done++) line.onProgress({ step: 'write', done, total: 1_000, unit: 'znodes' });
  line.end();
  const lines = String(stderr.read()).trimEnd().split('\n');
  expect([lines[0], lines.at(-1)]).toEqual(['writing: 1 of 1000 znodes, 0 %', 'writing: 1000 of 1000 znodes, 100 %']);
  expect(lines.length).toBeLessThan(10);
  expect(progressText({ step: 'write', done: 2_500_000, total: undefined, unit: 'bytes' })).toBe('writing: 2.5 MB');
});

test('format opens the store once', async () => {
  const open = vi.spyOn(FileDisk, 'open');
  onTestFinished(() => open.mockRestore());
  expect(await run(['format', '--data', empty(), '--name', 'test'])).toMatchObject({ code: 0 });
  expect(open).toHaveBeenCalledOnce();
});

test('format leaves an Apache data directory untouched', async () => {
  const data = empty();
  cpSync(APACHE, data, { recursive: true });
  expect(await run(['format', '--data', data, '--name', 'test'])).toMatchObject({
    code: 2,
    err: expect.stringContaining('quorate import'),
  });
  expect(readdirSync(data)).toEqual(readdirSync(APACHE));
});
