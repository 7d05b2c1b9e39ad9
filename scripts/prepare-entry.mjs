/**
 * Takes the script `prepare` out of package.json before `npm pack` (`remove`), and puts it back
 * afterwards (`restore`). If packing fails in between, `npm run postpack` puts it back.
 *
 * An installation from git or from a folder needs that script. One from a tarball never runs it,
 * but npm warns of it. npm has no setting that changes only the packed copy of the manifest.
 */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { manifestIn, ROOT } from './workspace.mjs';

const manifest = manifestIn(ROOT);
const { prepare = 'node scripts/prepare.mjs', ...others } = manifest.scripts;
const scripts = process.argv[2] === 'remove' ? others : { prepare, ...others };
writeFileSync(join(ROOT, 'package.json'), `${JSON.stringify({ ...manifest, scripts }, null, 2)}\n`);
if (scripts === others) console.error('package.json lacks its script "prepare" while npm packs. If packing fails, run: npm run postpack');
