import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { run } from '../../scripts/run.ts';
import { pagesIn, ROOT } from '../../scripts/workspace.mjs';
import { tryBundler } from './bundlers.ts';
import { tryDatabase } from './database.ts';
import { checkDeclarations } from './declarations.ts';
import { project, WORK } from './installed.ts';
import { tryWithoutKoffi } from './kerberos.ts';
import { tryKeyValue } from './key-value.ts';
import { checkManualTypes } from './manual.ts';
import { checkNotices } from './notices.ts';
import { loadOwnNetwork, tryOwnMachine, tryOwnNetwork } from './own-network.ts';
import { prepare } from './prepare.ts';
import { checkVersion, filesContaining } from './project.ts';
import { deadLinks, tryReadme } from './readme.ts';
import { SET_UPS, trySetUp } from './set-ups.ts';

let folder: string;
prepare(async () => {
  folder = await project();
});

// The compiler blocks this process, so nothing runs beside it.
test('every export has its type, in ES modules and in CommonJS', () => checkDeclarations(folder, 'Node20'));
test("the manual's code blocks have the right types", () => checkManualTypes(folder));

describe.concurrent('the tarball', () => {
  test.each(['mjs', 'cjs'] as const)('runs its README as .%s', (format) => tryReadme(folder, { format }));
  test('has the files to which its pages link', () => {
    const pages = pagesIn(join(folder, 'node_modules/quorate'));
    expect(pages.length).toBeGreaterThan(30);
    expect(pages.flatMap((page) => deadLinks(folder, 'quorate', page))).toEqual([]);
  });
  test('has the licences of all that is built in', () => expect(checkNotices(join(folder, 'node_modules/quorate'))).toContain('msgpackr'));
  test('has a command that names its version', async () => {
    checkVersion(join(folder, 'node_modules/quorate'), await run(folder, 'npx', '--no-install', 'quorate', '--version'));
  });
  test('exports its package.json', async () => {
    expect(await run(folder, process.execPath, '--print', "require('quorate/package.json').name")).toBe('quorate\n');
  });
  test('has no path of the folder in which it was built', () => {
    // The root alone may be as short as `/app`, which a page can name too.
    const paths = ['packages', 'scripts', 'node_modules/.pnpm'].map((name) => join(ROOT, name));
    expect(filesContaining(join(folder, 'node_modules/quorate'), paths)).toEqual([]);
  });
  test.each(['await import', 'require'])('records a simulation as a test that runs, with %s', async (load) => {
    const program = `(async () => console.log((${load}('quorate/testkit')).simulate({ seed: 1, knobs: { runMs: 500 }, record: true }).record.test))()`;
    const file = join(folder, `recorded by ${load}.mjs`);
    writeFileSync(file, await run(folder, process.execPath, '--eval', program));
    expect(await run(folder, process.execPath, '--test-reporter=tap', file)).toContain('\nok 1 - seed 1 violates no property\n');
  });
  test('has a key-value store that loses no write', () => tryKeyValue(folder, { kills: 4, changes: 2 }));
  test('has a presence service in which a silent user goes offline', async () => {
    expect(await run(folder, process.execPath, 'node_modules/quorate/examples/presence/demo.mjs')).toMatch(/silent\n.*online: ann\n$/);
  });
  test('has an application that applies each payload to SQLite once', () => tryDatabase(folder));
  test("runs on a network of one's own, and loses no write there", async () => {
    await tryOwnNetwork(folder);
    await loadOwnNetwork(folder, 'NATS', { kills: 2, writesMin: 0 });
  });
  test("has a machine on a network of one's own that survives kills", () => tryOwnMachine(folder));
  test('works in a bundle', () => tryBundler(folder, WORK, 'esbuild, ESM'));
  test.each(Object.entries(SET_UPS))('works with %s', async (_, program) => expect(await trySetUp(folder, WORK, program)).toBe(''));
  test('does not install koffi, and says how to get it', () => tryWithoutKoffi(folder));
});
