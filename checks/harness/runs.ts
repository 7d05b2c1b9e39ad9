/** A slow test tries a fifth of its cases. With `QUORATE_THOROUGH=1`, it tries all of them. */
const DIVISOR = process.env['QUORATE_THOROUGH'] === '1' ? 1 : 5;

/** Returns how many cases a generated test tries. */
export function runs(thorough: number): number {
  return Math.ceil(thorough / DIVISOR);
}

/** Returns the distance between the positions that a test tries. */
export function stride(thorough: number): number {
  return thorough * DIVISOR;
}
