import { join } from 'node:path';
import { describe, test } from 'vitest';
import { lintTarball } from '../../../scripts/lint-tarball.ts';
import { fetchNode } from '../../harness/node-versions.ts';
import { BUNDLERS, tryBundler, tryEngine } from '../bundlers.ts';
import { once, projectWith, tarball, WORK } from '../installed.ts';
import { tryWithKoffi } from '../kerberos.ts';
import { checkOpenHandles } from '../open-handles.ts';
import { install } from '../project.ts';
import { strictNode, tryReadme } from '../readme.ts';
import { tryRunner } from '../runners.ts';
import { RUNNERS, trySuites } from '../suites.ts';
import { tryNode10Types } from '../types.ts';

const jest = (version: string) => ({ jest: version, 'jest-environment-jsdom': version });
const tools = once(() => projectWith('tools', { ...jest('30'), 'fast-check': '4', bun: '1', koffi: '3', vitest: '5', webpack: '5' }));
const oldJest = once(() => projectWith('old-jest', jest('29')));
const engines = once(() => install(join(WORK, 'engines'), { deno: '2' }));

test('publint and attw find no fault with the tarball', async () => lintTarball(await tarball()));

describe.concurrent('the tarball', () => {
  test('has types for compilers that ignore `exports`', async () => tryNode10Types(await tools()));
  test('loads Kerberos if koffi is installed', async () => tryWithKoffi(await tools()));
  test.each(Object.keys(BUNDLERS))('works in a bundle of %s', async (name) => tryBundler(await tools(), WORK, name));

  test("runs the server's thread on Bun", async () => {
    await tryEngine(await tools(), join(WORK, 'bun'), 'Bun', [join(await tools(), 'node_modules/.bin/bun'), '--no-install']);
  });

  test("runs the server's thread on Deno", async () => {
    await tryEngine(await tools(), join(WORK, 'deno'), 'Deno', [join(await engines(), 'node_modules/.bin/deno'), 'run', '--allow-all']);
  });
});

test.each(['oldest', 'newest'])('the README runs on the %s Node', async (name) => {
  const runtime = strictNode(fetchNode(name));
  for (const format of ['mjs', 'cjs'] as const) await tryReadme(await tools(), { format, runtime });
});

test.each(RUNNERS)('the contract suites pass in $name', async (runner) => trySuites(await tools(), runner));

test.each([
  [29, oldJest],
  [30, tools],
])('Jest %i finds no open handle', async (_, project) => checkOpenHandles(await project()));

describe('a test runner passes, and ends after a test that fails', () => {
  test.each(RUNNERS)('$name', async (runner) => tryRunner(await tools(), runner));

  test.each([
    ['Jest 29', 'node', oldJest],
    ['Jest 29', 'jsdom', oldJest],
    ['Jest 30', 'jsdom', tools],
  ])('%s, %s', async (name, place, project) => tryRunner(await project(), { name, command: ['npx', 'jest', '-i', '--env', place] }));
});
