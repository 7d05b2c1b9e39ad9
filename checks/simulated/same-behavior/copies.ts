/** Copies the sources of one side, and adds the probes. A copy uses the installed libraries. */
import { execFileSync, spawnSync } from 'node:child_process';
import { appendFileSync, cpSync, existsSync, mkdirSync, readdirSync, realpathSync, symlinkSync, writeFileSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import type { Mutant } from '../../harness/mutant.ts';
import { patchedFiles } from '../../harness/patch.ts';
import { commitOf } from '../../harness/release-table.ts';

const ROOT = resolve(import.meta.dirname, '../../..');
export const CHECK = 'checks/simulated/same-behavior';
const PATHS = ['.', ':!docs', ':!bench', ':!checks/repository'];
const CLASSES = { Peer: 'packages/zab/src/peer.ts', Replica: 'packages/zab/src/driver/replica.ts' };
const CAMPAIGNS = 'checks/simulated/explore/campaigns.ts';

/** @throws RangeError if git does not know the commit, or if it is too old. */
export function copyCommit(revision: string, copy: string): void {
  mkdirSync(copy);
  git('archive', '--output', join(copy, 'sources.tar'), commitOf(revision), ...PATHS);
  execFileSync('tar', ['-xf', 'sources.tar'], { cwd: copy });
  const missing = [CAMPAIGNS, ...Object.values(CLASSES)].find((file) => !existsSync(join(copy, file)));
  if (missing !== undefined) throw new RangeError(`${revision} is too old for this check: it has no ${missing}`);
  prepare(copy);
}

export function copyWorkingTree(mutant: Mutant | undefined, copy: string): void {
  for (const file of git('ls-files', '-z', '--cached', '--others', '--exclude-standard', ...PATHS).split('\0'))
    if (file !== '') copyIfPresent(file, copy);
  for (const [file, text] of mutant === undefined ? [] : patchedFiles(mutant)) writeFileSync(join(copy, relative(ROOT, file)), text);
  prepare(copy);
}

function prepare(copy: string): void {
  copyIfPresent(CHECK, copy);
  // The caches are not shared, because each run would leave entries in them.
  mkdirSync(join(copy, 'node_modules'));
  for (const name of readdirSync(join(ROOT, 'node_modules')).filter((each) => each === '.pnpm' || !each.startsWith('.')))
    symlinkSync(join(ROOT, 'node_modules', name), join(copy, 'node_modules', name));
  // The links between packages are relative, so their copies lead to the copied packages.
  for (const folder of ['checks', 'examples', ...readdirSync(join(copy, 'packages')).map((name) => join('packages', name))])
    copyIfPresent(join(folder, 'node_modules'), copy);
  if (realpathSync(join(copy, 'checks/node_modules/@quorate/zab')) !== realpathSync(join(copy, 'packages/zab')))
    throw new RangeError('both sides would run the working tree, because the links in node_modules are not relative');
  const probes = JSON.stringify(join(copy, CHECK, 'probes.ts'));
  for (const [name, file] of Object.entries(CLASSES))
    appendFileSync(join(copy, file), `import { probe${name} } from ${probes};\n${name} = probe${name}(${name});\n`);
}

function copyIfPresent(path: string, copy: string): void {
  if (existsSync(join(ROOT, path))) cpSync(join(ROOT, path), join(copy, path), { recursive: true, verbatimSymlinks: true });
}

function git(...args: string[]): string {
  const { status, error, stdout, stderr } = spawnSync('git', args, { cwd: ROOT, encoding: 'utf8' });
  if (status !== 0) throw new RangeError(`git cannot read the sources: ${error?.message ?? stderr.trim()}`);
  return stdout;
}
