/** Conversion between values and the JSON in their znodes, checked by a schema. */
import {
  checkSchema,
  describeIssues,
  JsonLoss,
  type SchemaResult,
  type StandardSchema,
  toJson,
  validate,
  withNulls,
  withUnknownFields,
  withUnknownInItems,
} from '@quorate/client/internal';
import { decodeUtf8 } from '@quorate/protocol/internal';
import { RecipeError } from '../parts/recipe-error.js';

/**
 * A schema with the output `T`. If a caller names only `T`, `Input` is the same type, and the
 * schema may accept more than that.
 */
export type ValueSchema<T, Input> = StandardSchema<Input, T> | StandardSchema<unknown, T>;

/**
 * Returns the JSON text of a value, to be stored.
 *
 * @param path the path of the znode, for error messages.
 * @throws RecipeError INVALID_DATA if the schema rejects its JSON, or JSON would lose a part of it.
 * @throws TypeError if JSON cannot represent the value, or if the schema is not a Standard Schema.
 */
export async function encodeValue(path: string, value: unknown, schema: StandardSchema | undefined): Promise<string> {
  return (await encodeInput(path, value, schema)).text;
}

/**
 * Returns the JSON text of an input of the schema, and the output that readers will get.
 *
 * @throws as `encodeValue`.
 */
export async function encodeInput<T>(
  path: string,
  value: unknown,
  schema: StandardSchema<unknown, T> | undefined,
): Promise<{ readonly text: string; readonly output: T }> {
  let text: string;
  try {
    text = jsonOf(`the value of ${path}`, value);
  } catch (error) {
    // The faults that the schema finds say more.
    await checked(path, value, schema);
    throw error;
  }
  return { text, output: await checked(path, JSON.parse(text), schema) };
}

/**
 * Returns the JSON of an input.
 *
 * @param isRefused chooses among the parts that JSON would lose. By default all are refused.
 * @throws RecipeError INVALID_DATA for such a part.
 * @throws TypeError if the input has no form in JSON.
 */
export function jsonOf(subject: string, input: unknown, isRefused?: (part: unknown) => boolean): string {
  let text: string | undefined;
  try {
    text = toJson(input, isRefused);
  } catch (cause) {
    if (cause instanceof JsonLoss) throw new RecipeError('INVALID_DATA', `${subject} cannot be stored, because ${cause.message}`);
    throw new TypeError(`${subject} must have a form in JSON: ${(cause as Error).message}`, { cause });
  }
  if (text === undefined) throw new TypeError(`${subject} must have a form in JSON, and ${typeof input} has none`);
  return text;
}

/** @throws RecipeError INVALID_DATA if the schema has found issues. */
export function outputOf<T>(subject: string, result: SchemaResult<T>): T {
  if (!result.issues) return result.value;
  throw new RecipeError('INVALID_DATA', `${subject} does not match its schema: ${describeIssues(result.issues)}`, { cause: result.issues });
}

/**
 * Returns the value of stored JSON.
 *
 * @throws RecipeError INVALID_DATA if the data are not JSON, or if the schema rejects the value.
 */
export async function decodeValue<T>(path: string, data: Uint8Array, schema: StandardSchema<unknown, T> | undefined): Promise<T> {
  let value: unknown;
  try {
    value = JSON.parse(decodeUtf8(data));
  } catch (error) {
    throw new RecipeError('INVALID_DATA', `${path} must have JSON as its data: ${(error as Error).message}`, { cause: error });
  }
  return checked(path, value, schema);
}

/**
 * Returns an input for which the schema gives the value of the stored JSON. That is the value
 * itself if the schema leaves it as it is, so it has the defaults of the schema. Otherwise it is
 * the stored input, because the schema would transform the value a second time.
 *
 * @throws as `decodeValue`.
 */
export async function decodeInput(path: string, data: Uint8Array, schema: StandardSchema | undefined): Promise<unknown> {
  const output = await decodeValue(path, data, schema);
  if (schema === undefined) return output;
  const stored = await decodeValue(path, data, undefined);
  return (await isOwnInput(path, output, schema)) ? withUnknownInItems(schema, stored, output) : stored;
}

/**
 * Returns an input with those fields of the stored JSON that the schema does not know, and with the
 * nulls that it reads as `Infinity`.
 */
export async function keepUnknown(path: string, data: Uint8Array, input: unknown, schema: StandardSchema | undefined): Promise<unknown> {
  if (schema === undefined || data.length === 0) return input;
  return withNulls(schema, await withUnknownFields(schema, await decodeValue(path, data, undefined), input));
}

/** Returns true if writing a value and reading it again gives the same value. */
async function isOwnInput(path: string, value: unknown, schema: StandardSchema): Promise<boolean> {
  try {
    const text = JSON.stringify(value);
    const outputs = [await checked(path, JSON.parse(text), schema), await checked(path, value, schema)];
    return outputs.every((output) => JSON.stringify(output) === text);
  } catch {
    return false;
  }
}

async function checked<T>(path: string, value: unknown, schema: StandardSchema<unknown, T> | undefined): Promise<T> {
  if (schema === undefined) return value as T;
  checkSchema(`the schema of ${path}`, schema);
  return outputOf(`the value of ${path}`, await validate(path, schema, value));
}
