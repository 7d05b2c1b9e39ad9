/** The keys of one zoo.cfg, with the files that it names: each is taken once, and what is wrong is gathered, so that an operator hears all of it at once. */
import { fileText } from '@quorate/connect';
import { type Property, parseProperties } from './java-properties.js';

/** A file that cannot be taken. `line` is undefined where something is missing. */
export class ZooCfgError extends Error {
  override readonly name = 'ZooCfgError';
  readonly file: string;
  readonly line: number | undefined;
  /** What else is wrong, in the order of the files. The message has it too, a line for each. */
  readonly others: readonly ZooCfgError[];

  constructor(file: string, line: number | undefined, message: string, others: readonly ZooCfgError[] = []) {
    const own = `${file}${line === undefined ? '' : `:${line}`}: ${message}`;
    super([own, ...others.map((other) => other.message)].join('\n'));
    this.file = file;
    this.line = line;
    this.others = others;
  }
}

/** Reads a file, by its path. */
export type ReadFile = (path: string) => string | Uint8Array;

/** A line of the configuration. */
export interface Entry extends Property {
  readonly file: string;
}

interface Refusal {
  readonly file: string;
  readonly line: number | undefined;
  readonly message: string;
}

/** What a key may begin with: Java's system properties do. */
const SYSTEM = 'zookeeper.';

/** Each of them is one server's, so a second line is no correction of the first. */
const IS_SERVER = /^server\.\d+$/;

export class ZooCfgKeys {
  readonly #file: string;
  readonly #read: ReadFile;
  /** By the key, without the `zookeeper.` that a system property begins with. */
  readonly #entries = new Map<string, Entry>();
  readonly #asked = new Set<string>();
  readonly #refusals: Refusal[] = [];
  readonly notes: string[] = [];

  constructor(file: string, read: ReadFile) {
    this.#file = file;
    this.#read = read;
  }

  /** Adds the lines of a file. In one file the last line of a key counts, as in ZooKeeper. */
  add(file: string): void {
    const bytes = this.bytes(file);
    if (bytes === undefined) return;
    for (const property of parseProperties(fileText(bytes))) {
      const name = property.key.startsWith(SYSTEM) ? property.key.slice(SYSTEM.length) : property.key;
      const entry = { ...property, file };
      const before = this.#entries.get(name);
      if (before !== undefined && before.value !== entry.value) {
        if (IS_SERVER.test(name)) this.refuse(entry, `${name} stands in line ${before.line} already: give each server a number of its own`);
        else this.notes.push(`${before.key} in line ${before.line} changes nothing: line ${entry.line} says it again`);
      }
      this.#checkValue(entry);
      this.#entries.set(name, entry);
    }
  }

  /** Java takes the whole line behind a key for its value, also what people mean otherwise. */
  #checkValue(entry: Entry): void {
    const { key, value } = entry;
    if (key.endsWith('password')) return;
    if (/^(["']).*\1$/.test(value)) this.refuse(entry, `the quotes around ${value} are part of the value: leave them out`);
    else if (/\s(?:#|\/\/)/.test(value)) this.refuse(entry, `a comment behind a value is part of it: give the comment a line of its own`);
  }

  /** Returns a key's line, which counts as read then. */
  take(key: string): Entry | undefined {
    this.#asked.add(key);
    const entry = this.#entries.get(key);
    this.#entries.delete(key);
    return entry;
  }

  /** Returns all lines whose key begins so: `server.1` with `server.`. */
  takeBeginning(prefix: string): readonly Entry[] {
    const found = [...this.#entries].filter(([key]) => key.startsWith(prefix));
    for (const [key] of found) this.#entries.delete(key);
    return found.map(([, entry]) => entry);
  }

  number(key: string, min: number, max: number): number | undefined {
    const entry = this.take(key);
    return entry === undefined ? undefined : this.numberIn(entry, entry.value, min, max);
  }

  numberIn(entry: Entry, text: string, min: number, max: number): number | undefined {
    const number = /^[+-]?\d+$/.test(text) ? Number(text) : Number.NaN;
    if (number >= min && number <= max) return number;
    this.refuse(entry, `${entry.key} must be a whole number from ${min} to ${max}, not ${JSON.stringify(text)}`);
    return undefined;
  }

  flag(key: string): boolean | undefined {
    const entry = this.take(key);
    if (entry === undefined) return undefined;
    const value = entry.value.toLowerCase();
    if (value === 'true' || value === 'false') return value === 'true';
    this.refuse(entry, `${entry.key} must be true or false, not ${JSON.stringify(entry.value)}`);
    return undefined;
  }

  /** Returns what a file holds; undefined where it cannot be read, which is refused. */
  bytes(path: string, named?: Entry): Uint8Array | undefined {
    try {
      return this.bytesNow(path);
    } catch (error) {
      const message = `cannot be read: ${(error as Error).message}`;
      if (named === undefined) this.refuseFile(path, message);
      else this.refuse(named, `${path} ${message}`);
      return undefined;
    }
  }

  /** @throws what the file system says. */
  bytesNow(path: string): Uint8Array {
    const content = this.#read(path);
    return typeof content === 'string' ? new TextEncoder().encode(content) : content;
  }

  get refusalCount(): number {
    return this.#refusals.length;
  }

  /** Refuses a line; what is wrong with it first is what its operator has to know. */
  refuse({ file, line }: Entry, message: string): void {
    if (this.#refusals.some((refusal) => refusal.file === file && refusal.line === line)) return;
    this.#refusals.push({ file, line, message });
  }

  /** Refuses what no line is to blame for. */
  refuseFile(file: string | undefined, message: string): void {
    this.#refusals.push({ file: file ?? this.#file, line: undefined, message });
  }

  /** @throws ZooCfgError with all that was refused, and every key that nobody has asked for. */
  finish(withoutEffect: ReadonlySet<string>): void {
    const known = [...this.#asked, ...withoutEffect, 'server.1', 'group.1', 'weight.1'];
    for (const entry of this.#entries.values()) {
      const meant = meantKey(entry.key, known);
      if (meant === undefined) this.refuse(entry, `${entry.key} is no key of ZooKeeper: remove it`);
      // A stock file may have a misspelt key. It does no harm where the right one changes nothing either.
      else if (withoutEffect.has(meant))
        this.notes.push(`${entry.key} changes nothing: ZooKeeper calls it ${meant}, and that changes nothing here`);
      else this.refuse(entry, `${entry.key} is no key of ZooKeeper: it is called ${meant}`);
    }
    const lineOf = ({ line = Number.MAX_SAFE_INTEGER }: Refusal): number => line;
    const [first, ...others] = this.#refusals
      .sort((one, other) => lineOf(one) - lineOf(other))
      .map(({ file, line, message }) => [file, line, message] as const);
    if (first !== undefined)
      throw new ZooCfgError(
        ...first,
        others.map((other) => new ZooCfgError(...other)),
      );
  }
}

/** Returns the key that somebody has meant who wrote `datadir`, `data_dir` or `dataDr`. */
function meantKey(key: string, known: readonly string[]): string | undefined {
  return known.find((name) => isAlike(name, 0, key, 0, 0)) ?? known.find((name) => isAlike(name, 0, key, 0, 1));
}

/**
 * Whether two keys are the same from there on, whatever their signs and capitals, with at most so many
 * letters missing, too many or other ones. It makes no strings, because there are some hundred keys.
 */
function isAlike(one: string, from: number, other: string, otherFrom: number, faultsMax: number): boolean {
  let at = from;
  let otherAt = otherFrom;
  for (; ; at++, otherAt++) {
    while (at < one.length && !isLetter(one.charCodeAt(at))) at++;
    while (otherAt < other.length && !isLetter(other.charCodeAt(otherAt))) otherAt++;
    if (at >= one.length && otherAt >= other.length) return true;
    if ((one.charCodeAt(at) | LOWER_CASE) !== (other.charCodeAt(otherAt) | LOWER_CASE)) break;
  }
  if (faultsMax === 0) return false;
  const rest = faultsMax - 1;
  return (
    isAlike(one, at + 1, other, otherAt, rest) ||
    isAlike(one, at, other, otherAt + 1, rest) ||
    isAlike(one, at + 1, other, otherAt + 1, rest)
  );
}

/** The bit that tells small letters from capitals. */
const LOWER_CASE = 0x20;

/** Whether it is the code of a letter or a digit. */
function isLetter(code: number): boolean {
  const small = code | LOWER_CASE;
  return (small >= 0x61 && small <= 0x7a) || (code >= 0x30 && code <= 0x39);
}
