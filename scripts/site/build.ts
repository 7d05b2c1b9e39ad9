/** Builds the site: TypeDoc writes the API reference, and VitePress the manual around it. */
import { cpSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'vitepress';
import { writeFile } from '../package-folder.mjs';
import { playgroundPage } from '../playground-page.ts';
import { ROOT } from '../workspace.mjs';
import { writeApiReference } from './api-reference.ts';
import { brokenLinks } from './broken-links.ts';
import type { SiteOptions } from './config.ts';
import { OUTPUT, PLAYGROUND_ROUTE, routeOf, SITE, STAGE, stagedPath, TYPEDOC_ROUTE } from './paths.ts';
import { filesBelow, isImage, isPage, read } from './repository.ts';
import { sidebarOf } from './sidebar.ts';

/** The folder that VitePress copies into the site as it is. */
const PUBLIC = join(STAGE, 'public');
const PLAYGROUND_GUIDE = 'docs/testing/playground.md';

/** Builds the site for a base path, and returns what is wrong with it. */
export async function buildSite(base: string): Promise<string[]> {
  rmSync(OUTPUT, { recursive: true, force: true });
  const apiPages = await writeApiReference({ folder: join(PUBLIC, TYPEDOC_ROUTE), base });
  if (apiPages === undefined) return ['The API reference has the warnings or errors above.'];

  const files = filesBelow('.');
  const pages = new Map([...files.filter(isPage).map((page) => [page, read(page)] as const), ...apiPages]);
  // On GitHub and in the package, this link would lead nowhere.
  pages.set(PLAYGROUND_GUIDE, read(PLAYGROUND_GUIDE).replace('\n', `\n\n**[Open the playground](${PLAYGROUND_ROUTE})**\n`));
  for (const [page, text] of pages) writeFile(join(STAGE, stagedPath(page)), text);
  for (const image of files.filter(isImage)) cpSync(join(ROOT, image), join(STAGE, image));
  writeFile(join(PUBLIC, PLAYGROUND_ROUTE, 'index.html'), await playgroundPage(`..${routeOf(PLAYGROUND_GUIDE)}`));

  await runVitePress({ base, sidebar: sidebarOf(pages) });
  return brokenLinks({ folder: SITE, base });
}

/** Runs VitePress, which takes its settings only from two files beside the pages. */
async function runVitePress(options: SiteOptions): Promise<void> {
  const config = `import { siteConfig } from '../../../config.ts';\nexport default siteConfig(${JSON.stringify(options)});\n`;
  writeFile(join(STAGE, '.vitepress/config.js'), config);
  writeFile(join(STAGE, '.vitepress/theme/index.js'), `export { theme as default } from '../../../../theme/index.ts';\n`);
  await build(STAGE);
}
