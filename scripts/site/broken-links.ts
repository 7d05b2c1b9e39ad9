import { readdirSync, readFileSync } from 'node:fs';
import { join, sep } from 'node:path';

const LINK = /<(?:a|img) [^>]*?(?:href|src)="(?!\w+:)([^"]*)"/g;

/** Lists the links of a built site that lead to no file, or to no anchor in it. */
export function brokenLinks({ folder, base }: { folder: string; base: string }): string[] {
  const files = new Map<string, string>();
  for (const path of readdirSync(folder, { recursive: true, encoding: 'utf8' }))
    files.set(base + path.replaceAll(sep, '/'), path.endsWith('.html') ? readFileSync(join(folder, path), 'utf8') : '');

  const leadsSomewhere = ({ pathname, hash }: URL): boolean => {
    const html = files.get(decodeURI(pathname).replace(/\/$/, '/index.html'));
    return html !== undefined && (hash === '' || html.includes(` id="${decodeURIComponent(hash.slice(1))}"`));
  };
  return [...files].flatMap(([page, html]) => {
    const links = new Set(Array.from(html.matchAll(LINK), ([, link = '']) => link));
    return [...links]
      .filter((link) => !leadsSomewhere(new URL(link, `file://${page}`)))
      .map((link) => `${page} has a broken link to ${link}`);
  });
}
