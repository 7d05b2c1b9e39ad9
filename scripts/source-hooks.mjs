/**
 * Node's module hooks for the TypeScript of this repository. The packages come from one build of
 * their sources. esbuild compiles each other file once, and all processes share the result.
 * That takes less processor time than `tsx` or Vitest's module runner.
 */
import { createHash, randomUUID } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { sourceBuild } from './source-build.mjs';

const CACHE = new URL('../node_modules/.cache/from-source/', import.meta.url);
const require = createRequire(import.meta.url);
const { version } = require('esbuild/package.json');
const TYPESCRIPT = /^file:.*\.m?ts$/;

const PACKAGE_SOURCE = /^[^/]+\/src\//;
const PACKAGES = new URL('../packages/', import.meta.url).href;

/** @type {{ folder: string, standIns: Record<string, string> } | undefined} */
let build;

/** @type {import('esbuild').TransformOptions} */
const OPTIONS = {
  loader: 'ts',
  target: 'node26',
  sourcemap: 'inline',
  sourcesContent: false,
  tsconfigRaw: { compilerOptions: { verbatimModuleSyntax: true } },
};

/**
 * Resolves the packages of the workspace and relative imports to their TypeScript sources.
 * @type {import('node:module').ResolveHookSync}
 */
export function resolve(specifier, context, next) {
  if (specifier.startsWith('build:'))
    return { url: pathToFileURL(join(currentBuild().folder, specifier.slice('build:'.length))).href, shortCircuit: true };
  if (/^\..*\.[jt]s$/.test(specifier) && TYPESCRIPT.test(context.parentURL ?? '')) {
    const url = new URL(specifier.replace(/js$/, 'ts'), context.parentURL);
    if (existsSync(url)) return { url: url.href, shortCircuit: true };
  }
  // Each entry of the installed package, such as `quorate/node`, is a package of the workspace.
  return next(specifier.replace(/^quorate\//, '@quorate/'), { ...context, conditions: ['@quorate/source', ...context.conditions] });
}

/** @type {import('node:module').LoadHookSync} */
export function load(url, context, next) {
  return TYPESCRIPT.test(url) ? { format: 'module', source: standInFor(url) ?? compile(url), shortCircuit: true } : next(url, context);
}

/** @param {string} url */
function standInFor(url) {
  const isInPackage = url.startsWith(PACKAGES) && PACKAGE_SOURCE.test(url.slice(PACKAGES.length));
  return isInPackage ? currentBuild().standIns[fileURLToPath(url)] : undefined;
}

/** Returns the same build for the whole life of a process, so that no class exists twice. */
function currentBuild() {
  if (build !== undefined) return build;
  const folder = sourceBuild();
  build = { folder, standIns: JSON.parse(readFileSync(join(folder, 'stand-ins.json'), 'utf8')) };
  return build;
}

/** @param {string} url */
function compile(url) {
  const source = readFileSync(new URL(url));
  const options = { ...OPTIONS, sourcefile: url };
  const key = createHash('sha256').update(version).update(JSON.stringify(options)).update(source);
  const cached = new URL(key.digest('hex'), CACHE);
  if (existsSync(cached)) return readFileSync(cached, 'utf8');

  const { code } = require('esbuild').transformSync(source, options);
  // Rename, so that another process never reads half a file.
  const draft = new URL(randomUUID(), CACHE);
  mkdirSync(CACHE, { recursive: true });
  writeFileSync(draft, code);
  renameSync(draft, cached);
  return code;
}
