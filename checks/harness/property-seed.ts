/**
 * Gives every property and every sample of fast-check the same seed, so that each run of the tests
 * tries the same cases. `QUORATE_SEED` chooses another seed, as `npm run check explore` does.
 */
import * as fc from 'fast-check';

const seed = process.env['QUORATE_SEED'] ?? '1';
if (!/^-?\d+$/.test(seed)) throw new TypeError(`QUORATE_SEED must be an integer, not "${seed}"`);
fc.configureGlobal({ seed: Number(seed) });
