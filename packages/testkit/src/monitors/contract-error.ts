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
  /** How to wait longer, if a wait has run out. The implementation may then be only slow. */
  readonly waitAdvice?: string | undefined;
}

/** An implementation of a port has broken a rule of its contract, or a wait for it has run out. */
export class ContractError extends Error {
  override readonly name = 'ContractError';
  readonly rule: string;
  /** The description of what happened instead. */
  readonly detail: string;
  /** The value of the option `seed` that generates the same input again. */
  readonly seed: number;
  /** How to wait longer, if a wait has run out. The implementation may then be only slow. */
  readonly waitAdvice: string | undefined;
  readonly #record: RunRecord | undefined;

  /** @param replay the text that says how to reproduce the failure. */
  constructor({ rule, detail, cause, seed, waitAdvice }: Finding & { readonly seed: number }, record?: RunRecord, replay = '') {
    const hint = record === undefined ? '' : "\nFor a picture, pass onFailure: (error) => writeFileSync('run.html', picture(error))";
    const verdict =
      waitAdvice === undefined ? `broken rule "${rule}": ${detail}` : `a wait ran out in the check of "${rule}": ${detail}. ${waitAdvice}`;
    super(`${verdict} (seed ${seed})${replay}${hint}`, cause === undefined ? {} : { cause });
    this.rule = rule;
    this.detail = detail;
    this.seed = seed;
    this.waitAdvice = waitAdvice;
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
