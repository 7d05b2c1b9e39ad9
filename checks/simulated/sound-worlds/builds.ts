/** Bundles the stories with the releases that they are compared with. */
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { chosenReleases } from '../../harness/release-table.ts';
import { releasedPackages, releasedProgram } from '../../harness/released.ts';

export const PROGRAM = new URL('./play.ts', import.meta.url);

/** The newest comes first. Releases before these have no memory limit. */
export const VERSIONS = chosenReleases('all', '0.5.0');

/** Returns the path of each bundle, by version. */
export async function bundleReleases(folder: string, versions = VERSIONS): Promise<Record<string, string>> {
  const paths: Record<string, string> = {};
  const withRuntime = { file: import.meta.filename, edit: addRuntime };
  for (const version of versions)
    paths[version] = await releasedProgram(version, PROGRAM, join(folder, version), version === '0.5.0' ? withRuntime : undefined);
  return paths;
}

/**
 * Gives 0.5.0 the `Runtime` port of 0.6.0. By itself, it paces its work and counts its memory only
 * under the real clock. Its rules stay as they are.
 */
function addRuntime(packages: string): void {
  const next = releasedPackages('0.6.0', join(packages, '../next'));
  for (const path of ['ports/src', 'service/src/coordinator/turns.ts']) cpSync(join(next, path), join(packages, path), { recursive: true });
  const edit = (path: string, head: string, find: RegExp, replacement: string): void =>
    writeFileSync(join(packages, path), head + readFileSync(join(packages, path), 'utf8').replace(find, replacement));
  edit('service/src/open-coordinator.ts', "import { turnsOf } from './coordinator/turns.js';", /untilSent: .*/, '...turnsOf(clock),');
  edit(
    'machine/src/process-budget.ts',
    "import { runtimeOf } from '@quorate/ports/internal';",
    /clock === realClock .*/,
    'new MemoryBudget({ ...runtimeOf(clock).memoryLimits(), hasServer }, (runtimeOf(clock).use ??= new HeapUse()));',
  );
}
