/** Chooses the version of the next release: `npm run next-version 1.0.0`. */
import { join } from 'node:path';
import { setNextVersion } from './version.ts';

try {
  setNextVersion(join(import.meta.dirname, '..'), process.argv.slice(2).join(' '), new Date());
} catch (error) {
  if (!(error instanceof RangeError)) throw error;
  console.error(error.message);
  process.exitCode = 2;
}
