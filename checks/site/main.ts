/**
 * `npm run check site`: builds the site as `npm run docs` does, and reads it in Chromium, on a
 * wide screen and on a phone. It also checks the layout at the widths of common screens. The
 * variable CHROMIUM names another browser than Debian's.
 *
 *     --base PATH            the site's base path: /quorate/ by default
 *     --built                takes the last build, which must have that base path
 *     --every-page           also opens each page of the manual
 *     --screenshots FOLDER   also takes screenshots
 */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { run } from '../../scripts/run.ts';
import { basePath } from '../../scripts/site/paths.ts';
import { serveSite } from '../../scripts/site/serve.ts';
import { ROOT } from '../../scripts/workspace.mjs';
import { launchBrowser } from '../harness/browser.ts';
import { command } from '../harness/command-line.ts';
import { checkWidths } from './layout.ts';
import { Reader } from './reader.ts';
import { checkApi, checkDiagrams, checkEveryPage, checkPlayground, checkSearch, checkSidebar, checkSources } from './visits.ts';

const OPTIONS = {
  base: { type: 'string', default: '/quorate/' },
  built: { type: 'boolean', default: false },
  'every-page': { type: 'boolean', default: false },
  screenshots: { type: 'string' },
} as const;

const SCREENS = { wide: { width: 1360, height: 900 }, narrow: { width: 375, height: 740 } };

await command(async () => {
  const { values } = parseArgs({ options: OPTIONS });
  const base = basePath(values.base);
  await using browser = await launchBrowser();
  if (!values.built) await run(ROOT, 'npm', 'run', 'docs', '--', '--base', base);
  await using site = await serveSite(base, 0);
  const checks = [checkSidebar, checkSearch, checkApi, checkDiagrams, checkSources, checkPlayground];
  if (values['every-page']) checks.push(checkEveryPage);
  for (const [screen, viewport] of Object.entries(SCREENS)) {
    await using page = await browser.newPage({ viewport, reducedMotion: 'reduce' });
    const reader = new Reader(page, { url: site.url, screenshots: values.screenshots && join(values.screenshots, screen) });
    for (const check of checks) await check(reader);
    if (screen === 'wide') await checkWidths(reader);
    assert.deepEqual(reader.problems, [], `the site has problems on a ${screen} screen`);
  }
  console.log('The site works on wide and narrow screens.');
  return true;
});
