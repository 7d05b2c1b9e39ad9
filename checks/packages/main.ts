/**
 * Tests the packages as users get them: packs them, installs them in empty folders, and uses them.
 *
 * `--all` tries every test runner, compiler, Node version and way to install that the documentation
 * names. That installs many packages and takes minutes.
 *
 * `--manual` tries only the code blocks of the manual.
 *
 * `--managers` tries only the commands of docs/installing.md. Without `--all`, only one manager
 * installs from git.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { type Packed, packAll } from '../../scripts/pack.ts';
import { run } from '../../scripts/run.ts';
import { inParallel } from '../harness/parallel.ts';
import { tryBundlers, tryEngine } from './bundlers.ts';
import { checkDeclarations } from './declarations.ts';
import { tryWithKoffi, tryWithoutKoffi } from './kerberos.ts';
import { tryMachineGuide } from './machine-guide.ts';
import { tryManagers } from './managers.ts';
import { tryManual } from './manual.ts';
import { checkNotices } from './notices.ts';
import { checkVersion, install, sizeOf } from './project.ts';
import { tryReadme } from './readme.ts';
import { type Runner, tryRunner } from './runners.ts';
import { SERVICE_DEPENDENCIES, tryServices } from './services.ts';
import { tryShop } from './shop.ts';
import { trySuites } from './suites.ts';
import { tryRepositoryTypes, tryTypes } from './types.ts';

const root = join(import.meta.dirname, '../..');
const { values } = parseArgs({
  options: { all: { type: 'boolean', default: false }, manual: { type: 'boolean' }, managers: { type: 'boolean' } },
});
const work = mkdtempSync(join(tmpdir(), 'quorate-packages-'));
process.on('exit', () => rmSync(work, { recursive: true, force: true }));

/** The number of packages that `@quorate/connect` installs: itself and three dependencies. */
const CONNECT_PACKAGES = 4;

/** The limit of the installed tarball, without its dependencies. */
const FILES_MAX = 900;

const NODE_TEST: Runner = {
  name: 'node:test',
  command: [process.execPath, '--test'],
  preamble: "const { afterEach, beforeEach, test } = require('node:test');\n",
};

/** The packages that pages and examples import beside Quorate. */
const IMPORTED = { ...SERVICE_DEPENDENCIES, '@opentelemetry/api': '1', 'fast-check': '4', 'node-cron': '4', vitest: '4' };

const tarball = join(work, 'quorate.tgz');
await run(root, process.execPath, 'scripts/tarball.mjs', tarball);
if (values.manual) {
  await tryManual((await install(join(work, 'manual'), { quorate: `file:${tarball}`, ...IMPORTED })).folder);
} else {
  if (!values.managers) await Promise.all([trySinglePackage(), trySeparatePackages()]);
  if (values.managers || values.all) await tryManagers(join(work, 'managers'), tarball, { all: values.all });
}

/** Uses the packages named `@quorate/…`, which `npm run build` has built. */
async function trySeparatePackages(): Promise<void> {
  const packed = await packAll(work);
  console.log(`${Object.keys(packed).length} packages packed; publint and attw find no fault.`);
  await tryAllTogether(packed);
  await tryConnectAlone(packed);
  if (values.all) await tryTools(packed);
}

async function tryAllTogether(packages: Packed): Promise<void> {
  const types = values.all ? { typescript6: 'npm:typescript@6', typescript7: 'npm:typescript@7' } : {};
  const { folder, seconds } = await install(
    join(work, 'user'),
    { ...packages, '@types/node': '20', 'fast-check': '4', zod: '4', ...types },
    packages,
  );
  const said = await run(folder, 'npx', '--no-install', 'quorate', '--version');
  for (const name of Object.keys(packages)) {
    checkVersion(join(folder, 'node_modules', name), said);
    checkNotices(join(folder, 'node_modules', name));
  }
  const names = JSON.stringify([...Object.keys(packages), '@quorate/testkit/fast-check']);
  await run(folder, process.execPath, '--input-type=module', '--eval', `for (const name of ${names}) await import(name);`);
  await run(folder, process.execPath, '--eval', `for (const name of ${names}) require(name);`);
  await tryReadme(folder);
  console.log(`Installed together in ${seconds} s, every package loads, and the README's examples print what they say.`);
  await tryTypes(folder, join(root, 'node_modules/typescript'), 5);
  if (values.all) for (const major of [6, 7]) await tryTypes(folder, join(folder, `node_modules/typescript${major}`), major);
  console.log(`Types are right with TypeScript ${values.all ? '5.9, 6 and 7' : '5.9'}, also in a browser.`);
  await tryRunner(folder, NODE_TEST);
}

/** Checks that the client-only package installs no server code. */
async function tryConnectAlone(packages: Packed): Promise<void> {
  const name = '@quorate/connect';
  const project = await install(join(work, 'connect'), { [name]: packages[name] as string }, packages);
  const { packages: count, megabytes } = sizeOf(join(project.folder, 'node_modules'));
  if (count !== CONNECT_PACKAGES) throw new Error(`${name} installs ${count} packages, not ${CONNECT_PACKAGES}`);
  await run(project.folder, process.execPath, '--eval', `require('${name}').connect`);
  console.log(`${name} alone installs ${count} packages, ${megabytes} MB.`);
}

/** Uses the package `quorate` of the tarball, which the manual describes. */
async function trySinglePackage(): Promise<void> {
  const tools = { webpack: '5', jest: '30', bun: '1' };
  const { folder, seconds } = await install(join(work, 'single'), { quorate: `file:${tarball}`, ...IMPORTED, ...tools });
  checkVersion(join(folder, 'node_modules/quorate'), await run(folder, 'npx', '--no-install', 'quorate', '--version'));
  console.log(`The tarball has the licences of all that is built in: ${checkNotices(join(folder, 'node_modules/quorate')).join(', ')}.`);
  const { megabytes, files } = sizeOf(join(folder, 'node_modules/quorate'));
  if (files > FILES_MAX) throw new Error(`quorate installs ${files} files, and may have ${FILES_MAX}`);
  console.log(`It installs ${megabytes} MB in ${files} files.`);
  await tryRepositoryTypes(folder, join(root, 'node_modules/typescript'));
  await tryReadme(folder);
  console.log(`Installed from the tarball in ${seconds} s, its command runs, and the README's examples print what they say.`);
  await inParallel(2, [
    () => tryManual(folder),
    () => trySuites(folder),
    async () => checkDeclarations(folder),
    () => tryBundlers(folder, join(work, 'bundles')),
    () => tryEngine(folder, join(work, 'bun'), 'Bun', [join(folder, 'node_modules/.bin/bun'), '--no-install']),
    () => tryServices(folder),
    () => tryShop(folder),
    () => tryMachineGuide(folder),
    () => tryWithoutKoffi(folder),
    async () => tryWithKoffi((await install(join(work, 'kerberos'), { quorate: `file:${tarball}`, koffi: '3' })).folder),
  ]);
  if (!values.all) return;
  const engines = await install(join(work, 'engines'), { node22: 'npm:node@22', node24: 'npm:node@24', deno: '2' });
  await tryEngine(folder, join(work, 'deno'), 'Deno', [join(engines.folder, 'node_modules/.bin/deno'), 'run', '--allow-all']);
  for (const name of ['node22', 'node24']) {
    const node = join(engines.folder, 'node_modules', name, 'bin/node');
    await tryReadme(folder, node);
    console.log(`The same on Node ${(await run(folder, node, '--version')).trim()}.`);
  }
}

/** Installs and tries Jest, Vitest and Bun. */
async function tryTools(packages: Packed): Promise<void> {
  const { quorate = '' } = packages;
  for (const version of ['29', '30']) {
    const { folder } = await install(join(work, `jest${version}`), { quorate, jest: version, 'jest-environment-jsdom': version }, packages);
    for (const place of ['node', 'jsdom'])
      await tryRunner(folder, { name: `Jest ${version}, ${place}`, command: ['npx', 'jest', '-i', '--env', place] });
  }
  const { folder } = await install(join(work, 'runners'), { quorate, vitest: '4', bun: '1' }, packages);
  await tryRunner(folder, { name: 'Vitest', command: ['npx', 'vitest', 'run', '--globals'] });
  await tryRunner(folder, { name: 'Bun', command: ['npx', 'bun', 'test'] });
}
