import type { RunRecord } from '../trace/run-record.js';
import { printedError } from './printed-error.js';

/** A violation that a suite or a monitor has found. */
export interface Finding {
  readonly rule: string;
  /** The description of what happened instead. */
  readonly detail: string;
  readonly cause?: unknown;
  /** True if a message that is still on its way would change the explanation. */
  readonly isTentative?: boolean;
}

/** An implementation of a port has broken a rule of its contract. */
export class ContractError extends Error {
  override readonly name = 'ContractError';
  readonly rule: string;
  /** The description of what happened instead. */
  readonly detail: string;
  /** The value of the option `seed` that generates the same input again. */
  readonly seed: number;
  readonly #record: RunRecord | undefined;

  /** @param replay the text that says how to reproduce the failure. */
  constructor({ rule, detail, cause, seed }: Finding & { readonly seed: number }, record?: RunRecord, replay = '') {
    const hint = record === undefined ? '' : "\nFor a picture, pass onFailure: (error) => writeFileSync('run.html', picture(error))";
    super(`broken rule "${rule}": ${detail} (seed ${seed})${replay}${hint}`, cause === undefined ? {} : { cause });
    this.rule = rule;
    this.detail = detail;
    this.seed = seed;
    this.#record = record;
  }

  /** A transport's traffic, for `story` and `picture`. Test runners would print a plain field. */
  get record(): RunRecord | undefined {
    return this.#record;
  }

  /** Returns what a test runner should print: the error without its `record`. */
  toJSON(): object {
    return printedError(this);
  }
}
