/** Notices a store in a folder that a tool deletes. */
import { existsSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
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

/** Returns a warning if a directory lies in such a folder. */
export function buildFolderWarning(directory: string): string | undefined {
  for (let folder = resolve(directory); folder !== dirname(folder); folder = dirname(folder)) {
    const deleter = TOOL_FOLDERS.get(basename(folder)) ?? (isProjectOutput(folder) ? BUILD : undefined);
    if (deleter !== undefined)
      return `${resolve(directory)} lies in ${folder}, so ${deleter} may delete all its data: stop the service, move the directory out of that folder, and give its absolute path`;
  }
  return undefined;
}

function isProjectOutput(folder: string): boolean {
  return PROJECT_FOLDERS.includes(basename(folder)) && ignoringErrors(() => existsSync(join(dirname(folder), 'package.json'))) === true;
}
