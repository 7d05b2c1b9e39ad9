/** Runs the manual's application on SQLite under faults. */
import assert from 'node:assert/strict';
import { copyFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { run } from '../../scripts/run.ts';
import { codeBlocks } from './code-blocks.ts';

export async function tryDatabase(project: string): Promise<void> {
  const block = (await codeBlocks()).find(({ file }) => file === 'scores.mjs') ?? assert.fail('the manual has no scores.mjs');
  writeFileSync(join(project, block.file), block.code);
  copyFileSync(join(import.meta.dirname, 'database-faults.ts'), join(project, 'database-faults.mts'));
  await run(project, process.execPath, 'database-faults.mts', `./${block.file}`);
}
