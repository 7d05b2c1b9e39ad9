/**
 * Builds the packages of a release. A program may mix `quorate/NAME` with `@quorate/NAME`, so only
 * one of the two has the code, and the other passes it on.
 */
import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, posix } from 'node:path';
import { buildPackage } from './build-package.mjs';
import { declarationOf } from './declarations.mjs';
import { copyPages, writeFile, writeManifest } from './package-folder.mjs';
import { linkToRepository, writePages } from './release-pages.mjs';
import { runTool } from './run-tool.mjs';
import { entries, manifestIn, publicEntries, publicFolders, ROOT } from './workspace.mjs';

/** @typedef {import('./workspace.mjs').Entry} Entry */

/** The packages that install without `quorate`, each after those that it needs. */
const STANDALONE = ['protocol', 'ports', 'zab', 'log', 'tree', 'session', 'client', 'connect'];

const COMMAND = "#!/usr/bin/env node\nawait import(new URL('bin.js', import.meta.resolve('quorate')).href);\n";

/**
 * Returns the path of each package's tarball by its name, after those of its dependencies.
 * @param {string} destination the folder for the tarballs.
 * @param {string} [address] the URL of the repository: `https://example.com/quorate`.
 * @returns {Promise<Record<string, string>>}
 */
export async function packRelease(destination, address) {
  const stage = mkdtempSync(join(tmpdir(), 'quorate-packages-'));
  try {
    const ordered = [...new Set([...STANDALONE, 'quorate', ...publicFolders])];
    const base = address && `${address}/blob/v${manifestIn(ROOT).version}`;
    for (const folder of ordered) {
      const home = join(stage, folder);
      const manifest = folder === 'quorate' ? await buildQuorate(home, base) : await buildScoped(folder, home, base);
      const links = address && { repository: { type: 'git', url: `git+${address}.git` }, homepage: address, bugs: `${address}/issues` };
      writeManifest(home, { ...manifest, ...links });
    }
    runTool(stage, 'npm', ['pack', '--loglevel=error', ...ordered.map((folder) => `./${folder}`)]);
    return Object.fromEntries(
      ordered.map((folder) => {
        const { name, version } = manifestIn(join(stage, folder));
        const file = `${name.replace('@quorate/', 'quorate-')}-${version}.tgz`;
        cpSync(join(stage, file), join(destination, file));
        return [name, join(destination, file)];
      }),
    );
  } finally {
    rmSync(stage, { recursive: true, force: true });
  }
}

/** Returns the manifest. @param {string} home @param {string} [base] */
async function buildQuorate(home, base) {
  const manifest = manifestIn(ROOT);
  const own = publicEntries.filter(({ folder }) => !STANDALONE.includes(folder));
  await buildPackage(own, join(home, 'dist'));
  for (const entry of publicEntries.filter((each) => !own.includes(each))) {
    passOn(entry, entry.specifier, home);
    manifest.dependencies[entry.specifier] = manifest.version;
  }
  copyPages(home);
  linkToRepository(home, base);
  return manifest;
}

/** Returns the manifest. @param {string} folder @param {string} home @param {string} [base] */
async function buildScoped(folder, home, base) {
  const manifest = manifestIn(join(ROOT, 'packages', folder));
  const { version, dependencies = {} } = manifest;
  const isStandalone = STANDALONE.includes(folder);
  const own = (isStandalone ? entries : publicEntries).filter((entry) => entry.folder === folder);
  if (isStandalone) await buildPackage(own, join(home, 'dist'));
  else for (const entry of own) passOn(entry, entry.specifier.slice('@'.length), home);
  if (folder === 'cli') {
    manifest.bin = manifestIn(ROOT).bin;
    writeFile(join(home, manifest.bin.quorate), COMMAND);
  }
  cpSync(join(ROOT, 'LICENSE'), join(home, 'LICENSE'));
  writePages(folder, home, { standalone: STANDALONE, base });

  const exports = Object.fromEntries(own.map((entry) => [entry.subpath, filesOf(entry)]));
  const subpaths = own.filter(({ subpath }) => subpath !== '.');
  const pinned = Object.entries(dependencies).map(([name, range]) => [name, range.startsWith('workspace:') ? version : range]);
  return {
    ...manifest,
    dependencies: isStandalone ? Object.fromEntries(pinned) : { quorate: version },
    exports: { ...exports, './package.json': './package.json' },
    // For tools that ignore `exports`.
    main: exports['.']?.require.default,
    types: exports['.']?.require.types,
    typesVersions: { '*': Object.fromEntries(subpaths.map((entry) => [posix.normalize(entry.subpath), [filesOf(entry).require.types]])) },
  };
}

/** Returns an entry point's value in `exports`. @param {Entry} entry */
function filesOf({ name, source }) {
  const within = (/** @type {string} */ folder) => ({ types: `${folder}/types/${declarationOf(source)}`, default: `${folder}/${name}.js` });
  return { import: within('./dist/esm'), require: within('./dist/cjs') };
}

/**
 * Writes an entry point that exports all of another package's.
 * @param {Entry} entry @param {string} specifier @param {string} home
 */
function passOn(entry, specifier, home) {
  const { import: esm, require: cjs } = filesOf(entry);
  for (const file of [esm.default, esm.types, cjs.types]) writeFile(join(home, file), `export * from '${specifier}';\n`);
  writeFile(join(home, cjs.default), `module.exports = require('${specifier}');\n`);
  writeFile(join(home, 'dist/cjs/package.json'), '{ "type": "commonjs" }\n');
}
