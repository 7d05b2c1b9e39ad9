/** Node's permission model, which does not reach the threads of a server by itself. */
import { execFile } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { bundle } from '../../../../checks/harness/bundle.ts';
import { freePorts } from '../../../../checks/harness/free-ports.ts';
import { IS_LINUX } from '../../../../checks/harness/system.ts';

const isKnown = (flag: string): boolean => process.allowedNodeEnvironmentFlags.has(flag);
const RESTRICTED = isKnown('--permission') ? '--permission' : '--experimental-permission';
const OTHERS = ['--allow-worker', '--allow-net'].filter(isKnown);
/** The check `platforms` may preload a module from here. */
const PRELOADS = join(import.meta.dirname, '../../../../checks/*');

const folder = realpathSync(mkdtempSync(join(tmpdir(), 'quorate-')));
let program: string;
beforeAll(async () => {
  mkdirSync(join(folder, 'code'));
  program = await bundle(new URL('../support/one-write.ts', import.meta.url), { folder: join(folder, 'code') });
});
afterAll(() => rmSync(folder, { recursive: true }));

const newDirectory = (): string => mkdtempSync(join(folder, 'data-'));
const flagsFor = (directory: string): string[] => [
  ...['read', 'write'].map((use) => `--allow-fs-${use}=${join(directory, '*')}`),
  ...OTHERS,
];

async function write(place: string, directory: string, flags: readonly string[]): Promise<string> {
  const args = [
    RESTRICTED,
    `--allow-fs-read=${program}`,
    `--allow-fs-read=${PRELOADS}`,
    ...flags,
    program,
    place,
    directory,
    String(await freePorts(1)),
  ];
  return (await promisify(execFile)(process.execPath, args)).stdout.trim().replaceAll('"', '');
}

describe.each(['file', 'join', 'joinEnsemble', 'server'])('%s', (place) => {
  test('works with the permissions for its directory alone', async () => {
    const directory = join(newDirectory(), 'new');
    expect(await write(place, directory, flagsFor(directory))).toBe('written');
  });

  test('works if everything may be read', async () => {
    const directory = newDirectory();
    expect(await write(place, directory, ['--allow-fs-read=*', ...flagsFor(directory).slice(1)])).toBe('written');
  });

  test('writes nothing where the process may not write, and names the flag', async () => {
    const directory = newDirectory();
    const said = await write(place, directory, ['--allow-fs-read=*', ...flagsFor(newDirectory()).slice(1)]);
    expect(said).toContain(`start Node with ${flagsFor(directory)[1]}`);
    expect(readdirSync(directory)).toEqual([]);
  });
});

test.each(['--allow-fs-read', ...OTHERS])("the server's thread does not start without %s", async (missing) => {
  const directory = newDirectory();
  const flags = flagsFor(directory).filter((flag) => !flag.startsWith(missing));
  expect(await write('file', directory, flags)).toContain(`start Node with ${missing}`);
});

test.runIf(IS_LINUX).each(['file', 'server'])('%s works with a long path if it may use its own descriptors', async (place) => {
  const directory = join(newDirectory(), 'long'.repeat(30));
  expect(await write(place, directory, [...flagsFor(directory), ...flagsFor('/proc/self/fd')])).toBe('written');
});

test('the thread loads no library for Kerberos without --allow-addons', async () => {
  const directory = newDirectory();
  expect(await write('kerberos', directory, flagsFor(directory))).toContain('start Node with --allow-addons');
});
