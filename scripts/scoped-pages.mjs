/** Writes the pages of a scoped package: its README, and the guide of a primitive. */
import { readdirSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { writeFile } from './package-folder.mjs';
import { ROOT } from './workspace.mjs';

const GUIDES = 'docs/primitives';

/** The packages of the guides. All other guides are Zab's. */
const OWNERS = new Map([
  ['tree.md', 'tree'],
  ['sessions-and-watches.md', 'session'],
]);

const CODE_OR_LINK = /^```[^]*?^```|\[([^[\]]*)\]\((?!https?:|#)([^)#]+)(#[^)]*)?\)/gm;

/**
 * Writes the pages, with scoped names in the imports of the guides. A link to a page that the
 * package lacks leads to the repository, or is plain text if that has no address.
 * @param {string} folder @param {string} home
 * @param {{ standalone: readonly string[], base: string | undefined }} options the packages that
 * install without `quorate`, and the URL of the repository's files.
 */
export function writePages(folder, home, { standalone, base }) {
  const places = placesOf(folder);
  const subpath = new RegExp(`(?<=from ')quorate/(?:${standalone.join('|')})'`, 'g');
  for (const [page, place] of places) {
    const written = readFileSync(join(ROOT, page), 'utf8').replace(CODE_OR_LINK, (code, text, link, anchor = '') => {
      if (link === undefined) return page.startsWith(GUIDES) ? code.replace(subpath, '@$&') : code;
      const target = posix.join(posix.dirname(page), link);
      const packed = places.get(target);
      if (packed !== undefined) return `[${text}](${posix.relative(posix.dirname(place), packed)}${anchor})`;
      return base === undefined ? text : `[${text}](${base}/${target}${anchor})`;
    });
    writeFile(join(home, place), written);
  }
}

/** Maps each page's path in the repository to that in the package. @param {string} folder */
function placesOf(folder) {
  const places = new Map([[`packages/${folder}/README.md`, 'README.md']]);
  const guides = readdirSync(join(ROOT, GUIDES)).filter((name) => name.endsWith('.md') && (OWNERS.get(name) ?? 'zab') === folder);
  for (const name of guides) places.set(`${GUIDES}/${name}`, `docs/${name}`);
  if (guides.length > 0) places.set('docs/installing.md', 'docs/installing.md');
  return places;
}
