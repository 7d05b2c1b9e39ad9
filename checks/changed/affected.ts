/** Finds the tests that a change can affect. Vitest cannot, because Node loads the sources. */
import { existsSync, readFileSync } from 'node:fs';
import { dirname, relative, resolve, sep } from 'node:path';
import { fileURLToPath } from 'node:url';

/** The quoted names of source files and of the workspace's packages. */
const REFERENCE = /(?<=')(\.\.?\/[^'\n]*\.m?[jt]s|(?<=(from |import\()')@?quorate(\/[\w/-]+)?(?='[;)]))(?=')/g;
const TYPE_IMPORT = /^(import|export) type [^;]*? from '.*';$/gm;
/** The files on which every test depends. */
const SETTINGS =
  /(vitest\.config\.ts|pnpm-lock\.yaml|(from-source|source-hooks|source-build|bundle-sources|cache)\.mjs|harness.(stack-traces|subscribers)\.ts)$/;
/** The files that tests read instead of importing them, and the folder of those tests. */
const FIXTURE = /^(.*[\\/](?:packages[\\/][\w-]+[\\/]test|checks[\\/]repository))[\\/].*(?<!\.ts)$/;

/** Returns the tests, those first that are the fewest imports away. All paths are absolute. */
export function affectedTests(tests: readonly string[], changed: readonly string[]): Set<string> {
  if (changed.some((file) => SETTINGS.test(file))) return new Set(tests);
  const users = new Map<string, string[]>(tests.map((test) => [test, []]));
  // A loop over a Map or a Set also visits what is added meanwhile.
  for (const file of users.keys()) for (const used of referencesOf(file)) users.set(used, [...(users.get(used) ?? []), file]);
  const reached = new Set(changed);
  for (const file of reached) for (const user of users.get(file) ?? []) reached.add(user);
  const folders = changed.flatMap((file) => FIXTURE.exec(file)?.[1] ?? []);
  const readers = tests.filter((test) => folders.some((folder) => test.startsWith(folder + sep)));
  return new Set([...readers, ...[...reached].filter((file) => tests.includes(file))]);
}

/**
 * Returns all tests of the changed packages, and then the first others, up to `count` in all.
 * @param tests ordered as `affectedTests` returns them.
 */
export function nearestTests(tests: readonly string[], changed: readonly string[], count: number): string[] {
  const packages = new Set(changed.map(packageOf));
  const own = tests.filter((test) => packages.has(packageOf(test)));
  return [...new Set([...own, ...tests])].slice(0, Math.max(own.length, count));
}

/** Returns the name of the file's package, or of its top folder if it is in no package. */
export function packageOf(file: string): string | undefined {
  const [top, name] = relative(resolve(import.meta.dirname, '../..'), file).split(sep);
  return top === 'packages' ? name : top;
}

function referencesOf(file: string): string[] {
  if (!existsSync(file)) return [];
  const names = readFileSync(file, 'utf8').replace(TYPE_IMPORT, '').match(REFERENCE) ?? [];
  return names.flatMap((name) => {
    if (!name.startsWith('.')) return entryOf(name);
    const path = resolve(dirname(file), name);
    return existsSync(path) ? path : path.replace(/js$/, 'ts');
  });
}

const entries = new Map<string, string[]>();

function entryOf(name: string): string[] {
  try {
    if (!entries.has(name)) entries.set(name, [fileURLToPath(import.meta.resolve(name))]);
  } catch {
    // The name is part of a text, such as an example of a forbidden import.
    entries.set(name, []);
  }
  return entries.get(name) as string[];
}
