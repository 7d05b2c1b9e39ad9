/** The two files of an identity, which a release that knows only the first may share. */
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { diskThreads } from '@quorate/system/internal';
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import type { Identity } from '../src/join/core/identity.js';
import { InstanceFiles } from '../src/join/instance-files.js';
import { IDENTITY_FILE, TERMS_FILE } from '../src/join/stored-identity.js';

const TERMS = [{ epoch: 1, base: 0, wallMs: 5, nonce: 7, isWarm: false }];
const OTHER_ID = 'f'.repeat(16);

let dataDir: string;
let files: InstanceFiles;
/** The identity before it got its terms. */
let first: Identity;

beforeEach(async () => {
  dataDir = mkdtempSync(join(tmpdir(), 'quorate-instance-'));
  files = await InstanceFiles.open({ dataDir, name: 'shop' });
  onTestFinished(() => files.close().then(() => rmSync(dataDir, { recursive: true })));
  first = files.identity;
  await files.saveIdentity({ ...first, terms: TERMS });
});

const oldView = (): Identity => JSON.parse(readFileSync(join(dataDir, IDENTITY_FILE), 'utf8'));

async function reopened(): Promise<Identity> {
  await files.close();
  files = await InstanceFiles.open({ dataDir, name: 'shop' });
  return files.identity;
}

test('a new term is stored, and leaves instance.json as it is', async () => {
  expect([oldView(), await reopened()]).toEqual([first, { ...first, terms: TERMS }]);
});

test('any other change puts all terms into instance.json', async () => {
  const next = { ...files.identity, isFounded: true };
  await files.saveIdentity(next);
  await files.check();
  expect([oldView(), await reopened(), existsSync(join(dataDir, TERMS_FILE))]).toEqual([next, next, false]);
});

test('an identity that an earlier release has written since does not get the terms', async () => {
  writeFileSync(join(dataDir, IDENTITY_FILE), JSON.stringify({ ...first, id: OTHER_ID }));
  expect(await reopened()).toEqual({ ...first, id: OTHER_ID });
});

test('overwritten terms stop the instance, and the next start does without them', async () => {
  writeFileSync(join(dataDir, TERMS_FILE), '{');
  await expect(files.saveIdentity(first)).rejects.toThrow(`${TERMS_FILE} was removed or overwritten`);
  expect(await reopened()).toEqual(first);
});

test('a file is flushed before its renaming, and the directory after it', async () => {
  using run = vi.spyOn(diskThreads, 'run');
  await files.saveIdentity(first);
  const names = run.mock.calls.map(([{ name }]) => name);
  expect(names.filter((name) => ['write', 'fsync', 'rename'].includes(name))).toEqual(['write', 'fsync', 'rename', 'fsync']);
});

test('a backup is stored whole, also if a piece takes several trips', async () => {
  const pieces = [Buffer.from('head'), Buffer.alloc(1_500_000, 'pattern'), Buffer.from('end')];
  await files.saveBackup(pieces, 'name');
  expect(readFileSync(join(dataDir, 'backup')).equals(Buffer.concat(pieces))).toBe(true);
});
