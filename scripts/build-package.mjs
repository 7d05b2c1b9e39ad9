/**
 * Builds the root package into `dist`. It combines all packages of the workspace: `quorate` is the
 * main export, and the others are subpaths such as `quorate/node`.
 */
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, relative, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { banner } from './banner.mjs';
import { buildCommand } from './build-command.mjs';
import { filesIn, folders, sources, subpaths, withDisposal, withImports, writeDeclarations } from './declarations.mjs';
import { directImports } from './direct-imports.mjs';
import { embedThread, threadProgram } from './embed-thread.mjs';
import { writeNotices } from './notices.mjs';
import { publicDeclarations } from './public-declarations.mjs';

/** The settings for copies of what the ES modules have. Names stay, for stack traces. */
const COMPACT = { minifyWhitespace: true, minifySyntax: true, lineLimit: 120 };

/** A comment that the declarations have, if users need it. */
const DOC_COMMENT = /^ *\/\*\*(?:(?!\*\/).)*\*\/\n/gms;

process.chdir(fileURLToPath(new URL('..', import.meta.url)));

rmSync('dist', { recursive: true, force: true });
await writeNotices('dist', [await buildCode(), await buildCommand('dist/esm', COMPACT)]);
await shareThread();
buildTypes();

async function buildCode() {
  const { build, transform } = await import('esbuild');
  const { dependencies, peerDependencies } = JSON.parse(readFileSync('package.json', 'utf8'));
  const { metafile } = await build({
    entryPoints: {
      ...Object.fromEntries(folders.map((name) => [name, `packages/${name}/src/index.ts`])),
      ...Object.fromEntries(subpaths.map(({ folder, name, source }) => [`${folder}-${name}`, source])),
    },
    outdir: 'dist/esm',
    format: 'esm',
    platform: 'node',
    target: 'es2022',
    bundle: true,
    banner,
    loader: { '.cjs': 'copy' },
    plugins: [embedThread, directImports],
    splitting: true,
    metafile: true,
    alias: sources,
    external: Object.keys({ ...dependencies, ...peerDependencies }),
  });
  mkdirSync('dist/cjs');
  writeFileSync('dist/cjs/package.json', '{ "type": "commonjs" }\n');
  /** @param {string} text */
  async function asCommonJs(text) {
    // Jest cannot run `import()` in CommonJS.
    const supported = { 'dynamic-import': false };
    return (await transform(text, { format: 'cjs', platform: 'node', target: 'es2022', supported, ...COMPACT })).code;
  }
  for (const file of readdirSync('dist/esm')) {
    const whole = readFileSync(`dist/esm/${file}`, 'utf8');
    const bare = whole.replace(DOC_COMMENT, '');
    const [code, expected] = await Promise.all([asCommonJs(bare), asCommonJs(whole)]);
    // A string may look like a comment.
    if (code === expected) writeFileSync(`dist/esm/${file}`, bare);
    writeFileSync(`dist/cjs/${file}`, expected);
  }
  return metafile;
}

/**
 * Moves the program of the server's thread into a file that both formats load. Node scans the text
 * of a CommonJS file that an ES module imports, so a short one stands in between.
 */
async function shareThread() {
  const chunk = readdirSync('dist/esm').find((file) => file.startsWith('thread-code-'));
  if (chunk === undefined) throw new Error('the program of the thread has no chunk of its own: import it only on demand');
  writeFileSync('dist/cjs/thread-program.js', `module.exports = ${JSON.stringify(await threadProgram())};\n`);
  writeFileSync(`dist/cjs/${chunk}`, "exports.code = require('./thread-program.js');\n");
  writeFileSync(`dist/esm/${chunk}`, `export { code } from '../cjs/${chunk}';\n`);
}

/**
 * Writes the public declarations as CommonJS, which ES modules can import too. TypeScript infers
 * the format from the folder, so each entry point has a file in the other one that passes them on.
 */
function buildTypes() {
  const [common, modules] = ['dist/cjs/types', 'dist/esm/types'];
  writeDeclarations(common);
  const fileOf = (/** @type {string} */ source) => join(common, source.replace('./packages/', '').replace(/ts$/, 'd.ts'));
  for (const file of filesIn(common)) {
    const resolved = (/** @type {string} */ name) => (sources[name] === undefined ? name : specifierOf(file, fileOf(sources[name])));
    writeFileSync(file, withImports(file, resolved));
  }
  const entries = folders.map((name) => fileOf(`${name}/src/index.ts`));
  const ofEntries = publicDeclarations(entries);
  const all = publicDeclarations([...entries, ...subpaths.map(({ source }) => fileOf(source))]);
  rmSync(common, { recursive: true });
  for (const [file, text] of all) write(file, withDisposal(text));

  const twinOf = (/** @type {string} */ file) => join(modules, relative(common, file));
  for (const file of entries) write(twinOf(file), `export * from '${specifierOf(twinOf(file), file)}';\n`);
  // The subpaths name classes of fast-check, which are other types in each format.
  for (const file of [...all.keys()].filter((path) => !ofEntries.has(path))) {
    const redirected = (/** @type {string} */ name) => {
      const target = join(dirname(file), name.replace(/\.js$/, '.d.ts'));
      return ofEntries.has(target) ? specifierOf(twinOf(file), target) : name;
    };
    write(twinOf(file), withImports(file, redirected));
  }
}

/** Returns the name by which one file imports another. @param {string} from @param {string} to */
function specifierOf(from, to) {
  const path = relative(dirname(from), to.replace(/\.d\.ts$/, '.js'));
  // A specifier has slashes on Windows, too.
  return (path.startsWith('.') ? path : `./${path}`).replaceAll(sep, '/');
}

/** @param {string} file @param {string} text */
function write(file, text) {
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, text);
}
