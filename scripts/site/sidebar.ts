/**
 * Makes the sidebar from the index of the manual, so that there is only one list to keep. Each row
 * of its table "All pages" is a group. Every page appears once, under its own heading.
 */
import assert from 'node:assert/strict';
import { posix } from 'node:path';
import type { DefaultTheme } from 'vitepress';
import { INDEX_PAGE, routeOf } from './paths.ts';

/** Returns the groups of the sidebar, given the text of each page by its path. */
export function sidebarOf(pages: ReadonlyMap<string, string>): DefaultTheme.SidebarItem[] {
  const unplaced = new Set(pages.keys());
  const take = (wanted: readonly string[]): string[] => wanted.filter((page) => unplaced.delete(page));
  const takeBelow = (folder: string): string[] => take([...unplaced].filter((page) => page.startsWith(`${folder}/`)));
  const leaf = (page: string): DefaultTheme.SidebarItem => ({ text: titleOf(pages.get(page)) ?? page, link: routeOf(page) });
  // A README holds the pages of its folder that the index does not name.
  const branch = (page: string): DefaultTheme.SidebarItem => {
    const below = page.endsWith('/README.md') ? takeBelow(posix.dirname(page)) : [];
    return below.length === 0 ? leaf(page) : { ...leaf(page), collapsed: true, items: below.map(leaf) };
  };

  const front = take(['README.md', INDEX_PAGE]).map(leaf);
  const rows = rowsOf(pages.get(INDEX_PAGE) ?? '').map(({ name, linked }) => ({ name, own: take(linked) }));
  const groups = [
    ...rows.map(({ name, own }, position) => ({ text: name, items: [...(position === 0 ? front : []), ...own.map(branch)] })),
    { text: 'API reference', items: takeBelow('api').map(leaf) },
    { text: 'Packages', items: takeBelow('packages').map(leaf) },
    { text: 'Other pages', items: [...unplaced].map(leaf) },
  ];
  // The introduction and the primitives are open. VitePress also opens the current page's group.
  return groups.filter(({ items }) => items.length > 0).map((group, position) => ({ ...group, collapsed: position > 1 }));
}

function rowsOf(index: string): { name: string; linked: string[] }[] {
  const section = index.split(/^## /m).find((text) => text.startsWith('All pages'));
  assert(section !== undefined, `${INDEX_PAGE} needs the section "All pages": the sidebar is made from its table`);
  return Array.from(section.matchAll(/^\| (.*?) \|(.*\]\(.*)/gm), ([, name = '', links = '']) => ({ name, linked: linkedPages(links) }));
}

function linkedPages(text: string): string[] {
  return Array.from(text.matchAll(/\]\(([^)#]+\.md)[)#]/g), ([, link = '']) => posix.join(posix.dirname(INDEX_PAGE), link));
}

/** Returns the first heading as HTML, which the sidebar expects. */
function titleOf(text = ''): string | undefined {
  return /^# (.*)/m.exec(text)?.[1]?.replaceAll('`', '').replaceAll('<', '&lt;');
}
