/**
 * Gathers the code that a service loads at its start into one chunk for each package.
 *
 * esbuild makes a chunk for each set of entry points that reach a file, and Node resolves every
 * import between two chunks by itself. So here an entry point that reaches one file of a group
 * imports all of them. No package has side effects, so that entry point only loads some more code.
 */
import { resolve } from 'node:path';
import { ROOT } from './workspace.mjs';

/** The modules that a service loads, in this order. Files join only those of the same step. */
const STEPS = ['packages/service/src/index.ts', 'packages/embedded/src/places/local-place.ts'];

/** The small files that the dashboard and the admin port need without the rest of their package. */
const APART = /^packages\/machine\/src\/(?:core\/machine-error|core\/znode-layout|operating\/signatures)\.ts$/;

/**
 * Returns the imports to add to each entry point, by its absolute path.
 * @param {import('esbuild').Metafile} metafile that of the same build without them.
 * @returns {Map<string, string>}
 */
export function groupingImports({ inputs, outputs }) {
  const groups = groupsOf(inputs);
  const entries = Object.values(outputs).flatMap(({ entryPoint }) => entryPoint ?? []);
  return new Map(
    entries.map((entry) => {
      const reached = reachedFrom([entry], inputs);
      // A group's other files may lead to further groups. The loop sees what is added meanwhile.
      for (const file of reached) reachedFrom(groups.get(file) ?? [], inputs, reached);
      const grouped = [...reached].filter((file) => groups.has(file));
      return [resolve(ROOT, entry), grouped.map((file) => `import ${JSON.stringify(resolve(ROOT, file))};`).join('')];
    }),
  );
}

/**
 * Returns the group of each file that has one.
 * @param {import('esbuild').Metafile['inputs']} inputs
 */
function groupsOf(inputs) {
  /** @type {Map<string, string[]>} */
  const groups = new Map();
  const seen = new Set(STEPS);
  for (const step of STEPS.filter((file) => file in inputs)) {
    /** @type {Record<string, string[]>} */
    const byName = {};
    for (const file of reachedFrom([step], inputs)) {
      // The two parts of `quorate/node` share their chunks.
      const name = APART.test(file) ? 'apart' : /^packages\/(\w+)\//.exec(file)?.[1]?.replace('embedded', 'system');
      if (name === undefined || seen.has(file)) continue;
      seen.add(file);
      byName[name] ??= [];
      byName[name].push(file);
      groups.set(file, byName[name]);
    }
  }
  return groups;
}

/**
 * Adds these files to `reached`, with all that they import before they run.
 * @param {readonly string[]} files @param {import('esbuild').Metafile['inputs']} inputs
 * @param {Set<string>} reached
 */
function reachedFrom(files, inputs, reached = new Set()) {
  for (const file of files) {
    if (reached.has(file)) continue;
    reached.add(file);
    const imports = inputs[file]?.imports.filter(({ kind, external }) => kind === 'import-statement' && !external) ?? [];
    reachedFrom(
      imports.map(({ path }) => path),
      inputs,
      reached,
    );
  }
  return reached;
}
