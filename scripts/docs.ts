/**
 * `npm run docs` builds the manual, the API reference and the playground as one site, in
 * `scripts/site/dist/html`. It fails on a broken link, and on any warning of TypeDoc.
 *
 *     --serve       then serves the site on loopback
 *     --port N      the port for that: 2179 by default, and 0 is any
 *     --base PATH   the path at which the site is published, such as /quorate/
 */
import { parseArgs } from 'node:util';
import { command, whole } from '../checks/harness/command-line.ts';
import { buildSite } from './site/build.ts';
import { basePath, SITE } from './site/paths.ts';
import { serveSite } from './site/serve.ts';

const OPTIONS = {
  serve: { type: 'boolean', default: false },
  port: { type: 'string', default: '2179' },
  base: { type: 'string', default: '/' },
} as const;

await command(async () => {
  const { values } = parseArgs({ options: OPTIONS });
  const base = basePath(values.base);
  const port = whole('port', values.port, 0);
  const problems = await buildSite(base);
  for (const problem of problems) console.error(problem);
  if (problems.length > 0) return false;
  if (values.serve) console.log(`The site is at ${(await serveSite(base, port)).url}`);
  else console.log(`The site is in ${SITE}. To read it: npm run docs -- --serve`);
  return true;
});
