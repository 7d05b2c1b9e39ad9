import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { openEnsemble, startServer } from '@quorate/node';
import { buildFolderWarning } from '@quorate/system/internal';
import { afterAll, expect, onTestFinished, test, vi } from 'vitest';

const project = mkdtempSync(join(tmpdir(), 'quorate-built-'));
writeFileSync(join(project, 'package.json'), '{}');
afterAll(() => rmSync(project, { recursive: true, force: true }));

test.each(['.next', '.nuxt', '.output', '.svelte-kit', 'node_modules', 'dist', 'build', 'out'])('a store in %s gets a warning', (name) => {
  for (const rest of ['', 'data', 'standalone/apps/web/data'])
    expect(buildFolderWarning(join(project, name, rest))).toContain(`lies in ${join(project, name)}, so the next`);
});

test.each(['data', 'next/data', '.next-data', 'users/build/data', '.next/../data'])('a store in %s gets none', (path) => {
  expect(buildFolderWarning(`${project}/${path}`)).toBeUndefined();
});

test('file: gives the warning to its logger', async () => {
  const logger = { info() {}, warn: vi.fn(), error() {} };
  await (await openEnsemble(`file:${join(project, '.next/standalone/coordination')}`, { logger })).close();
  // On a busy computer, the server also warns of its disk.
  const warnings = logger.warn.mock.calls.filter(([, text]) => !/disk (that )?is slow/.test(text));
  expect(warnings).toEqual([[expect.anything(), expect.stringContaining('the next build may delete')]]);
});

test('a server without a logger gives it to the process', async () => {
  const warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  onTestFinished(() => warn.mockRestore());
  await (await startServer({ dataDir: join(project, 'dist/data'), autocreate: true, client: false })).close();
  expect(warn).toHaveBeenCalledWith(expect.stringContaining('the next build may delete'));
});
