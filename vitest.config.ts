import { configDefaults, defineConfig } from 'vitest/config';

const conditions = ['@quorate/source'];

/** Tests of the cores. They leave nothing running, so one process can run many files. */
const CORES = ['packages/{client,log,protocol,server,session,tree,zab}/test/**/*.test.ts'];

export default defineConfig({
  resolve: { conditions },
  ssr: { resolve: { conditions } },
  test: {
    // Tests run on slow and busy machines too; none asserts how long it takes.
    testTimeout: 180_000,
    hookTimeout: 60_000,
    // Otherwise one core of two stands idle.
    maxWorkers: '100%',
    projects: [
      // To load the same modules again for each file would take 40 % of the time.
      { extends: true, test: { name: 'cores', include: CORES, isolate: false } },
      {
        extends: true,
        test: {
          name: 'others',
          include: ['packages/*/test/**/*.test.ts', 'checks/**/*.test.ts'],
          exclude: [...configDefaults.exclude, ...CORES],
        },
      },
    ],
  },
});
