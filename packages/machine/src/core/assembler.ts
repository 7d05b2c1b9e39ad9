/** Builds a value from its tokens, which may arrive in parts. It shares nothing with them. */
import { platformValues } from '@quorate/ports/internal';
import { isMarker, Kind, type Token } from './tokens.js';

/** A container that still lacks some of its contents. */
interface Frame {
  readonly kind: number;
  readonly container: unknown;
  /** The number of missing tokens at this level. It is even before a key. */
  left: number;
  key: unknown;
}

export class Assembler {
  /** All objects so far; undefined if the tokens have no references. */
  readonly #objects: unknown[] | undefined;
  readonly #stack: Frame[] = [];
  #root: unknown;
  #begun = false;

  constructor({ keepsSharing = false } = {}) {
    this.#objects = keepsSharing ? [] : undefined;
  }

  add(tokens: readonly Token[], start = 0): void {
    const stack = this.#stack;
    for (let at = start; at < tokens.length; at++) {
      const token = tokens[at] as Token;
      const value = typeof token === 'object' && token !== null ? this.#valueOf(token) : token;
      const frame = stack[stack.length - 1];
      if (frame !== undefined) {
        put(frame, value);
        if (--frame.left === 0) stack.pop();
      } else {
        if (this.#begun) throw new RangeError('tokens follow the end of the value');
        this.#root = value;
        this.#begun = true;
      }
      if (!isMarker(token) || token[0] > Kind.DICTIONARY || token[1] === 0) continue;
      const kind = token[0];
      const left = (token[1] as number) * (kind === Kind.ARRAY || kind === Kind.SET ? 1 : 2);
      stack.push({ kind, container: value, left, key: undefined });
    }
  }

  finish(): unknown {
    if (!this.#begun || this.#stack.length > 0) throw new RangeError('the tokens end before the value does');
    return this.#root;
  }

  #valueOf(token: Extract<Token, object>): unknown {
    if (isMarker(token) && token[0] === Kind.REFERENCE) return this.#objects?.[token[1] as number];
    const value = isMarker(token) ? make(token[0], token[1]) : new Uint8Array(token);
    if (typeof value === 'object') this.#objects?.push(value);
    return value;
  }
}

/** Returns the value of the tokens from `start` on. */
export function assemble(tokens: readonly Token[], start = 0): unknown {
  const first = tokens[start];
  if (typeof first !== 'object' || first === null) return first;
  if (!isMarker(first)) return new Uint8Array(first);
  const assembler = new Assembler();
  assembler.add(tokens, start);
  return assembler.finish();
}

function make(kind: number, detail: Token | undefined): unknown {
  switch (kind) {
    case Kind.OBJECT:
      return {};
    case Kind.ARRAY:
      return [];
    case Kind.MAP:
      return new Map();
    case Kind.SET:
      return new Set();
    case Kind.DICTIONARY:
      return Object.create(null);
    case Kind.UNDEFINED:
      return undefined;
    case Kind.NEGATIVE_ZERO:
      return -0;
    case Kind.BIGINT:
      return BigInt(detail as string);
    case Kind.DATE:
      return platformValues.date(detail as number);
    case Kind.BUFFER:
      return platformValues.buffer(detail as Uint8Array);
    case Kind.ODD_STRING:
      return JSON.parse(detail as string);
    default:
      throw new RangeError(`a value has the unknown kind ${kind}`);
  }
}

function put(frame: Frame, value: unknown): void {
  const { kind, container, key } = frame;
  if (kind === Kind.ARRAY) (container as unknown[]).push(value);
  else if (kind === Kind.SET) (container as Set<unknown>).add(value);
  else if (frame.left % 2 === 0) frame.key = value;
  else if (kind === Kind.MAP) (container as Map<unknown, unknown>).set(key, value);
  // An assignment to this key would replace the prototype.
  else if (key === '__proto__') Object.defineProperty(container, key, { value, writable: true, enumerable: true, configurable: true });
  else (container as Record<string, unknown>)[key as string] = value;
}
