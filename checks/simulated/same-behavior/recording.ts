/** Hashes the events of one run. Unlike the simulator's trace, it leaves out no field. */
import { inspect } from 'node:util';
import { TraceHash } from '../../../packages/testkit/src/trace/trace-hash.ts';

/** The number of events that a report shows before a difference. */
const EVENTS_BEFORE = 6;
/** The number of bytes read of one payload, at even distances. Some runs move gigabytes. */
const SAMPLED_BYTES_MAX = 256;

export interface Recorded {
  readonly digest: string;
  /** The number of steps of all peers. */
  readonly steps: number;
  /** The number of calls by all replicas. */
  readonly calls: number;
  /** The hash of each event; empty without a focus. */
  readonly hashes: readonly number[];
  /** The events before the focus. */
  readonly before: readonly string[];
  readonly focused: string | undefined;
  /** The reason why the run has failed by its own standards. */
  readonly failure: string | undefined;
}

export class Recording {
  readonly #focus: number | undefined;
  readonly #digest = new TraceHash();
  readonly #counts = { Peer: 0, Replica: 0 };
  readonly #hashes: number[] = [];
  readonly #before: string[] = [];
  #focused: string | undefined;

  /** @param focus the index of the event to describe. Without it, no event is kept. */
  constructor(focus: number | undefined) {
    this.#focus = focus;
  }

  add(source: 'Peer' | 'Replica', sid: number, name: string, value: unknown): void {
    const hash = mix(mix(hashOf(sid), hashOfText(name)), hashOf(value));
    this.#counts[source]++;
    this.#digest.fold(hash);
    if (this.#focus === undefined) return;
    const distance = this.#focus - this.#hashes.length;
    this.#hashes.push(hash);
    if (distance < 0 || distance > EVENTS_BEFORE) return;
    const line = `${source} ${sid} ${name} ${inspect(value, { depth: 6, compact: true, breakLength: Infinity })}`;
    if (distance === 0) this.#focused = line;
    else this.#before.push(line);
  }

  end(failure: string | undefined): Recorded {
    const { Peer: steps, Replica: calls } = this.#counts;
    return { digest: this.#digest.toString(), steps, calls, hashes: this.#hashes, before: this.#before, focused: this.#focused, failure };
  }
}

function hashOf(value: unknown): number {
  if (typeof value === 'number') return mix(mix(value | 0, (value / 2 ** 32) | 0), ((value - Math.floor(value)) * 2 ** 32) | 0);
  if (typeof value === 'string') return hashOfText(value);
  if (typeof value === 'function') return 1;
  return typeof value === 'object' && value !== null ? hashOfObject(value) : hashOfText(String(value));
}

/** Ignores the order of fields, and fields that are undefined. */
function hashOfObject(value: object): number {
  let hash = 2;
  if (Array.isArray(value)) {
    for (const item of value) hash = mix(hash, hashOf(item));
    return hash;
  }
  if (ArrayBuffer.isView(value)) return hashOfBytes(value as Uint8Array);
  if (value instanceof Error) return hashOfText(String(value));
  if (value instanceof Map || value instanceof Set) return hashOfObject([...value]);
  for (const key in value) {
    const field = (value as Record<string, unknown>)[key];
    if (field !== undefined && typeof field !== 'function') hash = (hash + mix(hashOfText(key), hashOf(field))) | 0;
  }
  return hash;
}

function hashOfBytes(bytes: Uint8Array): number {
  const stride = Math.ceil(bytes.length / SAMPLED_BYTES_MAX);
  let hash = bytes.length;
  for (let i = 0; i < bytes.length; i += stride) hash = mix(hash, bytes[i] as number);
  return hash;
}

function hashOfText(text: string): number {
  let hash = text.length;
  for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193);
  return hash;
}

function mix(hash: number, next: number): number {
  const product = Math.imul((Math.imul(hash, 0x9e3779b1) + 0x243f6a88) ^ next, 0x85ebca77);
  return product ^ (product >>> 15);
}
