/** Plain pages for the files and folders that the manual links, so that those need no network. */
import { cpSync, existsSync } from 'node:fs';
import { join, posix } from 'node:path';
import { writeFile } from '../package-folder.mjs';
import { ROOT } from '../workspace.mjs';
import { routeOf, SITE } from './paths.ts';
import { entriesOf, isFolder, isImage, isPage, read } from './repository.ts';

/** Returns the address of a file or folder. Web servers hide names that begin with a dot. */
export function sourceRoute(path: string): string {
  return `/source/${path}${isImage(path) ? '' : '.html'}`.replaceAll('/.', '/dot-');
}

/** Writes the page of a file, or those of a folder and of all that it holds. */
export function writeSourcePages(path: string, { base }: { base: string }): void {
  // `brokenLinks` reports a missing file, with the page that links it.
  if (isPage(path) || path.startsWith('..') || !existsSync(join(ROOT, path))) return;
  const file = join(SITE, sourceRoute(path));
  if (isImage(path)) {
    cpSync(join(ROOT, path), file);
  } else if (isFolder(path)) {
    const links: string[] = [];
    for (const entry of entriesOf(path)) {
      writeSourcePages(entry, { base });
      const route = isPage(entry) ? routeOf(entry) : sourceRoute(entry);
      links.push(`<a href="${posix.join(base, route)}">${escapeHtml(posix.basename(entry))}</a>`);
    }
    writeFile(file, page({ path, base, html: links.join('\n') }));
  } else {
    writeFile(file, page({ path, base, html: escapeHtml(read(path)) }));
  }
}

function page({ path, base, html }: { path: string; base: string; html: string }): string {
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<title>${escapeHtml(path)} | Quorate</title>
<link rel="icon" href="${base}icon.svg">
<style>
:root { color-scheme: light dark; padding: 0 16px; font: 16px / 1.6 system-ui, sans-serif }
h1 { font-size: 18px; overflow-wrap: anywhere }
pre { overflow-x: auto; font-size: 13px }
</style>
<h1><a href="${base}">Quorate</a> / ${escapeHtml(path)}</h1>
<pre>${html}</pre>
</html>
`;
}

function escapeHtml(text: string): string {
  return text.replaceAll('&', '&amp;').replaceAll('<', '&lt;');
}
