/** A property that did not hold. */
export interface Violation {
  /** The name of the property, as in the papers and specifications. */
  readonly property: string;
  /**
   * A plain description. It ends with the rule of docs/internals/zab.md that was broken, if one
   * applies.
   */
  readonly message: string;
}

/** The outcome of all checkers. It keeps only the first violation, which may cause the others. */
export class Verdict {
  #violation: Violation | undefined;

  get violation(): Violation | undefined {
    return this.#violation;
  }

  get isClean(): boolean {
    return this.#violation === undefined;
  }

  /** @param rule the number of the broken rule in docs/internals/zab.md. */
  fail(property: string, message: string, rule?: number): void {
    this.#violation ??= { property, message: citeRule(message, rule) };
  }
}

/** Appends the number of a rule in docs/internals/zab.md to a message. */
export function citeRule(message: string, rule: number | undefined): string {
  return rule === undefined ? message : `${message} (rule ${rule} in docs/internals/zab.md)`;
}
