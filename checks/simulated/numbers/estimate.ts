/** A mean and its uncertainty. */
export interface Estimate {
  readonly mean: number;
  /** Its standard error. */
  readonly error: number;
}

/** Estimates the mean from roughly independent samples. */
export function estimate(parts: readonly number[]): Estimate {
  const mean = parts.reduce((a, b) => a + b) / parts.length;
  const variance = parts.reduce((sum, part) => sum + (part - mean) ** 2, 0) / (parts.length - 1);
  return { mean, error: Math.sqrt(variance / parts.length) };
}

/**
 * Returns true if a formula is within four standard errors. A correct formula fails for one seed in
 * 16,000, and the seeds are fixed.
 */
export function agrees(formula: number, { mean, error }: Estimate): boolean {
  return Math.abs(formula - mean) <= 4 * error;
}
