/**
 * A value as texts by path. An image is a copy that needs no codec, so it can judge a codec. It
 * covers instances of classes too, except for their private and non-enumerable fields.
 */

import { CRC32_START, crc32Of, crc32OfBytes } from '@quorate/protocol/internal';
import { typeName } from '@quorate/zab/internal';

export type Image = ReadonlyMap<string, string>;

const TEXT_LENGTH_MAX = 80;

/** @param name the beginning of all paths. */
export function imageOf(value: unknown, name: string): Image {
  const image = new Map<string, string>();
  /** The paths of the objects that are being visited, or that lead to a cycle. */
  const open = new Map<object, string>();
  let references = 0;
  const visit = (item: unknown, path: string): void => {
    if (typeof item !== 'object' || item === null) return void image.set(path, textOfPrimitive(item));
    const earlier = open.get(item);
    image.set(path, earlier === undefined ? textOfObject(item) : `the object at ${earlier}`);
    if (earlier !== undefined) return void references++;
    const referencesBefore = references;
    open.set(item, path);
    for (const [step, part] of partsOf(item)) visit(part, path + step);
    // Other shared objects are listed again, because a codec need not keep them shared.
    if (references === referencesBefore) open.delete(item);
  };
  visit(value, name);
  return image;
}

export interface Difference {
  readonly path: string;
  readonly one: string;
  readonly other: string;
}

/** Returns the first path at which two images differ. The order of keys does not count. */
export function differenceOf(one: Image, other: Image): Difference | undefined {
  const at = (path: string): Difference => ({ path, one: shorten(one.get(path)), other: shorten(other.get(path)) });
  for (const [path, text] of one) if (other.get(path) !== text) return at(path);
  for (const path of other.keys()) if (!one.has(path)) return at(path);
  return undefined;
}

/** Returns a value in a few words, such as `{ to: "ann", amount: 5 }`. */
export function summaryOf(value: unknown): string {
  const [root, ...parts] = imageOf(value, '');
  const fields = parts.map(([path, text]) => `${path.replace(/^\./, '')}: ${text}`);
  return shorten(parts.length === 0 ? root?.[1] : `{ ${fields.join(', ')} }`);
}

function shorten(text = 'absent'): string {
  return text.length > TEXT_LENGTH_MAX ? `${text.slice(0, TEXT_LENGTH_MAX)}…` : text;
}

function textOfPrimitive(value: unknown): string {
  if (typeof value === 'string') return JSON.stringify(value);
  if (typeof value === 'bigint') return `${value}n`;
  if (typeof value === 'function') return 'a function';
  return Object.is(value, -0) ? '-0' : String(value);
}

function textOfObject(value: object): string {
  const type = `${Object.getPrototypeOf(value)?.constructor?.name ?? 'Object without a prototype'}`;
  const bytes = bytesOf(value);
  if (bytes !== undefined) return `${type} of ${bytes.length} bytes with the checksum ${crc32Of(crc32OfBytes(CRC32_START, bytes))}`;
  if (Array.isArray(value)) return `${type}(${value.length})`;
  if (typeName(value) === 'RegExp') return `${value as RegExp}`;
  return typeName(value) === 'Date' ? `Date(${Number(value)})` : type;
}

function* partsOf(value: object): Generator<readonly [step: string, part: unknown]> {
  if (bytesOf(value) !== undefined) return;
  const tag = typeName(value);
  let at = 0;
  if (tag === 'Map' || tag === 'Set') {
    for (const [key, part] of (value as Map<unknown, unknown>).entries()) {
      // An object cannot be named in a path, so its position counts.
      const isObject = typeof key === 'object' && key !== null;
      if (isObject) yield [`.keys()[${at}]`, key];
      if (tag === 'Map') yield [isObject ? `.values()[${at}]` : `.get(${textOfPrimitive(key)})`, part];
      else if (!isObject) yield [`.has(${textOfPrimitive(key)})`, true];
      at++;
    }
  }
  for (const [key, part] of Object.entries(value))
    yield [/^[A-Za-z_$][\w$]*$/.test(key) ? `.${key}` : `[${/^\d+$/.test(key) ? key : JSON.stringify(key)}]`, part];
}

function bytesOf(value: object): Uint8Array | undefined {
  if (ArrayBuffer.isView(value)) return new Uint8Array(value.buffer, value.byteOffset, value.byteLength);
  return typeName(value) === 'ArrayBuffer' ? new Uint8Array(value as ArrayBuffer) : undefined;
}
