import type { RunRecord } from '../trace/run-record.js';

/** A violation that a suite has found. */
export interface Finding {
  /** The broken rule; the name of the test if absent. */
  readonly rule?: string;
  /** The description of what happened instead. */
  readonly detail: string;
  readonly cause?: unknown;
}

/** An implementation of a port has broken a rule of its contract. */
export class ContractError extends Error {
  override readonly name = 'ContractError';
  readonly rule: string;
  /** The value of the option `seed` that generates the same input again. */
  readonly seed: number;
  readonly #record: RunRecord | undefined;

  constructor({ rule, detail, cause, seed }: Finding & { readonly rule: string; readonly seed: number }, record?: RunRecord) {
    const hint = record === undefined ? '' : "\nFor a picture, pass onFailure: (error) => writeFileSync('run.html', picture(error))";
    super(`broken rule "${rule}": ${detail} (seed ${seed})${hint}`, cause === undefined ? {} : { cause });
    this.rule = rule;
    this.seed = seed;
    this.#record = record;
  }

  /** A transport's traffic, for `story` and `picture`. Test runners would print a plain field. */
  get record(): RunRecord | undefined {
    return this.#record;
  }
}
