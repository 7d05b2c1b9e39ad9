/**
 * Returns how many cases a generated test tries: all of them with `QUORATE_THOROUGH=1`, as in CI,
 * and otherwise a fifth, so that `npm test` is quick enough to run after every change.
 */
export function runs(thorough: number): number {
  return process.env['QUORATE_THOROUGH'] === '1' ? thorough : Math.ceil(thorough / 5);
}
