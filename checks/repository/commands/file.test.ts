/** The commands on the directory of `file:`, with its server in this process. */
import fs, {
  chmodSync,
  chownSync,
  existsSync,
  lstatSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { pathToFileURL } from 'node:url';
import { encodeTxn, OpCode, type Zxid } from '@quorate/protocol';
import { Client, inProcessConnector } from 'quorate';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { startFileServer } from '../../../packages/embedded/src/host/file-server.ts';
import { silent } from '../../../packages/system/src/logging/logger.ts';
import { completed, recovered, withStore } from '../../../packages/system/src/store/store-calls.ts';
import { fetched } from '../../harness/http.ts';
import { IS_POSIX } from '../../harness/system.ts';
import { Command, run } from './command.ts';

const start = (directory: string) => startFileServer(directory, silent, new AbortController().signal);

function newRoot(): string {
  const root = mkdtempSync(join(tmpdir(), 'quorate-file-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  return root;
}

/** Makes a stopped directory whose znode `/flag` was set to `setting 0.` up to `setting 19.`. */
async function stopped(directory = join(newRoot(), 'data')): Promise<string> {
  mkdirSync(join(directory, 'local'), { recursive: true, mode: 0o700 });
  await using server = await start(directory);
  await using client = await Client.connect({ connector: inProcessConnector(() => server) });
  await client.create('/flag');
  for (let n = 0; n < 20; n++) await client.setData('/flag', `setting ${n}.`);
  await client.create('/last');
  return directory;
}

async function damaged(text = 'setting 10.'): Promise<string> {
  const directory = await stopped();
  const segment = join(directory, 'store', 'segment-0000000001');
  const bytes = readFileSync(segment);
  bytes[bytes.indexOf(text)] = 0;
  writeFileSync(segment, bytes);
  return directory;
}

const flagOf = async (place: string): Promise<string> => (await run('shell', place, 'get', '/flag')).text;

/** Returns the contents of all regular files below a directory. */
function filesOf(directory: string): Record<string, string> {
  const names = readdirSync(directory, { recursive: true, encoding: 'utf8' }).filter((name) => statSync(join(directory, name)).isFile());
  return Object.fromEntries(names.map((name) => [name, readFileSync(join(directory, name), 'base64')]));
}

/** Returns the segments of a store. Even a start that fails writes the manifests anew. */
const logOf = (store: string) => Object.entries(filesOf(store)).filter(([name]) => name.startsWith('segment'));

/** Runs a command that gets no further than some changes of names. Returns true if it ended. */
async function runUntil(changes: number, ...args: string[]): Promise<boolean> {
  let left = changes;
  const spies = (['mkdir', 'rename', 'rm'] as const).map((name) => {
    const real = fs.promises[name] as (...given: unknown[]) => Promise<never>;
    const cut = (...given: unknown[]) =>
      /store/.test(String(given[0])) && left-- <= 0 ? Promise.reject(new Error('killed')) : real(...given);
    return vi.spyOn(fs.promises, name).mockImplementation(cut);
  });
  syncBuiltinESMExports();
  try {
    return (await run(...args)).code === 0;
  } finally {
    for (const spy of spies) spy.mockRestore();
    syncBuiltinESMExports();
  }
}

describe('a stopped directory', () => {
  test('has many spellings, and is not changed by a backup or the doctor', async () => {
    const root = newRoot();
    const directory = await stopped(join(root, `my shop's ${'long'.repeat(30)}`));
    const before = filesOf(directory);
    const near = relative('.', directory);
    const spellings = [directory, `${directory}/`, near, `file:${near}`, ` file:${directory}/ `, pathToFileURL(directory).href];
    for (const place of spellings) {
      expect(await run('doctor', place)).toEqual({ code: 0, text: expect.stringMatching(/on file:.*verdict: OK\nNothing is lost/s) });
      expect((await run('backup', place, join(root, 'backup'))).code).toBe(0);
    }
    expect(filesOf(directory)).toEqual(before);
    if (IS_POSIX) expect(statSync(join(root, 'backup')).mode & 0o777).toBe(0o600);
    for (const place of spellings) expect(await flagOf(place)).toBe('setting 19.\n');
    expect((await run('doctor', join(directory, 'store'))).text).toContain('on file:');
  });

  test('takes writes from the shell and from import-tree', async () => {
    const directory = await stopped();
    const file = join(directory, '../tree.json');
    expect((await run('shell', '-server', `file:${directory}`, 'set', '/flag', 'new')).code).toBe(0);
    writeFileSync(file, (await run('export-tree', directory, '/flag')).text);
    expect((await run('import-tree', directory, '/copy', file)).code).toBe(0);
    expect((await run('shell', directory, '--json', 'get', '/copy')).text).toContain('new');
  });

  test('is served by the second of two commands when the first ends', async () => {
    const directory = await stopped();
    const first = new Command('ui', directory);
    await first.says(/http:/);
    const second = new Command('ui', directory);
    onTestFinished(async () => void (await second.stop()));
    const [url] = await second.says(/http:\S+/);
    await first.stop();
    await expect.poll(async () => (await fetched(`${url}api/znode?path=/flag`)).status, { timeout: 60_000 }).toBe(200);
  });

  test.runIf(IS_POSIX)("is not taken for a service's if a server merely has its data in a folder named store", async () => {
    const directory = await stopped();
    chmodSync(join(directory, 'local'), 0o755);
    expect((await run('doctor', join(directory, 'store'))).text).toContain('quorate serve --data');
    for (const place of [directory, join(directory, 'store')]) expect(await flagOf(place)).toContain('read-only copy');
    expect(statSync(join(directory, 'local')).mode & 0o777).toBe(0o755);
  });

  test.runIf(IS_POSIX)('gets no file from root that its user cannot use', async () => {
    const root = newRoot();
    const directory = await damaged();
    const uid = process.getuid?.() || 4321;
    const owners = (folder: string) =>
      ['.', ...readdirSync(folder, { recursive: true, encoding: 'utf8' })].map((name) => join(folder, name));
    const [named, restored] = [join(root, 'named'), join(root, 'restored')];
    for (const path of [named, restored]) mkdirSync(path);
    // A voter that has waited for its ensemble leaves an unused store.
    await withStore(restored, recovered);
    for (const path of [...owners(directory), ...owners(root)]) chownSync(path, uid, statSync(path).gid);
    chmodSync(join(directory, '..'), 0o755);
    const backup = join(newRoot(), 'backup');
    const [file, instance] = [join(root, 'file'), join(root, 'instance')];
    const commands = [
      ['recover', directory],
      ['shell', directory, 'create', '/more'],
      ['backup', directory, backup],
      ['format', '--data', named, '--name', 'shop'],
      ['format', '--data', restored, '--name', 'shop', '--restore', backup],
    ];
    for (const args of [...commands, ['restore', backup, file], ['restore', backup, instance, '--name', 'shop']])
      expect(await run(...args)).toMatchObject({ code: 0 });
    expect([directory, root].flatMap(owners).filter((path) => lstatSync(path).uid !== uid)).toEqual([]);
    expect(process.geteuid?.()).toBe(process.getuid?.());
  });

  test.runIf(IS_POSIX)("may be formatted again if its files are the caller's, and the volume is another user's", async () => {
    const volume = newRoot();
    await run('format', '--data', volume, '--name', 'shop');
    chownSync(volume, process.getuid?.() || 4321, process.getuid?.() ? statSync(volume).gid : 4321);
    expect(await run('format', '--data', volume, '--name', 'shop')).toMatchObject({ code: 0 });
  });
});

test('no command creates anything at a mistyped path', async () => {
  const root = newRoot();
  const [backup, empty, missing] = [join(newRoot(), 'backup'), join(root, 'empty'), join(root, 'missing')];
  await run('backup', await stopped(), backup);
  mkdirSync(empty);
  for (const place of [missing, `file:${missing}`, empty, `file:${empty}`, 'file:', 'memory'])
    for (const args of [
      ['backup', place, join(root, 'out')],
      ['doctor', place],
      ['recover', place],
      ['shell', place, 'ls', '/'],
      ['ui', place],
    ])
      expect((await run(...args)).code, args.join(' ')).toBe(2);
  expect(await run('restore', backup, `file:${missing}/data`)).toEqual({ code: 2, text: expect.stringContaining('check the path') });
  for (const file of [missing, import.meta.filename]) expect((await run('restore', file, missing)).code).toBe(2);
  expect(readdirSync(root, { recursive: true })).toEqual(['empty']);
});

test('a backup takes the place of nothing but a file', async () => {
  const directory = await stopped();
  expect((await run('backup', directory, newRoot())).text).toContain('is not a regular file');
  expect((await run('backup', directory, join(newRoot(), 'no/backup'))).text).toContain('there is no directory');
});

describe('a restore', () => {
  test('replaces no data, and works once the store is moved away', async () => {
    const directory = await stopped();
    const backup = join(newRoot(), 'backup');
    await run('backup', directory, backup);
    await run('shell', directory, 'set', '/flag', 'later');
    const before = filesOf(directory);
    for (const args of [[directory], [directory, '--name', 'shop'], [join(directory, 'store')]])
      expect((await run('restore', backup, ...args)).code).toBe(2);
    {
      expect(filesOf(directory)).toEqual(before);
      await using _server = await start(directory);
      expect(await run('restore', backup, directory)).toEqual({ code: 1, text: expect.stringContaining('is in use') });
    }
    renameSync(join(directory, 'store'), join(directory, 'old'));
    expect((await run('restore', backup, '--data', `file:${directory}`)).code).toBe(0);
    expect(await flagOf(directory)).toBe('setting 19.\n');
  });

  test('that is killed never lets the service begin with a part, or without data', async () => {
    const backup = join(newRoot(), 'backup');
    await run('backup', await stopped(), backup);
    let refusals = 0;
    for (let changes = 2, isDone = false; !isDone; changes++) {
      const directory = join(newRoot(), 'data');
      isDone = await runUntil(changes, 'restore', backup, directory);
      if (!existsSync(join(directory, 'store'))) {
        await expect(start(directory)).rejects.toThrow(`quorate restore BACKUP file:${directory}`);
        expect(await run('doctor', directory)).toEqual({ code: 1, text: expect.stringContaining('has not finished') });
        expect((await run('restore', backup, directory)).code).toBe(0);
        refusals++;
      }
      expect(await flagOf(directory)).toBe('setting 19.\n');
    }
    expect(refusals).toBeGreaterThan(1);
  });
});

describe('a damaged store', () => {
  test('is named by the server and the doctor, and recovered as far as it can be read', async () => {
    const directory = await damaged();
    const original = logOf(join(directory, 'store'));
    const error = vi.fn();
    const way = `quorate recover file:${directory}`;
    await expect(startFileServer(directory, { ...silent, error }, new AbortController().signal)).rejects.toThrow(way);
    expect(error).not.toHaveBeenCalled();
    expect(await run('doctor', directory)).toEqual({ code: 1, text: expect.stringContaining(way) });
    expect(await run('shell', directory, 'ls', '/')).toEqual({ code: 1, text: expect.stringContaining(way) });
    expect(await run('backup', directory, join(newRoot(), 'backup'))).toEqual({ code: 1, text: expect.stringContaining('is damaged') });

    const offer =
      /segment-0000000001 at byte.*\nlost .* 11 later txns can be read.*\n +"\/flag"\n +"\/last"\noriginal .*damaged-store-1\n/s;
    expect((await run('recover', directory, '--dry-run')).text).toMatch(offer);
    expect(logOf(join(directory, 'store'))).toEqual(original);
    expect(await run('recover', `file:${directory}`)).toEqual({ code: 0, text: expect.stringMatching(offer) });
    expect(logOf(join(directory, 'damaged-store-1'))).toEqual(original);
    expect(await flagOf(directory)).toBe('setting 9.\n');
    expect(await run('recover', directory)).toEqual({ code: 0, text: expect.stringContaining('is not damaged') });
    expect((await run('doctor', join(directory, 'damaged-store-1'))).text).toContain('was set aside');
  });

  test('survives a recovery that is killed at any step', async () => {
    const errors = new Set<string>();
    for (let changes = 0, isDone = false; !isDone; changes++) {
      const directory = await damaged();
      const original = logOf(join(directory, 'store'));
      isDone = await runUntil(changes, 'recover', directory);
      const { code, text } = await run('shell', directory, 'get', '/flag');
      if (code === 0) expect(text).toBe('setting 9.\n');
      else errors.add(String(/(is damaged|has not finished).*quorate recover file:/.exec(text)?.[1]));
      expect((await run('recover', directory)).code).toBe(0);
      expect(await flagOf(directory)).toBe('setting 9.\n');
      expect(logOf(join(directory, 'damaged-store-1'))).toEqual(original);
    }
    expect([...errors]).toEqual(['is damaged', 'has not finished']);
  });

  test('is recovered up to a txn that cannot be applied', async () => {
    const directory = await stopped();
    await withStore(join(directory, 'store'), async (storage) => {
      const last = (await recovered(storage)).runs.at(-1);
      const zxid = (Number(last?.zxid) + Number(last?.payloads.length)) as Zxid;
      const txn = { type: OpCode.setData, path: '/none', data: new Uint8Array(1), version: 1 } as const;
      const payload = encodeTxn({ clientId: 1n, cxid: 1, zxid, time: 1, type: OpCode.setData }, txn);
      await completed((done) => storage.append({ zxid, payloads: [payload] }, done));
    });
    await expect(start(directory)).rejects.toThrow(/cannot be applied.*quorate recover/);
    expect((await run('recover', directory)).code).toBe(0);
    expect(await flagOf(directory)).toBe('setting 19.\n');
  });

  test('of which nothing is left can be moved away', async () => {
    const directory = await stopped();
    for (const name of ['manifest-a', 'manifest-b']) writeFileSync(join(directory, 'store', name), 'noise');
    await expect(start(directory)).rejects.toThrow('quorate recover');
    expect(await run('recover', directory)).toEqual({ code: 1, text: expect.stringMatching(/nothing can be recovered.*quorate restore/) });
    renameSync(join(directory, 'store'), join(directory, 'old'));
    await using server = await start(directory);
    expect(server.status.serving).toBe(true);
  });
});
