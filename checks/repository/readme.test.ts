// An example that shows its output (`// → …`) is run and must print exactly that. The other
// examples need outside resources, so only their syntax and imports are checked.
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { ModuleKind, ScriptTarget, transpileModule } from 'typescript';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { pagesIn } from '../../scripts/workspace.mjs';
import { withoutSlowDiskWarnings } from '../harness/slow-disk-warnings.ts';

const root = resolve(import.meta.dirname, '../..');
const pages = pagesIn(root).filter((page) => /^(README|docs|examples|packages)\b/.test(page));

/** Searches under faults are slow and show only part of their output; checks/packages runs them. */
const isSearch = (code: string): boolean => code.includes("'quorate/testkit/fast-check'");

/** A program of several files runs in checks/packages too, which saves them under their names. */
const importsSavedFile = (code: string): boolean => code.includes("from './") || code.includes("fork('replica.mjs'");

const shownBy = (code: string): string[] => [...code.matchAll(/\/\/ → (.*)$/gm)].map((match) => match[1] as string);

const examples = pages.flatMap((page) => {
  const blocks = readFileSync(join(root, page), 'utf8').matchAll(/^```(?:ts|js)\n([^]*?)^```/gm);
  return [...blocks].map(([, code = ''], index) => {
    const shown = isSearch(code) || importsSavedFile(code) ? [] : shownBy(code);
    return { name: `${page.replaceAll('/', '-')}-${index}.mts`, code, shown };
  });
});

// Every package can be imported from checks/, and the other tools ignore node_modules.
const place = join(root, 'checks/node_modules/.pages');
afterAll(() => rmSync(place, { recursive: true, force: true }));

/** One example pauses a job. Its instance warns if it looks at the job before `resume()`. */
const PAUSE_WARNING = 'Quorate: the job "cleanup" is paused: call its resume() to go on\n';

/** Runs the programs in sequence in one child process, and returns the output of each. */
function run(folder: string, programs: readonly { readonly name: string; readonly code: string }[]): Map<string, string[]> {
  mkdirSync(join(place, folder), { recursive: true });
  for (const { name, code } of programs) writeFileSync(join(place, folder, name), `${code}\nexport {};\n`);
  const flags = [
    '--import',
    new URL('../../scripts/from-source.mjs', import.meta.url).href,
    join(root, 'checks/repository/run-programs.ts'),
    join(place, folder),
  ];
  // A store within node_modules would cause a warning.
  const cwd = mkdtempSync(join(tmpdir(), 'quorate-pages-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const { stdout, stderr } = spawnSync(process.execPath, flags, { cwd, encoding: 'utf8', timeout: 170_000 });
  expect(withoutSlowDiskWarnings(stderr).replace(PAUSE_WARNING, '')).toBe('');
  const printed = stdout.split(/^=== /m).slice(1);
  return new Map(printed.map((text) => text.trimEnd().split('\n')).map(([name = '', ...lines]) => [name, lines]));
}

test('examples print what the pages show', () => {
  const shown = examples.filter((example) => example.shown.length > 0);
  expect(shown.length).toBeGreaterThan(20);
  const printed = run('shown', shown);
  for (const example of shown) expect(printed.get(example.name), example.name).toEqual(example.shown);
});

/** Returns the code of each `@example` in the sources of a package. */
function commentExamplesOf(name: string): string[] {
  const folder = join(root, 'packages', name, 'src');
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.ts'))
    .flatMap((file) => [...readFileSync(join(folder, file), 'utf8').matchAll(/@example\n([^]*?)^ +\*(?:\/| @)/gm)])
    .map(([, comment = '']) => comment.replace(/^ +\* ?/gm, ''));
}

async function importOfAllNames(name: string): Promise<string> {
  return `import { ${Object.keys(await import(`@quorate/${name}`)).join()} } from '@quorate/${name}';`;
}

test.each([
  { name: 'zab', needs: ['ports', 'protocol'] },
  { name: 'tree', needs: ['protocol'] },
  { name: 'session', needs: [] },
])('the examples in the comments of $name print what they show', async ({ name, needs }) => {
  const imports = await Promise.all([name, ...needs].map(importOfAllNames));
  const programs = commentExamplesOf(name).map((code, index) => ({ name: `${index}.mts`, code: [...imports, code].join('\n') }));
  expect(programs).not.toEqual([]);
  const printed = run(name, programs);
  for (const program of programs) expect(printed.get(program.name), program.code).toEqual(shownBy(program.code));
});

test('other examples are valid, and import what exists', () => {
  const others = examples
    .filter(({ shown }) => shown.length === 0)
    .map(({ name, code }) => {
      const compilerOptions = { module: ModuleKind.ESNext, target: ScriptTarget.ES2022, verbatimModuleSyntax: true };
      const { diagnostics, outputText } = transpileModule(code, { compilerOptions, reportDiagnostics: true });
      expect(diagnostics, name).toEqual([]);
      // A relative import names a file that the reader has saved.
      const imports = outputText.match(/^import (?!.*'\.\/).*$/gm) ?? [];
      expect(imports, name).not.toEqual([]);
      return { name, code: imports.join('\n') };
    });
  expect([...run('others', others).keys()].sort()).toEqual(others.map(({ name }) => name).sort());
});
