import { availableParallelism } from 'node:os';
import { fileURLToPath } from 'node:url';
import { configDefaults, defineConfig } from 'vitest/config';

const conditions = ['@quorate/source'];

/** Settings that resolve the packages of the workspace to their sources. */
export const fromSource = { resolve: { conditions }, ssr: { resolve: { conditions } } };

/** Tests run on slow and busy machines too; none asserts how long it takes. */
const timeouts = { testTimeout: 180_000, hookTimeout: 60_000 };

/** Tests that reload or mock a module, or measure the heap. */
const ISOLATED = [
  'packages/ports/test/real-clock.test.ts',
  'packages/node/test/{blocking-flush,slow-addresses}.test.ts',
  'packages/tree/test/memory.test.ts',
];

/**
 * Settings with which each worker loads the sources once, as native modules. Vitest's own module
 * runner turns every use of an imported name into a call, which slows the cores down.
 */
export const sharedModules = {
  isolate: false,
  setupFiles: [
    fileURLToPath(new URL('checks/harness/stack-traces.ts', import.meta.url)),
    fileURLToPath(new URL('checks/harness/subscribers.ts', import.meta.url)),
  ],
  // A larger young generation needs fewer garbage collections.
  execArgv: ['--import', new URL('scripts/from-source.mjs', import.meta.url).href, '--min-semi-space-size=32', '--max-semi-space-size=32'],
  server: { deps: { external: [/(?<!\.test|\.spec)\.ts$/] } },
};

export default defineConfig({
  test: {
    // Tests with sockets and files often wait, so there are more workers than cores.
    maxWorkers: availableParallelism() + 1,
    // In watch mode, Vitest does not see the imports of native modules.
    forceRerunTriggers: [...configDefaults.forceRerunTriggers, '**/!(*.test).ts'],
    // A project that inherits `maxWorkers` by `extends` ignores the command line's value.
    projects: [
      { ...fromSource, test: { ...timeouts, name: 'isolated', include: ISOLATED } },
      {
        ...fromSource,
        test: {
          ...timeouts,
          ...sharedModules,
          name: 'shared',
          include: ['packages/*/test/**/*.test.ts', 'checks/**/*.test.ts'],
          exclude: [...configDefaults.exclude, ...ISOLATED],
        },
      },
    ],
  },
});
