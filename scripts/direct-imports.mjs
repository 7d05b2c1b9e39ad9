import { readFileSync } from 'node:fs';
import { dirname, join, resolve, sep } from 'node:path';
import { folders, ROOT, sourcesOf } from './workspace.mjs';

const sources = sourcesOf();

/**
 * The files that are built in even if their packages are not, because a service needs nothing else
 * of those packages at its start. They may have no state, and users must not see their classes.
 */
const COPIED = ['zab/src/founding/ensemble-id.ts', 'connect/src/socket-connection.ts'];

/**
 * An import of values from another package, as Biome formats it. Three packages stay whole, because
 * a service needs nearly all of them, and each further chunk takes time to load.
 */
const IMPORT = /^import \{([^}]*)\} from '(@quorate\/(?!protocol|ports|client)[^']+|quorate)';/gm;
const RE_EXPORT = /^export (?:\*|\{([^}]*)\}) from '([^']+)';/gm;

/**
 * The comments and imports with which a file begins. Further down, a line that looks like an import
 * may be part of a string. A parser would slow down each program that starts a thread from source.
 */
const HEAD = /^(?:\s|#!.*|\/\/.*|\/\*[^]*?\*\/|import [^']*'[^']*';)*/;

/**
 * Makes each import from another package name the file that defines the value. esbuild assigns a
 * file to every entry point that reaches it. Through the indexes, `quorate/service` would reach,
 * and so load, all of the server.
 * @param {readonly string[]} [builtIn] the folders of the packages that are part of the build.
 * @returns {import('esbuild').Plugin}
 */
export function directImports(builtIn = folders) {
  const places = [...builtIn.map((folder) => folder + sep), ...COPIED].map((path) => join(ROOT, 'packages', path));
  /** @type {Map<string, Exports>} */
  const known = new Map();
  return {
    name: 'direct-imports',
    setup(build) {
      build.onLoad({ filter: /[\\/]packages[\\/][^\\/]+[\\/]src[\\/].*\.ts$/ }, ({ path }) => ({
        loader: 'ts',
        contents: withImports(readFileSync(path, 'utf8'), (list, specifier) =>
          namesIn(list)
            .map(([name, local]) => {
              const [file, original] = definitionOf(fileOf(specifier, path), name, known);
              if (!places.some((place) => file.startsWith(place))) return `import { ${name} as ${local} } from '${specifier}';`;
              return `import { ${original} as ${local} } from ${JSON.stringify(file)};`;
            })
            .join(' '),
        ),
      }));
    },
  };
}

/**
 * Replaces each import of values from another package.
 * @param {string} source @param {(list: string, specifier: string) => string} change
 */
export function withImports(source, change) {
  return source.replace(HEAD, (head) => head.replace(IMPORT, (_, list, specifier) => change(list, specifier)));
}

/** @typedef {ReadonlyMap<string, readonly [file: string, name: string]>} Exports */

/**
 * Follows re-exports, and returns the last file with the value's name in it.
 * @param {string} file @param {string} name @param {Map<string, Exports>} known
 * @returns {readonly [file: string, name: string]}
 */
function definitionOf(file, name, known) {
  const next = reExportsOf(file, known).get(name);
  return next === undefined ? [file, name] : definitionOf(...next, known);
}

/** @param {string} file @param {Map<string, Exports>} known @returns {Exports} */
function reExportsOf(file, known) {
  const found =
    known.get(file) ??
    new Map(
      [...readFileSync(file, 'utf8').matchAll(RE_EXPORT)].flatMap(([, list, specifier = '']) => {
        if (!specifier.endsWith('.js') && sources[specifier] === undefined) return [];
        const from = fileOf(specifier, file);
        if (list === undefined) return [...reExportsOf(from, known)];
        return namesIn(list).map(([name, exported]) => /** @type {const} */ ([exported, [from, name]]));
      }),
    );
  known.set(file, found);
  return found;
}

/** Parses `a, type B, c as d`, and leaves out the types. @param {string} list */
function namesIn(list) {
  return [...list.replace(/\/\*.*?\*\/|\/\/[^\n]*/gs, '').matchAll(/(type )?([\w$]+)(?: as ([\w$]+))?/g)]
    .filter(([, type]) => type === undefined)
    .map(([, , name = '', alias = name]) => /** @type {const} */ ([name, alias]));
}

/** @param {string} specifier @param {string} importer */
function fileOf(specifier, importer) {
  const source = sources[specifier];
  return source === undefined ? resolve(dirname(importer), specifier.replace(/\.js$/, '.ts')) : resolve(ROOT, source);
}
