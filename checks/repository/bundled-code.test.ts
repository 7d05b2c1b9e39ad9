// Tests what the build takes from other packages. The check `packages` reads the finished tarballs.
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';
import { describe, expect, onTestFinished, test } from 'vitest';
import { directImports, withImports } from '../../scripts/direct-imports.mjs';
import { embedThread, sharedThread, threadProgram } from '../../scripts/embed-thread.mjs';
import { withConst } from '../../scripts/keep-const.mjs';
import { noticesOf } from '../../scripts/notices.mjs';
import { publicEntries, sourcesOf } from '../../scripts/workspace.mjs';

const { dependencies, peerDependencies } = JSON.parse(readFileSync(new URL('../../package.json', import.meta.url), 'utf8'));

test("the server's thread has no copy of a package that is installed with Quorate", async () => {
  const { inputs, outputs } = (await sharedThread('thread')).metafile;
  const installed = Object.keys({ ...dependencies, ...peerDependencies });
  expect(Object.keys(inputs).filter((file) => installed.some((name) => file.includes(`node_modules/${name}/`)))).toEqual([]);
  const loaded = Object.values(outputs).flatMap(({ imports }) => imports.map(({ path }) => path).filter((path) => !isBuiltin(path)));
  // A thread in a bundle must borrow each library that it uses. It never reads key stores.
  expect(loaded.sort()).toEqual(['jks-js', 'node-forge', 'prom-client', 'ws']);
});

test("the server's thread initializes its admin port lazily, but not its cores", async () => {
  const lazy = (await threadProgram('thread'))?.match(/(?<=init_)(?:admin_port|replica|member|data_tree|log_storage)(?==)/g);
  expect(lazy).toEqual(['admin_port']);
});

test('the thread of file: has no code for ports, peers or TLS, and can use the compile cache', async () => {
  const [output] = Object.values((await sharedThread('file-thread')).metafile.outputs);
  const files = Object.entries(output?.inputs ?? {}).flatMap(([file, { bytesInOutput }]) => (bytesInOutput > 0 ? file : []));
  expect(files).toContain('packages/system/src/server/server-life.ts');
  expect(files.filter((file) => /^packages\/dashboard\/|\/(?:open-ports|peer-transport|member-host|tls-front)\.ts$/.test(file))).toEqual(
    [],
  );
  expect(output?.imports.map(({ path }) => path).filter((path) => !isBuiltin(path) || /tls|http|child_process/.test(path))).toEqual([]);
  expect(await threadProgram('file-thread')).not.toContain('import(');
});

describe('a top-level var of a bundle', () => {
  test.each([
    ['var a = 1;', 'const a = 1;'],
    ['var a={},b,c=class{};a.x=-a[c]++', 'const a={};var b;const c=class{};a.x=-a[c]++'],
  ])('becomes const in %s', (code, expected) => {
    expect(withConst(code)).toBe(expected);
  });

  test.each([
    'a = 2',
    '() => a ??= 2',
    'a++',
    '--a',
    '[...a] = b',
    '({ a } = b)',
    '({ b: [a = 1] } = b)',
    'for (a of b);',
    'for (a in b);',
    '{ var a; }',
    'var { a } = b;',
  ])('stays beside %s', (use) => {
    expect(withConst(`var a = 1; ${use}`)).toBe(`var a = 1; ${use}`);
  });
});

test('the build rewrites imports, but not text that looks like one', () => {
  const real = "import {\n  simulate,\n} from '@quorate/testkit';";
  const sourceWith = (first: string, second: string): string =>
    ['#!/usr/bin/env node', "/** It's `a`. */", first, "// It's b.", "import 'b';", second, `const text = \`\n${real}\`;`].join('\n');
  expect(withImports(sourceWith(real, real), (_, specifier) => specifier)).toBe(sourceWith('@quorate/testkit', '@quorate/testkit'));
});

test('a guest of file: loads nothing of a server', async () => {
  const { metafile } = await build({
    absWorkingDir: fileURLToPath(new URL('../..', import.meta.url)),
    entryPoints: Object.fromEntries(publicEntries.map(({ name, source }) => [name, source])),
    ...{
      bundle: true,
      splitting: true,
      format: 'esm',
      platform: 'node',
      outdir: 'dist',
      write: false,
      metafile: true,
      logLevel: 'error',
    },
    alias: sourcesOf(),
    external: Object.keys({ ...dependencies, ...peerDependencies }),
    plugins: [embedThread, directImports()],
  });
  const outputs = Object.entries(metafile.outputs);
  const loaded = new Set(outputs.filter(([, { entryPoint = '' }]) => /(?:service\/src\/index|places\/local-place)\.ts$/.test(entryPoint)));
  expect(loaded.size).toBe(2);
  for (const [, { imports }] of loaded)
    for (const output of outputs)
      if (imports.some(({ path, kind }) => path === output[0] && kind === 'import-statement')) loaded.add(output);
  const files = [...loaded].flatMap(([, { inputs }]) => Object.keys(inputs));
  expect(
    files.filter((file) => /^packages\/(?:log|tree|dashboard)\/|\/(?:peer|server|(?:file-)?thread-code|tcp-connector)\.ts$/.test(file)),
  ).toEqual([]);
});

describe('the notices of a build', () => {
  async function noticesIn(folder: string, entry: string): Promise<Record<string, string>> {
    const options = { absWorkingDir: folder, entryPoints: [entry], plugins: [embedThread] };
    const { metafile } = await build({ ...options, bundle: true, format: 'esm', metafile: true, write: false });
    return Object.fromEntries(await noticesOf([metafile], folder));
  }

  /** Returns a project that uses `@a/outer`, which uses `inner`. It imports `unused` in vain. */
  function project(innerFiles: Record<string, string>): string {
    const folder = mkdtempSync(join(tmpdir(), 'notices-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const write = (home: string, name: string, files: Record<string, string>): void => {
      const manifest = JSON.stringify({ name, version: '1.2.3', license: 'MIT', sideEffects: false });
      for (const [file, text] of Object.entries({ 'package.json': manifest, ...files })) {
        mkdirSync(dirname(join(folder, home, file)), { recursive: true });
        writeFileSync(join(folder, home, file), text);
      }
    };
    write('.', 'ours', { 'main.js': "import { x } from 'unused'; export { outer } from '@a/outer';" });
    write('node_modules/unused', 'unused', { 'index.js': 'export const x = 1;' });
    write('node_modules/@a/outer', '@a/outer', { 'index.js': "import { y } from 'inner'; export const outer = y();", LICENSE: 'outer' });
    write('node_modules/@a/outer/node_modules/inner', 'inner', { 'index.js': 'export const y = () => 2;', ...innerFiles });
    return folder;
  }

  test('cover the packages that have code in the output, at any depth', async () => {
    const folder = project({ 'Licence.md': 'inner\r\nterms\r\n', NOTICE: 'its notice' });
    const expected = { '@a/outer 1.2.3 (MIT)': 'outer', 'inner 1.2.3 (MIT)': 'inner\nterms\n\nits notice' };
    expect(await noticesIn(folder, 'main.js')).toEqual(expected);
  });

  test('are refused if a package has no licence file', async () => {
    await expect(noticesIn(project({ NOTICE: 'no terms' }), 'main.js')).rejects.toThrow(/^inner .* has no licence file/);
  });

  test.each([
    ['dashboard/src/http/generated-page.ts', ['diff', 'preact', 'uplot']],
    ['embedded/src/threads/thread-code.ts', ['@noble/hashes']],
    ['embedded/src/threads/file-thread-code.ts', ['@noble/hashes']],
  ])('cover the code in the strings of %s', async (file, names) => {
    const notices = await noticesIn(fileURLToPath(new URL('../../packages', import.meta.url)), `./${file}`);
    expect(Object.keys(notices).map((title) => title.split(' ')[0])).toEqual(expect.arrayContaining(names));
    for (const text of Object.values(notices)) expect(text).toMatch(/Copyright.*WARRANT/s);
  });
});
