/** Type-checks every code block of the manual against the installed package, and runs programs. */
import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { transformSync } from 'esbuild';
import { type Block, codeBlocks } from './code-blocks.ts';
import { typeErrors } from './manual-types.ts';
import { runExample } from './project.ts';
import { VITEST } from './suites.ts';

const TIMEOUT_MS = 300_000;

/** The pages whose JavaScript `machine-guide.ts`, `own-network.ts` and `services.ts` run. */
const RUN_ELSEWHERE = ['docs/machines/guide.md', 'docs/machines/own-network.md', 'docs/service/frameworks.md'];

/** @param project a folder with `quorate` and all packages that the pages import. */
export async function checkManualTypes(project: string): Promise<void> {
  const blocks = await codeBlocks();
  const errors = typeErrors(project, saveBlocks(join(project, 'typed'), blocks)).filter(({ block }) => !isProvenByRunning(block));
  assert(errors.length === 0, `the manual has type errors:\n${errors.map(({ text }) => text).join('\n')}`);
}

/** Saves the blocks, with a folder for each page. Returns them by path. */
export function saveBlocks(folder: string, blocks: readonly Block[]): ReadonlyMap<string, Block> {
  const files = new Map(blocks.map((block) => [join(folder, block.page, block.file), block]));
  assert.equal(files.size, blocks.length, 'no page saves two blocks under one name');
  for (const [path, { code }] of files) {
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, code);
  }
  return files;
}

/** Returns true if a block shows its output or is a test. Others may need servers, or never end. */
export function isRunnable({ shown, code }: Block): boolean {
  return shown.length > 0 || /from '(vitest|node:test|quorate\/testkit.*)'/.test(code);
}

/** Returns true for JavaScript that is run. It need not please a compiler as well. */
function isProvenByRunning(block: Block): boolean {
  return !block.file.endsWith('ts') && (isRunnable(block) || RUN_ELSEWHERE.includes(block.page));
}

/** Runs a saved block. It must end by itself, and print what it shows, in that order. */
export async function runBlock(folder: string, { page, line, file, code, shown }: Block): Promise<void> {
  const path = join(folder, page, file);
  const program = `${path}.test.${path.endsWith('.cjs') ? 'cjs' : 'mjs'}`;
  writeFileSync(program, transformSync(code, { loader: 'ts', target: 'node26' }).code);
  const command = code.includes("from 'vitest'") ? VITEST : [process.execPath, '--throw-deprecation'];
  const { status, text } = await runExample(dirname(path), [...command, program], TIMEOUT_MS);
  assert(status === 0, `${page}:${line} ended with status ${status}:\n${text}`);
  let from = 0;
  for (const expected of shown) {
    const at = text.indexOf(expected, from);
    assert(at >= 0, `${page}:${line} shows "${expected}", but printed:\n${text}`);
    from = at + expected.length;
  }
}
