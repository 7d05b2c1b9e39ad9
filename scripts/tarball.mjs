/**
 * Packs the package `quorate` into `quorate.tgz`, or into the file that the argument names.
 *
 * It works on a copy, so package.json and the pages stay unchanged.
 */
import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { copyPages, writeManifest } from './package-folder.mjs';
import { linkToRepository } from './release-pages.mjs';
import { runNode, runTool } from './run-tool.mjs';
import { manifestIn, ROOT } from './workspace.mjs';

const [file = 'quorate.tgz', ...more] = process.argv.slice(2);
if (!file.endsWith('.tgz') || more.length > 0) {
  console.error('Usage: npm run tarball [-- FILE.tgz]');
  process.exit(2);
}

delete process.env.QUORATE_WORKSPACE;
runNode(join(ROOT, 'scripts/prepare.mjs'));

const stage = mkdtempSync(join(tmpdir(), 'quorate-tarball-'));
try {
  const manifest = manifestIn(ROOT);
  cpSync(join(ROOT, 'dist'), join(stage, 'dist'), { recursive: true });
  copyPages(stage);
  linkToRepository(stage);
  writeManifest(stage, manifest);
  runTool(stage, 'npm', ['pack', '--loglevel=error']);
  // npm runs scripts in the repository; INIT_CWD is where the user has typed the command.
  const target = resolve(process.env.INIT_CWD ?? '.', file);
  cpSync(join(stage, `quorate-${manifest.version}.tgz`), target);
  console.log(target);
} finally {
  rmSync(stage, { recursive: true, force: true });
}
