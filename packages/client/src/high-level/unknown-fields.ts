/**
 * Carries the fields that a schema does not know through an update. They belong to another release
 * of the program, and most schemas strip them.
 *
 * Standard Schema cannot list the fields of a schema. So a field counts as unknown if the output
 * lacks it, and is the same with and without it. Nothing here changes what this release reads.
 */
import { toJson } from './json.js';
import { type StandardSchema, validate } from './standard-schema.js';

type Fields = Readonly<Record<string, unknown>>;

/** The names that lead from a value to one of its fields. */
type Path = readonly string[];

/** The number of fields that are tried one by one. Each try checks the whole value. */
const TRIES_MAX = 32;

/** The depth to which values are searched and compared. An output may have a cycle. */
const DEPTH_MAX = 100;

const REJECTED = Symbol('rejected');

/**
 * Returns an output whose array items have their unknown fields. An item has no name by which they
 * could be put back later, so they travel with it.
 */
export async function withUnknownInItems<T>(schema: StandardSchema, stored: unknown, output: T): Promise<T> {
  const filled = fillItems(stored, output, false, 0);
  return filled !== output && isEqual(await outputOf(schema, filled), output) ? (filled as T) : output;
}

/** Returns an input with the unknown fields of the stored one, in each object that both have. */
export async function withUnknownFields<Input>(schema: StandardSchema, stored: unknown, input: Input): Promise<Input> {
  const dropped = droppedPaths(stored, input);
  if (dropped.length === 0) return input;
  const [before, wanted] = [await outputOf(schema, stored), await outputOf(schema, input)];
  const unknown = dropped.filter((path) => !has(before, path));
  if (unknown.length === 0 || wanted === REJECTED) return input;
  const withAll = restored(stored, input, unknown);
  if (isEqual(await outputOf(schema, withAll), wanted)) return withAll as Input;
  // The schema transforms, and reads some of them.
  let kept: unknown = input;
  for (const path of unknown.slice(0, TRIES_MAX)) {
    const tried = restored(stored, kept, [path]);
    if (isEqual(await outputOf(schema, tried), wanted)) kept = tried;
  }
  return kept as Input;
}

/**
 * Returns an input with null for each number that is not finite, if the schema reads both alike. It
 * may have made an `Infinity` of a stored null. Otherwise it returns the input itself.
 */
export async function withNulls(schema: StandardSchema, input: unknown): Promise<unknown> {
  const lost: unknown[] = [];
  let text: string;
  try {
    text = toJson(input, (part) => {
      lost.push(part);
      return typeof part !== 'number';
    });
  } catch {
    return input;
  }
  if (lost.length === 0) return input;
  const wanted = await outputOf(schema, input);
  return wanted !== REJECTED && isEqual(await outputOf(schema, JSON.parse(text)), wanted) ? JSON.parse(text) : input;
}

async function outputOf(schema: StandardSchema, input: unknown): Promise<unknown> {
  try {
    const result = await validate('an update', schema, input);
    return result.issues ? REJECTED : result.value;
  } catch {
    return REJECTED;
  }
}

/** Returns `output` itself if there is nothing to fill in. */
function fillItems(stored: unknown, output: unknown, isInItem: boolean, depth: number): unknown {
  if (depth > DEPTH_MAX) return output;
  if (Array.isArray(stored) && Array.isArray(output)) {
    // A schema may sort or filter an array, and no item must get the fields of another.
    const items = output.map((item, at) => (agree(stored[at], item, depth) ? fillItems(stored[at], item, true, depth + 1) : item));
    return stored.length !== output.length || items.every((item, at) => item === output[at]) ? output : items;
  }
  if (!isFields(stored) || !isFields(output)) return output;
  const changes = Object.entries(stored).flatMap(([name, value]) => {
    if (!Object.hasOwn(output, name)) return isInItem ? [[name, value]] : [];
    const filled = fillItems(value, output[name], isInItem, depth + 1);
    return filled === output[name] ? [] : [[name, filled]];
  });
  return changes.length === 0 ? output : { ...output, ...Object.fromEntries(changes) };
}

/** Returns true if two values are the same wherever both have a field. */
function agree(a: unknown, b: unknown, depth: number): boolean {
  if (depth > DEPTH_MAX) return false;
  if (Array.isArray(a) && Array.isArray(b)) return a.length === b.length && a.every((item, at) => agree(item, b[at], depth + 1));
  if (isFields(a) && isFields(b)) return Object.keys(a).every((name) => !Object.hasOwn(b, name) || agree(a[name], b[name], depth + 1));
  return isEqual(a, b);
}

/** Returns the stored fields that are missing from an object of the input, outer ones first. */
function droppedPaths(stored: unknown, input: unknown): Path[] {
  const dropped: Path[] = [];
  const queue: (readonly [Path, unknown, unknown])[] = [[[], stored, input]];
  for (const [path, from, to] of queue) {
    if (!isFields(from) || !isFields(to) || path.length > DEPTH_MAX) continue;
    for (const name of Object.keys(from)) {
      if (!Object.hasOwn(to, name)) dropped.push([...path, name]);
      else if (isFields(from[name])) queue.push([[...path, name], from[name], to[name]]);
    }
  }
  return dropped;
}

function has(value: unknown, [name, ...rest]: Path): boolean {
  return name === undefined || (isFields(value) && Object.hasOwn(value, name) && has(value[name], rest));
}

/** Returns a copy of the input with some stored fields. The input itself may be frozen. */
function restored(stored: unknown, input: unknown, paths: readonly Path[]): unknown {
  const below = new Map<string, Path[]>();
  for (const [name, ...rest] of paths) {
    if (name === undefined) return stored;
    const rests = below.get(name) ?? [];
    rests.push(rest);
    below.set(name, rests);
  }
  const [from, to] = [stored as Fields, input as Fields];
  // Unlike an assignment, this makes a field of the name `__proto__`.
  return { ...to, ...Object.fromEntries([...below].map(([name, rests]) => [name, restored(from[name], to[name], rests)])) };
}

/** Returns false for two objects whose state cannot be seen. */
function isEqual(a: unknown, b: unknown, depth = 0): boolean {
  if (Object.is(a, b)) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null || depth > DEPTH_MAX) return false;
  if (isFields(a) && isFields(b)) {
    const names = Object.keys(a);
    return names.length === Object.keys(b).length && names.every((name) => Object.hasOwn(b, name) && isEqual(a[name], b[name], depth + 1));
  }
  if (Symbol.iterator in a && Symbol.iterator in b) {
    const [as, bs] = [[...(a as Iterable<unknown>)], [...(b as Iterable<unknown>)]];
    return as.length === bs.length && as.every((item, at) => isEqual(item, bs[at], depth + 1));
  }
  return hasJson(a) && hasJson(b) && isEqual(a.toJSON(), b.toJSON(), depth + 1);
}

/** Returns true for a plain object, also one of another realm. */
function isFields(value: unknown): value is Fields {
  if (typeof value !== 'object' || value === null || hasJson(value)) return false;
  const prototype = Object.getPrototypeOf(value);
  return prototype === null || Object.getPrototypeOf(prototype) === null;
}

function hasJson(value: object): value is { toJSON(): unknown } {
  return typeof (value as { toJSON?: unknown }).toJSON === 'function';
}
