import { join } from 'node:path';
import { writeDeclarations } from './declarations.mjs';
import { buildCommand, buildModules } from './javascript.mjs';
import { writeNotices } from './notices.mjs';

/**
 * Fills the folder `dist` of a package that has these entry points. Their packages are built in,
 * and all others are imported by name.
 * @param {readonly import('./workspace.mjs').Entry[]} entries
 * @param {string} dist
 */
export async function buildPackage(entries, dist) {
  const metafiles = [await buildModules(entries, dist)];
  if (entries.some(({ folder }) => folder === 'cli')) metafiles.push(await buildCommand(join(dist, 'esm')));
  await writeNotices(dist, metafiles);
  writeDeclarations(entries, dist);
}
