/** Keeps stores out of the folders that a tool deletes. */
import { existsSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { DiskError } from '@quorate/ports';
import { ignoringErrors } from '../ignoring-errors.js';

const BUILD = 'the next build';

/** The folders whose name is enough, and what deletes each. */
const TOOL_FOLDERS = new Map([
  ['.next', BUILD],
  ['.nuxt', BUILD],
  ['.output', BUILD],
  ['.svelte-kit', BUILD],
  ['node_modules', 'the next installation'],
]);

/** The names that mean the output of a build only beside a package.json. */
const PROJECT_FOLDERS = ['dist', 'build', 'out'];

/** The files by which a store, an instance, `file:` and Apache's server show that they exist. */
const DATA = ['manifest-a', 'manifest-b', 'instance.json', 'store/manifest-a', 'store/manifest-b', 'version-2'];

/**
 * Returns a warning if a directory in such a folder has data, or is a part of one that has.
 *
 * @throws DiskError FORBIDDEN for a new directory there.
 */
export function checkBuildFolder(given: string): string | undefined {
  const directory = resolve(given);
  const danger = dangerOf(directory);
  if (danger === undefined) return undefined;
  if ([directory, dirname(directory)].some(hasData))
    return `${danger}: stop the service, move the directory out of that folder, and give its absolute path`;
  throw new DiskError('FORBIDDEN', `${danger}: choose a directory outside that folder, and give its absolute path`);
}

function hasData(directory: string): boolean {
  return DATA.some((name) => exists(join(directory, name)));
}

/** Links are followed. A mount is meant to last, and a cache is meant to be lost. */
function dangerOf(directory: string): string | undefined {
  const passed: string[] = [];
  for (let folder = realPathOf(directory); folder !== dirname(folder); folder = dirname(folder)) {
    if (basename(folder) === '.cache' && basename(dirname(folder)) === 'node_modules') return undefined;
    const deleter = TOOL_FOLDERS.get(basename(folder)) ?? (isProjectOutput(folder) ? BUILD : undefined);
    if (deleter !== undefined)
      return passed.some(isMount) ? undefined : `${directory} lies in ${folder}, so ${deleter} may delete all its data`;
    passed.push(folder);
  }
  return undefined;
}

function isProjectOutput(folder: string): boolean {
  return PROJECT_FOLDERS.includes(basename(folder)) && exists(join(dirname(folder), 'package.json'));
}

/** Follows the links of a path whose end may be missing. */
function realPathOf(path: string): string {
  return ignoringErrors(() => realpathSync(path)) ?? (path === dirname(path) ? path : join(realPathOf(dirname(path)), basename(path)));
}

/** A bind mount can be on the device of its parent, so Linux's table of mounts is read too. */
function isMount(folder: string): boolean {
  if (ignoringErrors(() => statSync(folder).dev !== statSync(dirname(folder)).dev)) return true;
  const escaped = folder.replace(/[ \t\n\\]/g, (blank) => `\\${blank.charCodeAt(0).toString(8).padStart(3, '0')}`);
  const mounts = ignoringErrors(() => readFileSync('/proc/self/mountinfo', 'utf8')) ?? '';
  return mounts.split('\n').some((line) => line.split(' ')[4] === escaped);
}

/** A runtime may forbid the question. */
function exists(path: string): boolean {
  return ignoringErrors(() => existsSync(path)) === true;
}
