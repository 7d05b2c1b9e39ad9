/** Finds faults in the pages below a folder: the repository, or an installed package. */
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { pagesIn } from '../../scripts/workspace.mjs';

/** Matches the claim that Quorate is not published or hosted, and the README's way around that. */
export const UNPUBLISHED =
  /\b(not|no)\b[^.]{0,30}\b(registry|npm|published) yet|\bis not (yet )?(in [^.]*registry|on npm|hosted)|path\/to\/quorate\.tgz/;

/** Returns the lines that match, each with its page. */
export function linesMatching(root: string, pattern: RegExp): string[] {
  return pagesIn(root).flatMap((page) => {
    const lines = readFileSync(join(root, page), 'utf8').split('\n');
    return lines.filter((line) => pattern.test(line)).map((line) => `${page}: ${line}`);
  });
}

/** Matches a version outside of code, and a link to its notes on upgrading. */
export function mentionOf(version: string): RegExp {
  return new RegExp(`^([^\`]|\`[^\`]*\`)*(?<![\\d.])${version.replaceAll('.', '\\.')}(?!\\.?\\d)|#to-${version.replaceAll('.', '')}\\b`);
}

/** Returns the relative links of a page whose file or anchor is missing. */
export function brokenLinksOf(page: string): string[] {
  const text = readFileSync(page, 'utf8').replace(/```[^]*?```|`[^`\n]*`/g, '');
  const broken = [...text.matchAll(/\]\((?!https?:|mailto:)([^)#\s]*)(?:#([^)\s]*))?\)/g)].filter(([, path = '', anchor]) => {
    const target = path === '' ? page : join(dirname(page), path);
    return !existsSync(target) || (anchor !== undefined && !anchorsOf(target).has(anchor));
  });
  return broken.map(([link]) => link);
}

/** Returns the anchors of a page, as GitHub makes them from its headings. */
function anchorsOf(page: string): Set<string> {
  const headings = readFileSync(page, 'utf8').matchAll(/^#+ (.*)$/gm);
  return new Set(
    [...headings].map(([, heading = '']) =>
      heading
        .toLowerCase()
        .replace(/\[([^\]]*)\]\([^)]*\)/g, '$1')
        .replace(/[^\p{L}\p{N} _-]/gu, '')
        .replaceAll(' ', '-'),
    ),
  );
}
