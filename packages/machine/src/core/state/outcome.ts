/** The result or the error of a command, in a form that can be kept, compared and stored. */

import { MachineError, type MachineErrorCode, messageOf } from '../machine-error.js';
import { assemble } from '../values/assembler.js';
import { type CopyRules, OLD_RESULT, OLD_TREE, QUERY } from '../values/copy-rules.js';
import { digestOfTokens, unfoldedSizeOf } from '../values/digests.js';
import { Flattener, flatten, flattenResult } from '../values/flattener.js';
import { type Format, sizeOf, sizeOfTokens, type Token } from '../values/tokens.js';
import { tagOf } from '../values/value-types.js';

/** The length of the chain of causes that is kept with an error. */
const CAUSES_MAX = 4;
/** The size of the objects that are kept with an error. Further ones are left out. */
const THROWN_BYTES_MAX = 4 * 1024 * 1024;

/** The size up to which a result in format 1 lists its shared objects again. */
const UNFOLDED_BYTES_MAX = 32 * 1024 * 1024;

/** The tokens of a result, or a failure. */
export type Outcome = Token[] | Failure;

export interface Failure {
  readonly code: MachineErrorCode;
  readonly message: string;
  readonly mayHaveBeenApplied: boolean;
  /** The tokens of what the command threw: a value, or the properties of an error. */
  readonly thrown?: Token[];
  readonly isError?: boolean;
}

export function refusal(code: MachineErrorCode, message: string, { mayHaveBeenApplied = false } = {}): Failure {
  return { code, message, mayHaveBeenApplied };
}

/** Returns the outcome of a command that has returned. It never throws. */
export function outcomeOfResult(name: string, result: unknown, format: Format): Outcome {
  try {
    return format === 1 && typeof result === 'object' ? flattenOldResult(result) : flattenResult(result, 'result');
  } catch (error) {
    return outcomeOfBadResult(name, result, error, format);
  }
}

/** Returns the tokens of a result in format 1, which has no references. */
function flattenOldResult(result: unknown): Token[] {
  const shared: Token[] = [];
  const flattener = new Flattener(result, 'result', OLD_RESULT);
  flattener.complete(shared);
  // The references stay if the tree could end the process. They do not change the digest.
  return flattener.hasReferences && unfoldedSizeOf(shared) <= UNFOLDED_BYTES_MAX ? flatten(result, 'result', OLD_TREE) : shared;
}

function outcomeOfBadResult(name: string, result: unknown, error: unknown, format: Format): Outcome {
  try {
    const { then } = Object(result) as Partial<PromiseLike<unknown>>;
    if (typeof then !== 'function')
      return refusal('BAD_VALUE', `command ${name} was applied, but its ${messageOf(error)}`, { mayHaveBeenApplied: true });
    // An unhandled rejection would end the process of every replica.
    then.call(result, undefined, () => {});
    return refusal('BAD_VALUE', `command ${name} has returned a promise: a command must not be async`, { mayHaveBeenApplied: true });
  } catch (thrown) {
    return outcomeOfThrow(name, thrown, format);
  }
}

/** Returns the outcome of a command that has thrown, perhaps after a change. It never throws. */
export function outcomeOfThrow(name: string, thrown: unknown, format: Format): Outcome {
  const failure = { code: 'COMMAND_FAILED', message: `command ${name} threw: ${messageOf(thrown)}`, mayHaveBeenApplied: true } as const;
  const rules = format === 1 ? OLD_TREE : QUERY;
  const canCopy = copyTest(rules);
  try {
    if (!isErrorObject(thrown)) return { ...failure, thrown: flatten(canCopy(thrown) ? thrown : undefined, 'error', rules) };
    return { ...failure, isError: true, thrown: flatten(propertiesOf(thrown, CAUSES_MAX, canCopy), 'error', rules) };
  } catch {
    return failure;
  }
}

/** Returns the properties of an error that can be copied. An error in `cause` becomes such too. */
function propertiesOf(error: Error, causesMax: number, canCopy: (value: unknown) => boolean): object {
  const cause: unknown = Object.getOwnPropertyDescriptor(error, 'cause')?.value;
  const keys = new Set(['name', 'message', 'stack', ...Object.keys(error), ...(cause === undefined ? [] : ['cause'])]);
  const entries: [string, unknown][] = [];
  for (const key of keys) {
    try {
      const value: unknown = Reflect.get(error, key);
      if (key === 'cause' && isErrorObject(value) && causesMax > 0) entries.push([key, propertiesOf(value, causesMax - 1, canCopy)]);
      else if (canCopy(value)) entries.push([key, value]);
    } catch {
      // A property whose getter throws is left out.
    }
  }
  return Object.fromEntries(entries);
}

function isErrorObject(value: unknown): value is Error {
  return tagOf(value) === 'Error';
}

/** Returns a test of whether a value can be copied. All its calls share `THROWN_BYTES_MAX`. */
function copyTest(rules: CopyRules): (value: unknown) => boolean {
  let bytesLeft = THROWN_BYTES_MAX;
  return (value) => {
    if (bytesLeft < 0 && typeof value === 'object' && value !== null) return false;
    const flattener = new Flattener(value, 'error', rules);
    try {
      return flattener.complete([], Math.max(0, bytesLeft));
    } catch {
      return false;
    } finally {
      bytesLeft -= flattener.bytes;
    }
  };
}

export function errorOf({ code, message, mayHaveBeenApplied, thrown, isError }: Failure): MachineError {
  // An outcome that was stored in format 1 may have false for a command that threw.
  const options = { mayHaveBeenApplied: mayHaveBeenApplied || code === 'COMMAND_FAILED' };
  if (thrown === undefined) return new MachineError(code, message, options);
  const value = assemble(thrown);
  return new MachineError(code, message, { ...options, cause: isError === true ? Object.assign(new Error(), value) : value });
}

/** Extends a digest. The text of an error does not count, because engines differ in it. */
export function digestOfOutcome(remainder: number, outcome: Outcome): number {
  return digestOfTokens(remainder, Array.isArray(outcome) ? outcome : [null, outcome.code]);
}

export function sizeOfOutcome(outcome: Outcome): number {
  return Array.isArray(outcome) ? sizeOfTokens(outcome) : sizeOf(outcome.message) + sizeOfTokens(outcome.thrown ?? []);
}
