/**
 * Packs the package `quorate` into `quorate.tgz`, or into the file that the argument names. The
 * tarball has no scripts, so that no package manager has anything to run or to refuse.
 */
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { run } from './declarations.mjs';
import { runTool } from './run-tool.mjs';

const root = fileURLToPath(new URL('..', import.meta.url));
const [file = 'quorate.tgz', ...more] = process.argv.slice(2);
if (!file.endsWith('.tgz') || more.length > 0) {
  console.error('Usage: npm run tarball [-- FILE.tgz]');
  process.exit(2);
}

delete process.env.QUORATE_WORKSPACE;
run(join(root, 'scripts/prepare.mjs'));

const stage = mkdtempSync(join(tmpdir(), 'quorate-tarball-'));
try {
  for (const path of ['dist/esm', 'dist/cjs', 'dist/THIRD-PARTY-NOTICES.txt', 'README.md', 'LICENSE'])
    cpSync(join(root, path), join(stage, path), { recursive: true });
  const manifest = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  for (const field of ['scripts', 'devDependencies', 'private']) delete manifest[field];
  writeFileSync(join(stage, 'package.json'), `${JSON.stringify(manifest, null, 2)}\n`);
  runTool(stage, 'npm', ['pack', '--loglevel=error']);
  // npm runs scripts in the repository; INIT_CWD is where the user has typed the command.
  const target = resolve(process.env.INIT_CWD ?? '.', file);
  cpSync(join(stage, `quorate-${manifest.version}.tgz`), target);
  console.log(target);
} finally {
  rmSync(stage, { recursive: true, force: true });
}
