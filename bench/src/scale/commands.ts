/** Workloads of the `quorate` command. It runs in this process, so its start is not timed. */
import assert from 'node:assert/strict';
import { mkdir, mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { PassThrough, Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { type Client, CreateMode } from 'quorate';
import { freePorts } from '../../../checks/harness/free-ports.ts';
import { main } from '../../../packages/cli/src/index.js';
import { repeat, type Setup, type Workloads } from './workload.js';

export const commandWorkloads: Workloads = {
  script: { title: 'Lines of a script for quorate shell', size: 500, run: script },
  shell: { title: 'Znodes that one command of quorate shell concerns', size: 2_000, run: wideCommands },
  line: { title: 'Characters in a line of quorate shell', size: 100_000, run: longLines },
  tree: { title: 'Znodes in export-tree and import-tree', size: 2_000, run: trees },
  store: { title: 'Znodes in the commands that take a whole store', size: 10_000, run: stores },
  fixed: { title: 'Calls of the commands that read no data', size: 100, run: fixedCommands },
};

const DATA = 'x'.repeat(100);

async function script({ address, size, measure }: Setup): Promise<void> {
  const lines = (step: string, lineOf: (path: string) => string) =>
    measure(step, () => quorate(['shell', address], Array.from({ length: size }, (_, i) => `${lineOf(`/n${i}`)}\n`).join('')));
  await lines(
    'create, set, get, stat, ls, sync',
    (path) => `create ${path}\nset ${path} a\nget ${path}\nstat ${path}\nls ${path}\nsync ${path}`,
  );
  await lines('setAcl, getAcl', (path) => `setAcl ${path} world:anyone:cdrwa\ngetAcl ${path}`);
  await lines('addWatch, removewatches', (path) => `addWatch ${path}\nremovewatches ${path}`);
  await lines('addauth, whoami, config, version', () => 'addauth digest a:b\nwhoami\nconfig\nversion');
  await lines('setquota, listquota', (path) => `setquota -n 5 ${path}\nlistquota ${path}`);
  await lines('delquota, delete', (path) => `delquota ${path}\ndelete ${path}`);
}

async function wideCommands({ address, client, size, measure }: Setup): Promise<void> {
  await fill(client, size, CreateMode.PERSISTENT);
  for (const command of ['ls /a', 'ls -R /a', 'getAllChildrenNumber /a', 'setAcl -R /a world:anyone:cdrwa', 'deleteall /a'])
    await measure(command, () => quorate(['shell', address, ...command.split(' ')]));
  const creates = Array.from({ length: size }, (_, i) => `create -e /e${i}\n`).join('');
  await measure('create -e, getEphemerals', () => quorate(['shell', address], `${creates}getEphemerals\n`));
}

async function longLines({ address, client, size, measure }: Setup): Promise<void> {
  await client.create('/a');
  await measure('set', () => quorate(['shell', address], `set /a "${'x'.repeat(size)}"\n`.repeat(5)));
  await measure('get', () => quorate(['shell', address], 'get /a\nget -b /a\nget -x /a\n'));
}

async function trees({ address, client, size, measure }: Setup): Promise<void> {
  await fill(client, size, CreateMode.PERSISTENT_SEQUENTIAL);
  const json = await measure('export-tree', () => quorate(['export-tree', address, '/a']));
  await measure('import-tree', () => quorate(['import-tree', address, '/b', '-'], json));
  await measure('import-tree, unchanged', () => quorate(['import-tree', address, '/b', '-'], json));
}

async function stores({ address, client, size, measure }: Setup): Promise<void> {
  await fill(client, size, CreateMode.PERSISTENT);
  const root = await mkdtemp(join(tmpdir(), 'quorate-scale-'));
  const [file, service, store, apache, imported] = ['backup', 'service', 'store', 'apache', 'imported'].map((name) => join(root, name)) as [
    string,
    string,
    string,
    string,
    string,
  ];
  const run = (step: string, ...args: string[]) => measure(step, () => quorate(args));
  try {
    for (const directory of [store, imported]) await mkdir(directory);
    await run('backup of servers', 'backup', address, file);
    await run('doctor of servers', 'doctor', address);
    await run('restore', 'restore', file, `file:${service}`);
    await run('backup of a directory', 'backup', `file:${service}`, file);
    await run('recover --dry-run', 'recover', `file:${service}`, '--dry-run');
    await run('format --restore', 'format', '--data', store, '--name', 'scale', '--restore', file);
    const [port, adminPort] = (await freePorts(2)).map(String) as [string, string];
    await measure('serve, may-stop', () =>
      whileRunning(['serve', '--data', store, '--port', port, '--admin-port', adminPort], () =>
        quorate(['shell', `127.0.0.1:${port}`, 'stat', '/a']).then(() =>
          quorate(['may-stop', adminPort]).catch(() => 'an only server may not stop'),
        ),
      ),
    );
    await run('doctor of a directory', 'doctor', store);
    await run('export', 'export', '--data', store, apache);
    await run('import', 'import', apache, '--data', imported, '--name', 'scale');
    await measure('ui', () => whileRunning(['ui', address, '--port', port], async () => (await fetch(`http://127.0.0.1:${port}/`)).text()));
  } finally {
    await rm(root, { recursive: true });
  }
}

async function fixedCommands({ size, measure }: Setup): Promise<void> {
  for (const command of ['completion bash', 'version', 'help'])
    await measure(command, () => repeat(size, () => quorate(command.split(' ')), 1));
}

async function fill(client: Client, size: number, mode: CreateMode): Promise<void> {
  await client.create('/a');
  await repeat(size, (i) => client.create(`/a/n${i}-`, DATA, { mode }));
}

/** Runs a command to its end, and returns its output. */
async function quorate(args: readonly string[], input = '', stop = new AbortController().signal): Promise<string> {
  const [stdout, stderr] = [new PassThrough(), new PassThrough()];
  const texts = Promise.all([text(stdout), text(stderr)]);
  const stdin = Readable.from([Buffer.from(input)], { objectMode: false });
  const code = await main(args, { stdin, stdout, stderr, stop });
  for (const stream of [stdout, stderr]) stream.end();
  const [output, errors] = await texts;
  assert.equal(code, 0, `quorate ${args.join(' ')}: ${errors || output}`);
  return output;
}

/** Starts a command that serves, calls `use` until that succeeds, and stops the command. */
async function whileRunning(args: readonly string[], use: () => Promise<unknown>): Promise<void> {
  const stop = new AbortController();
  const ended = quorate(args, '', stop.signal);
  while (
    !(await Promise.race([
      use().then(
        () => true,
        () => sleep(50, false),
      ),
      ended.then(() => true),
    ]))
  );
  stop.abort();
  await ended;
}
