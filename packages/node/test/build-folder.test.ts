import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, realpathSync, renameSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { joinEnsemble, openEnsemble, startServer } from '@quorate/node';
import { afterAll, expect, onTestFinished, test, vi } from 'vitest';
import { bundle } from '../../../checks/harness/bundle.ts';
import { freePorts } from '../../../checks/harness/free-ports.ts';

const project = realpathSync(mkdtempSync(join(tmpdir(), 'quorate-built-')));
writeFileSync(join(project, 'package.json'), '{}');
afterAll(() => rmSync(project, { recursive: true, force: true }));

function folder(path: string): string {
  mkdirSync(join(project, path), { recursive: true });
  return join(project, path);
}

const USERS = {
  server: (dataDir: string, logger: never) => startServer({ dataDir, autocreate: true, client: false, logger }),
  file: (directory: string, logger: never) => openEnsemble(`file:${directory}`, { logger }),
  async instance(dataDir: string, logger: never) {
    const listen = `127.0.0.1:${await freePorts(1)}`;
    return (await joinEnsemble({ name: 'shop', dataDir, listen, members: [listen], founders: 1, handleSigterm: false, logger })).member;
  },
};
const NAMES = Object.keys(USERS) as (keyof typeof USERS)[];

/** Opens and closes a directory, and returns the warnings about its folder. */
async function use(path: string, user: keyof typeof USERS = 'server'): Promise<string[]> {
  const logger = { info() {}, warn: vi.fn(), error() {} };
  await (await USERS[user](join(project, path), logger as never)).close();
  return logger.warn.mock.calls.map(([, text]) => text).filter((text) => text.includes('may delete'));
}

test.each(['.next', '.nuxt', '.output', '.svelte-kit', 'node_modules', 'dist', 'build', 'out'])(
  'a new store in %s is refused',
  async (name) => {
    for (const rest of ['', 'data', 'standalone/apps/web/data'])
      await expect(use(join(name, rest))).rejects.toThrow(`lies in ${join(project, name)}, so the next`);
  },
);

test.each(NAMES)('a new %s is refused each time', async (user) => {
  for (let attempt = 0; attempt < 2; attempt++) await expect(use(`dist/new-${user}`, user)).rejects.toThrow('choose a directory outside');
});

test.each(['data', 'next/data', '.next-data', 'users/build/data', '.next/../other', 'node_modules/.cache/quorate'])(
  'a store in %s passes',
  async (path) => {
    expect(await use(path)).toEqual([]);
  },
);

test('a link counts by where it leads', async () => {
  symlinkSync(folder('volume'), join(folder('dist'), 'linked'), 'junction');
  symlinkSync(folder('dist/inner'), join(project, 'outer'), 'junction');
  expect(await use('dist/linked/data')).toEqual([]);
  await expect(use('outer/data')).rejects.toThrow('the next build');
});

/** The flags of `unshare` for a table of mounts that ends with the process. */
const OWN_MOUNTS = ['--map-root-user', '--mount'];

test.runIf(spawnSync('unshare', [...OWN_MOUNTS, 'true']).status === 0)('a mount passes, also on the same device', async () => {
  const program = await bundle(new URL('../../cli/src/bin.ts', import.meta.url), { folder: folder('program') });
  const script = 'mount --bind "$1" "$2" && "$3" "$4" format --data "$2" --name shop';
  execFileSync('unshare', [
    ...OWN_MOUNTS,
    'sh',
    '-c',
    script,
    'sh',
    folder('mounted'),
    folder('dist/my volume'),
    process.execPath,
    program,
  ]);
  expect(readdirSync(folder('mounted'))).toContain('manifest-a');
});

test.each(NAMES)('a %s that exists goes on, with a warning', async (user) => {
  await use(`old-${user}`, user);
  renameSync(join(project, `old-${user}`), join(folder('.next'), user));
  expect(await use(`.next/${user}`, user)).toEqual([expect.stringContaining('the next build may delete')]);
});

test('a server without a logger gives the warning to the process', async () => {
  await use('old');
  renameSync(join(project, 'old'), join(folder('dist'), 'old'));
  const warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  onTestFinished(() => warn.mockRestore());
  await (await startServer({ dataDir: join(project, 'dist/old'), client: false })).close();
  expect(warn).toHaveBeenCalledWith(expect.stringContaining('the next build may delete'));
});
