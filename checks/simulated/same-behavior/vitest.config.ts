/** The settings with which a side runs the tests of Zab. */
import { join } from 'node:path';
import { defineConfig } from 'vitest/config';
import { fromSource, sharedModules } from '../../../vitest.config.ts';

export default defineConfig({
  ...fromSource,
  test: {
    ...sharedModules,
    include: ['packages/zab/test/*.test.ts'],
    setupFiles: [...sharedModules.setupFiles, join(import.meta.dirname, 'record-tests.ts')],
    maxWorkers: 1,
    testTimeout: 600_000,
  },
});
