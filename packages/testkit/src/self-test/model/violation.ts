import { citeRule } from '../../check/verdict.js';

/** Thrown when a property does not hold. It aborts the transition and ends the search. */
export class PropertyViolation extends Error {
  override readonly name = 'PropertyViolation';
  readonly property: string;

  constructor(property: string, message: string) {
    super(message);
    this.property = property;
  }
}

/**
 * Throws a `PropertyViolation`. `rule` is the number of the broken rule in docs/internals/zab.md.
 */
export function fail(property: string, message: string, rule?: number): never {
  throw new PropertyViolation(property, citeRule(message, rule));
}
