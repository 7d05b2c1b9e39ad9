// Tests the packages of a release, installed without a registry.
import { readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { npmName } from '../../../.config/architecture.js';
import { run } from '../../../scripts/run.ts';
import { versionOf } from '../../../scripts/version.ts';
import { publicEntries, publicFolders, ROOT } from '../../../scripts/workspace.mjs';
import { tryBundler } from '../bundlers.ts';
import { checkDeclarations } from '../declarations.ts';
import { tarballs, WORK } from '../installed.ts';
import { checkNotices } from '../notices.ts';
import { prepare } from '../prepare.ts';
import { checkVersion, createProject, install, packagesIn } from '../project.ts';
import { deadLinks, tryReadme } from '../readme.ts';
import { tryTypes } from '../types.ts';

const names = publicFolders.map(npmName);
const project = join(WORK, 'scoped');

prepare(async () => {
  const packed = await tarballs();
  const ours = names.map((name) => [name, `file:${packed}/${name.replace('@quorate/', 'quorate-')}-${versionOf(ROOT)}.tgz`]);
  const compilers = { typescript5: 'npm:typescript@5', typescript6: 'npm:typescript@6', typescript7: 'npm:typescript@7' };
  // The older settings of the compiler need fast-check 4, which also has CommonJS.
  await install(project, { ...Object.fromEntries(ours), ...compilers, '@types/node': '26', 'fast-check': '4', zod: '4' });
});

test('every export of quorate has its type', () => checkDeclarations(project, 'Node16'));

describe.concurrent('all packages together', () => {
  test('have one version, their licences and no dead link', async () => {
    const printed = await run(project, process.execPath, 'node_modules/@quorate/cli/dist/esm/bin.js', '--version');
    for (const name of names) {
      checkVersion(join(project, 'node_modules', name), printed);
      checkNotices(join(project, 'node_modules', name));
      expect(deadLinks(project, name), name).toEqual([]);
    }
  });

  test.each(['await import', 'require'])('have each class and function once, with %s', async (load) => {
    const scoped = publicEntries.map(({ specifier }) => specifier).filter((specifier) => specifier !== 'quorate');
    const program = `(async () => {
      for (const name of ${JSON.stringify(scoped)}) assert.deepStrictEqual({ ...${load}(name) }, { ...${load}(name.slice(1)) });
      const { Ensemble, VirtualClock } = ${load}('quorate');
      assert.equal(VirtualClock, (${load}('@quorate/ports')).VirtualClock);
      const ensemble = await Ensemble.start();
      const client = await ensemble.connect();
      assert(client instanceof (${load}('@quorate/client')).Client);
      await assert.rejects(client.getData('/missing'), (${load}('@quorate/protocol')).ZooKeeperError);
      await ensemble.close();
      console.log('once');
    })()`;
    expect(await run(project, process.execPath, '--eval', program)).toBe('once\n');
  });

  test('work in a bundle', () => tryBundler(project, WORK, 'esbuild, CommonJS from CommonJS'));
  test.each([5, 6, 7])('have types for TypeScript %i', (major) =>
    tryTypes(project, join(project, `node_modules/typescript${major}`), major),
  );
});

describe.concurrent('the command of installing.md', () => {
  const page = readFileSync(join(ROOT, 'docs/installing.md'), 'utf8');

  test.each(['zab', 'tree', 'session', 'connect'])('installs %s alone', async (part) => {
    const name = npmName(part);
    const command =
      new RegExp(`^npm install ./tarballs/quorate-${part}-.*`, 'm').exec(page)?.[0] ?? expect.fail('the page has no such command');
    const folder = createProject(join(WORK, part));
    symlinkSync(await tarballs(), join(folder, 'tarballs'));
    await run(folder, 'sh', '-c', `${command.replaceAll('VERSION', versionOf(ROOT))} --offline`);
    expect(packagesIn(folder)).toHaveLength(command.split('.tgz').length - 1);
    await run(folder, process.execPath, '--eval', `require('${name}')`);
    if (part !== 'connect') await tryReadme(folder, { name, format: 'mts' });
  });
});
