/**
 * The keys of a zoo.cfg and the files that it names. Each key is consumed once. Errors are
 * collected, so that the operator sees all of them together.
 */
import { assert, isUndecoded, lenientFileText, UNDECODED_LINE } from '@quorate/protocol/internal';
import { grants } from './access-keys.js';
import { type Property, parseProperties } from './java-properties.js';
import { KEY_TABLE, keysOf } from './zoo-cfg-table.js';

/** A configuration file is invalid. `line` is undefined if the problem is something missing. */
export class ZooCfgError extends Error {
  override readonly name = 'ZooCfgError';
  readonly file: string;
  readonly line: number | undefined;
  /** The remaining errors, ordered by line. The message lists them too, one per line. */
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
export interface Setting extends Property {
  readonly file: string;
}

interface Refusal {
  readonly file: string;
  readonly line: number | undefined;
  readonly message: string;
}

/** The optional prefix of a key, as in Java system properties. */
const SYSTEM = 'zookeeper.';

/** Keys that must not repeat: a second `server.N` is a numbering mistake, not an override. */
const IS_SERVER = /^server\.\d+$/;

/** The origin of system properties in messages. They have no line. */
const PROPERTIES = { file: 'JVMFLAGS', line: 0 };

const IS_PATH = /(?:Dir|File|Path|\.location)$/;
/** Keys whose values may have the hash of a password, which no message repeats. */
const HAS_DIGEST = /superDigest|changeReaders/;
/** Keys that must not be empty. An empty host would bind every address. */
const NEEDS_VALUE = /(?:dataDir|Address|httpHost)$/;

const ALL_KEYS = keysOf(Object.values(KEY_TABLE).flat());
const IGNORED_KEYS = keysOf(KEY_TABLE.ignored);
/** Keys that never change what the server does. */
const INERT_KEYS = keysOf([...KEY_TABLE.ignored, ...KEY_TABLE.refused]);

export class ZooCfgKeys {
  readonly #file: string;
  readonly #read: ReadFile;
  /** The entries not yet consumed, by key without the `zookeeper.` prefix. */
  readonly #entries = new Map<string, Setting>();
  readonly #refusals: Refusal[] = [];
  readonly notes: string[] = [];

  constructor(file: string, read: ReadFile) {
    this.#file = file;
    this.#read = read;
  }

  /**
   * Adds the lines of a file. If a key repeats, the last line wins, as in ZooKeeper.
   *
   * @returns whether the file is readable, but has no key.
   * @throws ZooCfgError at once if a line cannot be decoded, since other errors would be its echo.
   */
  add(file: string): { readonly isEmpty: boolean } {
    const bytes = this.bytes(file);
    const properties = bytes === undefined ? [] : parseProperties(lenientFileText(bytes));
    for (const property of properties) {
      if (isUndecoded(property.key + property.value)) throw new ZooCfgError(file, property.line, UNDECODED_LINE);
      const name = property.key.startsWith(SYSTEM) ? property.key.slice(SYSTEM.length) : property.key;
      const entry = { ...property, file };
      const before = this.#entries.get(name);
      if (before !== undefined && before.value !== entry.value) {
        if (IS_SERVER.test(name))
          this.refuse(entry, `${name} is already defined in line ${before.line}: give each server a number of its own`);
        else if (before.key === name && isPrefixed(name, entry)) this.#refusePrefixed(name, entry, `override line ${before.line}`);
        else this.notes.push(`${before.key} in line ${before.line} changes nothing: line ${entry.line} overrides it`);
      }
      this.#checkValue(entry);
      this.#entries.set(name, entry);
    }
    return { isEmpty: bytes !== undefined && properties.length === 0 };
  }

  /** Adds a system property of ZooKeeper, unless a file has the key: the file wins there too. */
  addProperty(name: string, key: string, value: string): void {
    const line = this.#entries.get(name);
    if (line !== undefined) {
      if (line.value === value) return;
      if (isPrefixed(name, line)) this.#refusePrefixed(name, line, `override -D${key}`);
      else this.notes.push(`-D${key} changes nothing: line ${line.line} overrides it`);
      return;
    }
    const entry = { key, value, ...PROPERTIES };
    this.#checkValue(entry);
    this.#entries.set(name, entry);
  }

  /** Rejects values that Java's syntax reads differently from what the author meant. */
  #checkValue(entry: Setting): void {
    const { key, value } = entry;
    if (/password$/i.test(key)) return;
    const shown = HAS_DIGEST.test(key) ? `the value of ${key}` : value;
    if (/^["'“„‘].*["'”“’]$/.test(value)) this.refuse(entry, `the quotes around ${shown} are part of the value: leave them out`);
    else if (/\s(?:#|\/\/)/.test(value) || (IS_PATH.test(key) && /\s;/.test(value)))
      this.refuse(entry, 'a comment after a value is part of the value: put the comment on its own line');
    else if (value === '' && NEEDS_VALUE.test(key)) this.refuse(entry, `${key} is empty: give it a value, or remove the line`);
    else if (IS_PATH.test(key) && /^[a-z]:[^\\/]/i.test(value))
      this.refuse(entry, `a backslash is an escape character, so ${key} reads as ${JSON.stringify(value)}: write / or \\\\ instead`);
  }

  /** Consumes a key and returns its entry. */
  take(key: string): Setting | undefined {
    assert(ALL_KEYS.has(key), 'the table has every key that is read');
    const entry = this.#entries.get(key);
    if (entry !== undefined) this.#consume(key, entry);
    return entry;
  }

  /** Consumes and returns all entries whose key starts with `prefix`. */
  takeBeginning(prefix: string): readonly Setting[] {
    const found = [...this.#entries].filter(([key]) => key.startsWith(prefix));
    for (const [key, entry] of found) this.#consume(key, entry);
    return found.map(([, entry]) => entry);
  }

  /** Returns an entry that is not yet consumed. */
  peek(key: string): Setting | undefined {
    return this.#entries.get(key);
  }

  /** Notes a line that wakes up here, or refuses it if it would admit somebody. */
  #consume(name: string, entry: Setting): void {
    this.#entries.delete(name);
    if (!isPrefixed(name, entry) || INERT_KEYS.has(name)) return;
    if (grants(name, entry.value)) this.#refusePrefixed(name, entry, 'grant access');
    else this.notes.push(`${entry.key} in line ${entry.line} counts here, but ZooKeeper ignores it: ${prefixAdvice(name)}`);
  }

  /** Refuses a line that overrides another key, if only Quorate obeys it. */
  refuseIfPrefixed(name: string, entry: Setting, overridden: string): void {
    if (isPrefixed(name, entry)) this.#refusePrefixed(name, entry, `override ${overridden}`);
  }

  #refusePrefixed(name: string, entry: Setting, effect: string): void {
    this.refuse(entry, `ZooKeeper ignores ${entry.key}, but here it would ${effect}: ${prefixAdvice(name)}`);
  }

  number(key: string, min: number, max: number): number | undefined {
    const entry = this.take(key);
    return entry === undefined ? undefined : this.numberIn(entry, entry.value, min, max);
  }

  numberIn(entry: Setting, text: string, min: number, max: number): number | undefined {
    const number = /^[+-]?\d+$/.test(text) ? Number(text) : Number.NaN;
    if (number >= min && number <= max) return number;
    this.refuse(entry, `${entry.key} must be a whole number from ${min} to ${max}, not ${JSON.stringify(text)}`);
    return undefined;
  }

  flag(key: string): boolean | undefined {
    return this.flagIn(this.take(key));
  }

  /** Consumes a flag, and returns its entry if it is true. */
  takeIfOn(key: string): Setting | undefined {
    const entry = this.take(key);
    return this.flagIn(entry) === true ? entry : undefined;
  }

  flagIn(entry: Setting | undefined): boolean | undefined {
    if (entry === undefined) return undefined;
    const value = entry.value.toLowerCase();
    if (value === 'true' || value === 'false') return value === 'true';
    this.refuse(entry, `${entry.key} must be true or false, not ${JSON.stringify(entry.value)}`);
    return undefined;
  }

  /** Reads a file. If that fails, records an error and returns undefined. */
  bytes(path: string, named?: Setting): Uint8Array | undefined {
    try {
      return this.bytesNow(path);
    } catch (error) {
      const message = `cannot be read: ${(error as Error).message}`;
      if (named === undefined) this.refuseFile(path, message);
      else this.refuse(named, `${path} ${message}`);
      return undefined;
    }
  }

  /** Runs a reader of another file. If it throws, records its error and returns undefined. */
  attempt<T>(read: () => T): T | undefined {
    try {
      return read();
    } catch (error) {
      this.refuseFile(undefined, (error as Error).message);
      return undefined;
    }
  }

  /** @throws any error of the file system. */
  bytesNow(path: string): Uint8Array {
    const content = this.#read(path);
    return typeof content === 'string' ? new TextEncoder().encode(content) : content;
  }

  /** Records an error for a line. Only the first error of each line is kept. */
  refuse({ file, line }: Pick<Setting, 'file' | 'line'>, message: string): void {
    if (line === PROPERTIES.line) return this.refuseFile(file, message);
    if (this.#refusals.some((refusal) => refusal.file === file && refusal.line === line)) return;
    this.#refusals.push({ file, line, message });
  }

  /** Records an error that belongs to no particular line. */
  refuseFile(file: string | undefined, message: string): void {
    this.#refusals.push({ file: file ?? this.#file, line: undefined, message });
  }

  /** @throws ZooCfgError with all recorded errors and all unknown keys. */
  finish(): void {
    const known = [...ALL_KEYS].filter((key) => !key.endsWith('.N'));
    for (const entry of this.#entries.values()) {
      const number = /\d{1,9}$/.exec(entry.key)?.[0] ?? '1';
      const meant = meantKey(entry.key, known) ?? meantKey(entry.key, [`server.${number}`, `group.${number}`, `weight.${number}`]);
      if (meant === undefined) this.refuse(entry, `${entry.key} is not a ZooKeeper key: remove it`);
      // Some stock files misspell a key. That is harmless if the intended key has no effect.
      else if (IGNORED_KEYS.has(meant))
        this.notes.push(`${entry.key} changes nothing: ZooKeeper calls it ${meant}, and that changes nothing here`);
      else this.refuse(entry, `${entry.key} is not a ZooKeeper key: it is called ${meant}`);
    }
    const lineOf = ({ line = Number.MAX_SAFE_INTEGER }: Refusal): number => line;
    const [first, ...rest] = this.#refusals.sort((one, other) => lineOf(one) - lineOf(other));
    const others = rest.map(({ file, line, message }) => new ZooCfgError(file, line, message));
    if (first !== undefined) throw new ZooCfgError(first.file, first.line, first.message, others);
  }
}

/** Returns true for a system property, and false for a line of a file. */
export function isProperty({ line }: Setting): boolean {
  return line === PROPERTIES.line;
}

/**
 * Returns true for a line that only Quorate obeys. ZooKeeper makes a system property of a key that
 * it does not know by adding the prefix, so there a line that has it already does nothing.
 */
function isPrefixed(name: string, entry: Setting): boolean {
  return entry.key !== name && !isProperty(entry) && !IGNORED_KEYS.has(name);
}

function prefixAdvice(name: string): string {
  return `remove the line, or write ${name} if it is meant`;
}

/** Returns the key intended by a misspelling such as `datadir`, `data_dir` or `dataDr`. */
function meantKey(key: string, known: readonly string[]): string | undefined {
  return known.find((name) => isAlike(name, 0, key, 0, 0)) ?? known.find((name) => isAlike(name, 0, key, 0, 1));
}

/**
 * Returns true if two keys are within `faultsMax` edits of each other from the given offsets,
 * ignoring case and punctuation. Allocates no strings, because it runs for hundreds of keys.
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

/** The bit that distinguishes lower-case from upper-case ASCII letters. */
const LOWER_CASE = 0x20;

/** Returns true for the code of an ASCII letter or digit. */
function isLetter(code: number): boolean {
  const small = code | LOWER_CASE;
  return (small >= 0x61 && small <= 0x7a) || (code >= 0x30 && code <= 0x39);
}
