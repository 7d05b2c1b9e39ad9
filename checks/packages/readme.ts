/** Checks the README and the guides of an installed package. */
import assert from 'node:assert/strict';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { run } from '../../scripts/run.ts';
import { ROOT } from '../../scripts/workspace.mjs';
import { brokenLinksOf } from '../harness/pages.ts';
import { withoutSlowDiskWarnings } from '../harness/slow-disk-warnings.ts';
import { runExample } from './project.ts';

const STRICT = ['--strict', '--skipDefaultLibCheck', '--target', 'es2022', '--module', 'node16'];
const NODE_TYPES = ['--types', 'node', '--typeRoots', join(ROOT, 'node_modules/@types')];

interface Options {
  /** The package. Default: `quorate`. */
  readonly name?: string;
  /** A guide in the package. Only its blocks that show their output run. Default: the README. */
  readonly page?: string;
  /** The kind of file in which a reader saves each example. Default: `mjs`. */
  readonly format?: 'mjs' | 'cjs' | 'mts';
  /** The command that runs a program. Default: this Node. */
  readonly runtime?: readonly string[];
}

/** Runs each example, which must print what it shows. Only CommonJS needs a change of the text. */
export async function tryReadme(
  project: string,
  { name = 'quorate', page, format = 'mjs', runtime = strictNode(process.execPath) }: Options = {},
): Promise<void> {
  const all = [...readmeOf(project, name, page).matchAll(/^```ts\n([^]*?)^```/gm)];
  const blocks = all.filter(([code]) => page === undefined || code.includes('// →'));
  assert(blocks.length > 0, `${page ?? 'the README'} of ${name} has no example`);
  const examples = new Map(blocks.map(([, code = ''], index) => [`readme-${format}-${index + 1}.${format}`, code]));
  for (const [file, code] of examples) writeFileSync(join(project, file), format === 'cjs' ? asCommonJs(code) : code);
  if (format === 'mts') await run(project, join(ROOT, 'node_modules/typescript/bin/tsc'), ...STRICT, ...NODE_TYPES, ...examples.keys());
  for (const [file, code] of examples) {
    const shown = [...code.matchAll(/\/\/ → (.*)$/gm)].map((match) => match[1]);
    const { status, text } = await runExample(project, [...runtime, file.replace(/mts$/, 'mjs')]);
    assert(status === 0, `${file} ended with status ${status}:\n${text}`);
    assert.deepEqual(withoutSlowDiskWarnings(text).trimEnd().split('\n'), shown, `${file} printed:\n${text}`);
  }
}

/** Returns the command for a Node that fails at a deprecated call. */
export function strictNode(executable: string): readonly string[] {
  return [executable, '--throw-deprecation'];
}

/** Returns the relative links whose file or anchor the package lacks. */
export function deadLinks(project: string, name = 'quorate', page = 'README.md'): readonly string[] {
  return brokenLinksOf(join(project, 'node_modules', name, page));
}

/** Returns the paths of a primitive's pages within its package. */
export function pagesOf(project: string, name: string): readonly string[] {
  return ['README.md', ...readdirSync(join(project, 'node_modules', name, 'docs')).map((file) => `docs/${file}`)];
}

export function readmeOf(project: string, name: string, page = 'README.md'): string {
  return readFileSync(join(project, 'node_modules', name, page), 'utf8');
}

function asCommonJs(code: string): string {
  const asRequire = (_: string, names: string, from: string) => `const ${names.replaceAll(' as ', ': ')} = require(${from});`;
  return `(async () => {${code.replace(/^import (.*) from (.*);$/gm, asRequire)}})();`;
}
