/**
 * `npm run check clients` tests third-party clients against our servers. They need Debian's
 * packages, so `npm test` leaves them out.
 */
import { defineConfig } from 'vitest/config';
import { fromSource, sharedModules } from '../../../vitest.config.ts';

export default defineConfig({
  ...fromSource,
  test: { ...sharedModules, include: ['checks/peers/clients/**/*.spec.ts'], testTimeout: 60_000, hookTimeout: 60_000 },
});
