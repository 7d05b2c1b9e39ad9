/** Standard Schema, by which every package checks the values of its users. */
import { refuse } from '@quorate/protocol/internal';

/**
 * The interface of schema libraries (https://standardschema.dev, version 1), as far as this package
 * uses it.
 */
export interface StandardSchema<Input = unknown, Output = Input> {
  readonly '~standard': {
    readonly version: 1;
    readonly vendor: string;
    readonly validate: (value: unknown) => SchemaResult<Output> | Promise<SchemaResult<Output>>;
    readonly types?: { readonly input: Input; readonly output: Output } | undefined;
  };
}

/** The result of a check: the value, or its faults. Any falsy `issues` mean success. */
export type SchemaResult<Output> = { readonly value: Output; readonly issues?: undefined } | { readonly issues: readonly SchemaIssue[] };

/** A fault of a value, and its place in the value. */
export interface SchemaIssue {
  readonly message: string;
  readonly path?: readonly (PropertyKey | { readonly key: PropertyKey })[] | undefined;
}

/** @throws TypeError unless the value is a Standard Schema. */
export function checkSchema(name: string, schema: StandardSchema): void {
  if (typeof schema?.['~standard']?.validate !== 'function') refuse(name, 'a Standard Schema, such as one of Zod', schema);
}

/**
 * Checks a value. Returns the result at once if the schema does. Otherwise it returns a promise,
 * which `isThenable` recognises.
 *
 * @param subject the name of the value, for the error.
 * @throws TypeError if the answer of the schema does not follow the standard.
 */
export function validate<T>(
  subject: string,
  schema: StandardSchema<unknown, T>,
  value: unknown,
): SchemaResult<T> | Promise<SchemaResult<T>> {
  const answer = schema['~standard'].validate(value);
  return isThenable(answer) ? Promise.resolve(answer).then((late) => resultOf(subject, late)) : resultOf(subject, answer);
}

/** Returns faults as text, such as `limits.max: expected a number; name: is required`. */
export function describeIssues(issues: readonly SchemaIssue[]): string {
  return issues.map(describeIssue).join('; ');
}

/**
 * Recognises a promise of any class. Under Angular's zones, even the native `then` returns a
 * promise of another class.
 */
export function isThenable<T>(answer: T | Promise<T>): answer is Promise<T> {
  return typeof (answer as Promise<T> | undefined)?.then === 'function';
}

function resultOf<T>(subject: string, answer: SchemaResult<T>): SchemaResult<T> {
  if (typeof answer === 'object' && answer !== null) return answer;
  throw new TypeError(`the schema of ${subject} must answer { value } or { issues }, not ${String(answer)}`);
}

function describeIssue({ message, path }: SchemaIssue): string {
  const at = (path ?? []).map((step) => String(typeof step === 'object' ? step.key : step)).join('.');
  return at === '' ? message : `${at}: ${message}`;
}
