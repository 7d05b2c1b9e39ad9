/** The packages of the workspace. This file needs nothing installed. */
import { readdirSync, readFileSync } from 'node:fs';
import { join, posix, relative, sep } from 'node:path';
import { fileURLToPath } from 'node:url';

export const ROOT = fileURLToPath(new URL('..', import.meta.url));

/** The folder names of all packages. */
export const folders = readdirSync(join(ROOT, 'packages'))
  .filter((name) => !name.startsWith('.'))
  .sort();

/** The packages that users get only through `quorate/node`. */
const PARTS_OF_NODE = ['system', 'embedded'];

/** The packages that have a subpath of `quorate`, and a package of their own in a release. */
export const publicFolders = folders.filter((folder) => !PARTS_OF_NODE.includes(folder));

/**
 * @typedef {object} Entry
 * @property {string} folder such as `testkit`.
 * @property {string} subpath its key in `exports`: `./fast-check`.
 * @property {string} specifier `@quorate/testkit/fast-check`.
 * @property {string} source `./packages/testkit/src/fast-check/index.ts`.
 * @property {string} name that of the built file: `testkit-fast-check`.
 */

/** The entry points of all packages. @type {readonly Entry[]} */
export const entries = folders.flatMap((folder) => {
  const { name, exports } = manifestIn(join(ROOT, 'packages', folder));
  return Object.keys(exports).map((subpath) => ({
    folder,
    subpath,
    specifier: posix.join(name, subpath),
    source: `./${posix.join('packages', folder, exports[subpath]['@quorate/source'])}`,
    name: posix.join(folder, subpath).replace('/', '-'),
  }));
});

/** The entry points of `quorate`. */
export const publicEntries = entries.filter(({ folder, subpath }) => publicFolders.includes(folder) && subpath !== './internal');

/** The names by which a program imports those: `quorate/zab`. */
export const publicSpecifiers = publicEntries.map(({ specifier }) => specifier.replace('@', ''));

/** Returns the packages that some entry points build in. @param {readonly Entry[]} chosen */
export function foldersOf(chosen) {
  return chosen.flatMap(({ folder }) => (folder === 'node' ? [folder, ...PARTS_OF_NODE] : folder));
}

/**
 * Returns the sources of some packages' entry points, by specifier.
 * @param {readonly string[]} [chosen] their folders.
 */
export function sourcesOf(chosen = folders) {
  return Object.fromEntries(entries.filter(({ folder }) => chosen.includes(folder)).map(({ specifier, source }) => [specifier, source]));
}

/** @param {string} folder */
export function manifestIn(folder) {
  return JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
}

/** Lists the pages below a folder, by relative paths with forward slashes. @param {string} root */
export function pagesIn(root) {
  return filesIn(root).flatMap((file) => (file.endsWith('.md') ? [relative(root, file).replaceAll(sep, '/')] : []));
}

/**
 * Lists a folder's files, without what was installed or built below it.
 * @param {string} folder @returns {string[]}
 */
export function filesIn(folder) {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    if (['node_modules', 'dist', '.git'].includes(entry.name)) return [];
    const path = join(folder, entry.name);
    return entry.isDirectory() ? filesIn(path) : [path];
  });
}
