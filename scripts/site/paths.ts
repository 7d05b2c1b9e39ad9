/** The places of the parts of the site, on disk and in its addresses. */
import { join } from 'node:path';
import { ROOT } from '../workspace.mjs';

/** The folder of all that a build writes. It is outside `docs`, which is part of the package. */
export const OUTPUT = join(ROOT, 'scripts/site/dist');
/** The folder that VitePress reads: copies of the pages, and the generated ones. */
export const STAGE = join(OUTPUT, 'markdown');
export const SITE = join(OUTPUT, 'html');

export const INDEX_PAGE = 'docs/README.md';
export const PLAYGROUND_ROUTE = '/playground/';
export const TYPEDOC_ROUTE = '/api/reference/';

/** Returns the page that lists the names of an entry such as `quorate/zab`. */
export function apiPageOf(entry: string): string {
  return `api/${entry.replaceAll('/', '-')}.md`;
}

/** Returns a page's path in `STAGE`. A README is the index of its folder, as on GitHub. */
export function stagedPath(page: string): string {
  return page.replace(/(^|\/)README\.md$/, '$1index.md');
}

/** Returns the address of a page, without the base path. */
export function routeOf(page: string): string {
  return `/${page}`.replace(/\/README\.md$/, '/').replace(/\.md$/, '.html');
}

/** Returns a base path with a slash at both ends. @throws RangeError if it is no plain path. */
export function basePath(given: string): string {
  const names = given.split('/').filter((name) => name !== '');
  if (!names.every((name) => /^[\w~-][\w.~-]*$/.test(name)))
    throw new RangeError(`--base must be a path such as /quorate/, not "${given}"`);
  return ['', ...names, ''].join('/');
}
