/** The settings of VitePress. */
import assert from 'node:assert/strict';
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import type { DefaultTheme, UserConfig } from 'vitepress';
import { manifestIn, ROOT } from '../workspace.mjs';
import { markdownOptions } from './markdown.ts';
import { apiPageOf, INDEX_PAGE, PLAYGROUND_ROUTE, routeOf, SITE } from './paths.ts';
import { SEARCH } from './search.ts';
import { writeSourcePages } from './source-pages.ts';

export interface SiteOptions {
  readonly base: string;
  readonly sidebar: DefaultTheme.SidebarItem[];
}

export function siteConfig({ base, sidebar }: SiteOptions): UserConfig<DefaultTheme.Config> {
  const { description, version } = manifestIn(ROOT);
  const linkedSources = new Set<string>();
  const primitives = sidebar.find(({ text }) => text === 'Primitives')?.items?.[0]?.link;
  assert(primitives !== undefined, `${INDEX_PAGE} needs the group "Primitives": the navigation bar links its first page`);
  return {
    title: 'Quorate',
    description,
    base,
    outDir: SITE,
    head: [['link', { rel: 'icon', href: `${base}icon.svg` }]],
    metaChunk: true,
    // `brokenLinks` checks the finished site instead, anchors included.
    ignoreDeadLinks: true,
    markdown: markdownOptions(base, (path) => linkedSources.add(path)),
    themeConfig: {
      logo: '/icon.svg',
      nav: [
        { text: 'Primitives', link: primitives, activeMatch: '^/docs/primitives/' },
        { text: 'Manual', link: routeOf(INDEX_PAGE) },
        { text: 'API', link: routeOf(apiPageOf('quorate')), activeMatch: '^/api/' },
        { text: 'Playground', link: PLAYGROUND_ROUTE, target: '_self' },
        { text: version, link: routeOf('CHANGELOG.md') },
      ],
      sidebar,
      outline: [2, 3],
      search: { provider: 'local', options: SEARCH },
    },
    // The index of the search is one large chunk, which loads on demand.
    vite: { build: { chunkSizeWarningLimit: 2_000 } },
    buildEnd() {
      cpSync(new URL('theme/icon.svg', import.meta.url), join(SITE, 'icon.svg'));
      for (const path of linkedSources) writeSourcePages(path, { base });
    },
  };
}
