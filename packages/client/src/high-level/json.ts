/** JSON that loses no data in silence. */

/** The steps for the kinds of objects whose contents JSON leaves out, even if they have fields. */
const STEPS: ReadonlyMap<string, string> = new Map([
  ['Map', 'convert it by Object.fromEntries(map) or [...map]'],
  ['Set', 'convert it by [...set]'],
  ['RegExp', 'store its source'],
]);

const BYTES_STEP = 'convert it to base64 or to an array';
const OTHER_STEP = 'convert it to plain data, or leave it out';

/** The error if JSON would lose a part of a value. Its message names the part, and a step. */
export class JsonLoss extends TypeError {}

interface Search {
  readonly isRefused: (part: unknown) => boolean;
  hasError: boolean;
}

interface Loss {
  /** The names that lead to the part, the innermost first. */
  readonly names: (string | number)[];
  readonly what: string;
}

/**
 * Works like `JSON.stringify`, but an `Error` keeps its name and message. An error passes with
 * all that it contains.
 *
 * @param isRefused chooses among the parts that JSON would lose. By default all are refused.
 * @throws JsonLoss for such a part, or as `JSON.stringify`.
 */
export function toJson(value: unknown, isRefused: Search['isRefused'] = () => true): string {
  // This throws for a cycle, so the search ends. A replacer would make every value slow.
  const text = JSON.stringify(value);
  if (text === undefined) return text;
  const search = { isRefused, hasError: false };
  const loss = findLoss(value, '', search);
  if (loss !== undefined) throw new JsonLoss(`${loss.names.length === 0 ? 'it' : loss.names.reverse().join('.')} is ${loss.what}`);
  return search.hasError ? JSON.stringify(value, withErrorText) : text;
}

/** Returns a text that changes with a value, even within a `Set`; undefined for a cycle. */
export function fingerprintOf(value: unknown): string | undefined {
  const seen = new Map<object, number>();
  try {
    return JSON.stringify(value, (_, part: unknown) => {
      if (typeof part !== 'object') return `${typeof part} ${String(part)}`;
      if (part === null || Array.isArray(part) || !isInstance(part)) return part;
      // A getter may lead back to its owner, by a cycle that `JSON.stringify` does not see.
      if (seen.has(part)) return `instance ${seen.get(part)}`;
      seen.set(part, seen.size);
      // Reading an iterator would use it up.
      if (Symbol.iterator in part && !('next' in part)) return [...(part as Iterable<unknown>)];
      // Getters show private fields. One may make a new object of its own class at each level.
      const shown = gettersOf(part).map((name): unknown => Reflect.get(part, name));
      return [{ ...part }, shown.filter((each) => Object(each).constructor !== part.constructor)];
    });
  } catch {
    return undefined;
  }
}

function findLoss(given: unknown, key: string | number, search: Search): Loss | undefined {
  const isConverted = hasToJson(given) && !isError(given) && describeLoss(given) === undefined;
  const value = isConverted ? given.toJSON(String(key)) : given;
  if (isError(value)) {
    search.hasError = true;
    return undefined;
  }
  const what = describeLoss(value);
  if (what !== undefined && search.isRefused(value)) return { names: [], what };
  if (typeof value !== 'object' || value === null) return undefined;
  for (const name of Array.isArray(value) ? value.keys() : Object.keys(value)) {
    const part: unknown = (value as Record<string, unknown>)[name];
    // A function in an instance of a class is a method, and no data. `toJSON` may have copied it.
    if (typeof part === 'string' || (typeof part === 'function' && (isConverted || isInstance(value)))) continue;
    const loss = findLoss(part, name, search);
    loss?.names.push(name);
    if (loss !== undefined) return loss;
  }
  return undefined;
}

/** Returns the kind of a value and a step, if JSON would lose the value itself. */
function describeLoss(value: unknown): string | undefined {
  if (typeof value === 'number') return Number.isFinite(value) ? undefined : lost(String(value), 'store a finite number, or null');
  if (typeof value === 'function' || typeof value === 'symbol') return hasToJson(value) ? undefined : lost(`a ${typeof value}`, OTHER_STEP);
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return undefined;
  const tag = Object.prototype.toString.call(value);
  if (tag === '[object Date]' && Number.isNaN(Number(value))) return lost('an invalid Date', 'store a valid one, or null');
  if (hasToJson(value)) return undefined;
  if (typeof (value as Partial<PromiseLike<unknown>>).then === 'function') return lost('a promise', 'await it');
  if (Symbol.asyncIterator in value) return lost('a stream', 'read it first');
  if (tag === '[object Object]')
    return hasOnlyGetters(value) ? lost('an object with getters and no public field', 'give its class a toJSON') : undefined;
  const kind = tag.slice('[object '.length, -1);
  if (ArrayBuffer.isView(value) || kind.endsWith('ArrayBuffer')) return lost(`of the type ${kind}`, BYTES_STEP);
  // Other objects of the platform, such as `Headers`, have no fields, and would become `{}`.
  return STEPS.has(kind) || JSON.stringify(value) === '{}' ? lost(`of the type ${kind}`, STEPS.get(kind) ?? OTHER_STEP) : undefined;
}

function lost(kind: string, step: string): string {
  return `${kind}, which JSON would lose: ${step}`;
}

/** Adds the name and the message to the fields of an error. */
function withErrorText(_: string, value: unknown): unknown {
  return isError(value) ? { ...value, name: value.name, message: value.message } : value;
}

/** Returns true also for an error of another realm. */
function isError(value: unknown): value is Error {
  return typeof value === 'object' && (value instanceof Error || Object.prototype.toString.call(value) === '[object Error]');
}

function hasToJson(value: unknown): value is { toJSON(key: string): unknown } {
  return typeof (value as { toJSON?: unknown } | null | undefined)?.toJSON === 'function';
}

/** Returns true for an instance that would become `{}`, although its class has getters. */
function hasOnlyGetters(value: object): boolean {
  if (!isInstance(value) || Object.values(value).some((field) => typeof field !== 'function')) return false;
  return gettersOf(value).length > 0;
}

/** Returns the names of the getters of an object's classes. */
function gettersOf(value: object): string[] {
  // The last prototype has the getter `__proto__`.
  if (!isInstance(value)) return [];
  const prototype: object = Object.getPrototypeOf(value);
  const members = Object.entries(Object.getOwnPropertyDescriptors(prototype));
  return [...members.flatMap(([name, { get }]) => (get === undefined ? [] : [name])), ...gettersOf(prototype)];
}

function isInstance(value: object): boolean {
  return !Array.isArray(value) && Object.getPrototypeOf(Object.getPrototypeOf(value) ?? Object.prototype) !== null;
}
