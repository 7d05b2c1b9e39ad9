/** Runs small test files under the settings of each project: the seed, the guard, the reporter. */
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect } from 'vitest';
import { runToEnd } from '../../scripts/run.ts';
import { ROOT } from '../../scripts/workspace.mjs';
import { test } from '../harness/fixtures.ts';
import { faultOfTests } from '../simulated/explore/properties.ts';

const pathOf = (file: string): string => JSON.stringify(join(ROOT, file));

const IMPORTS = `import * as fc from 'fast-check';
import { test } from 'vitest';
import { expectWarnings } from ${pathOf('checks/harness/warnings.ts')};
`;

function save(folder: string, files: Readonly<Record<string, string>>): void {
  symlinkSync(join(ROOT, 'node_modules'), join(folder, 'node_modules'), 'junction');
  for (const [name, code] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), IMPORTS + code);
  }
}

const optionsFor = (folder: string, config = 'vitest.config.ts'): string[] => ['--root', folder, '--config', join(ROOT, config)];

const vitest = (folder: string, config?: string) =>
  runToEnd(folder, ['node', 'node_modules/vitest/vitest.mjs', 'run', '--no-color', '--maxWorkers=1', ...optionsFor(folder, config)]);

/** A test that reports its own seed, and that of a module which Node may load natively. */
const SEEDS = `import { seed } from './seed.ts';
test('seeds', async ({ task }) => {
  let own;
  await fc.assert(fc.property(fc.nat(), () => true), { plugins: [() => ({ onAllRunsComplete: (run) => void (own = run.seed) })] });
  throw new Error(task.file.name + ' has ' + own + ' and ' + seed + '.');
});`;
const SEED = `export let seed;
await fc.assert(fc.property(fc.nat(), () => true), { plugins: [() => ({ onAllRunsComplete: (run) => void (seed = run.seed) })] });`;

test('the seed of explore reaches each kind of test, and a failure names its command', async ({ folder }) => {
  const files = ['packages/tree/test/short.test.ts', 'packages/tree/test/memory.test.ts', 'checks/long.test.ts'];
  save(folder, { ...Object.fromEntries(files.map((file) => [file, SEEDS])), 'packages/tree/test/seed.ts': SEED, 'checks/seed.ts': SEED });
  const fault = await faultOfTests(optionsFor(folder), 77);
  for (const file of files) expect(fault).toContain(`${file} has 77 and 77.`);
  expect(fault).toContain('isolated');
  expect(fault).toContain(`QUORATE_SEED=77 npx vitest run --root ${folder}`);
});

test('the seed is fixed, also in the specs of a check', async ({ folder }) => {
  save(folder, { 'a.spec.ts': SEEDS, 'seed.ts': SEED });
  const seed = process.env['QUORATE_SEED'] ?? 1;
  expect((await vitest(folder, 'checks/vitest.config.ts')).text).toContain(`a.spec.ts has ${seed} and ${seed}.`);
});

test('a test fails if it prints, unless a busy computer can cause that; only failures are listed', async ({ folder }) => {
  const failing = {
    'tree/test/warns': "process.emitWarning('odd')",
    'tree/test/complains': "console.error('odd')",
    'node/test/chats': "console.log('odd')",
    'tree/test/misses': "expectWarnings('usual')",
    'tree/test/adds': "expectWarnings('usual'); process.emitWarning('usual'); process.emitWarning('odd')",
  };
  const passing = {
    'tree/test/expects': "expectWarnings('caught 1', /caught 2/); process.emitWarning('caught 1'); console.warn('caught %d', 2)",
    'tree/test/crawls': "process.emitWarning('those took longer than timeoutMs')",
    'node/test/waits': "process.emitWarning('a slow disk'); console.warn('a blocked loop')",
    ...Object.fromEntries(Array.from({ length: 17 }, (_, index) => [`tree/test/silent-${index}`, ''])),
  };
  const files = Object.entries({ ...failing, ...passing }).map(([name, body]) => [
    `packages/${name}.test.ts`,
    `test('it', () => { ${body} });`,
  ]);
  save(folder, Object.fromEntries(files));
  const { text } = await vitest(folder);
  const failed = [...text.matchAll(/FAIL .*?packages\/(\S+)\.test\.ts/g)].map(([, name]) => name);
  expect(new Set(failed), text).toEqual(new Set(Object.keys(failing)));
  expect(text).toContain('it: odd');
  expect(text).toContain('a slow disk');
  expect(text).toContain('25 of 25 files');
  expect(text).toContain('5 failed | 20 passed');
  expect(text).not.toMatch(/caught \d|silent-/);
});

test('a failure in a package names the line of its source', async ({ folder }) => {
  const assertion = 'packages/protocol/src/assert.ts';
  const line =
    readFileSync(join(ROOT, assertion), 'utf8')
      .split('\n')
      .findIndex((text) => text.includes('throw new')) + 1;
  save(folder, { 'a.spec.ts': `import { assert } from ${pathOf(assertion)};\ntest('it', () => assert(false, 'odd'));` });
  expect((await vitest(folder, 'checks/vitest.config.ts')).text).toContain(`${assertion}:${line}:`);
});
