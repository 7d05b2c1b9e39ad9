/** The programs of Quorate that are measured, built from the working tree or from a commit. */
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { commitOf } from '../../../checks/harness/release-table.ts';

/** The source of each program. Those in `bench` use only public names, to fit any commit. */
const SOURCES = {
  bin: 'packages/cli/src/bin.ts',
  'embedded/ensemble': 'bench/src/embedded/ensemble.ts',
  'embedded/member': 'bench/src/embedded/member.ts',
  'embedded/stores': 'bench/src/embedded/stores.ts',
  'locks/coordinator': 'bench/src/compare/locks/programs/coordinator.ts',
  'locks/recipe': 'bench/src/compare/locks/programs/recipe.ts',
  'recipes/callers': 'bench/src/compare/recipes/programs/callers.ts',
  'tasks/coordinator': 'bench/src/compare/tasks/programs/coordinator.ts',
  'machines/replica': 'bench/src/machines/replica.ts',
} as const;
export type Program = keyof typeof SOURCES;

export interface Build {
  /** Returns the path of a program's bundle. */
  pathOf(program: Program): string;
  /** Returns true if the build has this file or folder of the repository. */
  has(path: string): boolean;
}

const ROOT = built('../..');

/** Returns the path of a file in bench/dist. */
export function built(file: string): string {
  return fileURLToPath(new URL(file, import.meta.url));
}

export const WORKING_TREE: Build = { pathOf: (program) => built(`${program}.js`), has: () => true };

/** Returns true if git has the commit. The version of a release also names one. */
export function isCommit(name: string): boolean {
  return gitHas(`${commitOf(name)}^{commit}`);
}

/** Builds each program when it is first needed, in a folder that is removed at exit. */
export function buildOf(commit: string): Build {
  const paths = new Map<Program, string>();
  return {
    pathOf(program) {
      const path = paths.get(program) ?? bundle(commit, program);
      paths.set(program, path);
      return path;
    },
    has: (path) => gitHas(`${commitOf(commit)}:${path}`),
  };
}

/** Returns an empty folder that is removed at exit. */
export function temporaryFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-bench-'));
  process.on('exit', () => rmSync(folder, { recursive: true, force: true, maxRetries: 3 }));
  return folder;
}

function bundle(commit: string, program: Program): string {
  const folder = temporaryFolder();
  const builder = ['--import', './scripts/from-source.mjs', 'bench/src/compare/build-commit.ts'];
  return execFileSync(process.execPath, [...builder, commit, SOURCES[program], folder], { cwd: ROOT, encoding: 'utf8' }).trim();
}

function gitHas(object: string): boolean {
  return spawnSync('git', ['cat-file', '-e', '--end-of-options', object], { cwd: ROOT }).status === 0;
}
