/** Makes every other client of a scenario use the recipes of an earlier release. */
import { join } from 'node:path';
import type { Plugin } from 'esbuild';
import { releasedPackages } from '../../harness/released.ts';

/** Returns a plugin that gives the scenarios `either` for each class that both releases have. */
export async function twoReleases(release: string, folder: string): Promise<Plugin> {
  const packages = releasedPackages(release, folder);
  const earlier = join(packages, 'recipes/src/index.ts');
  const classes = Object.keys(await import('@quorate/recipes')).filter((name) => /^[A-Z][a-z]/.test(name));
  const contents = [
    `import * as earlier from ${JSON.stringify(earlier)};`,
    "import * as today from '@quorate/recipes';",
    "import { either } from './either.ts';",
    "export * from '@quorate/recipes';",
    'export const isRecipeError = (...args) => earlier.isRecipeError(...args) || today.isRecipeError(...args);',
    ...classes.map((name) => `export const ${name} = either(earlier.${name}, today.${name});`),
  ].join('\n');
  const resolveDir = import.meta.dirname;
  return {
    name: 'two releases',
    setup({ onLoad, onResolve, resolve }) {
      onResolve({ filter: /^@quorate\// }, ({ path, importer, kind }) => {
        if (path === '@quorate/recipes' && importer.includes('testkit/src/self-test/recipes/')) return { path, namespace: 'both' };
        if (!importer.startsWith(folder)) return undefined;
        if (path === '@quorate/ports/internal') return { path: join(packages, 'ports/src/internal.ts') };
        // The simulator makes the clients, so the earlier recipes get today's.
        return resolve(path, { kind, resolveDir });
      });
      onLoad({ filter: /./, namespace: 'both' }, () => ({ contents, resolveDir }));
    },
  };
}
