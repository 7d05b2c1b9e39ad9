/**
 * The cursors and pages by which a client reads the changes of a subtree
 * (docs/decisions/clients.md#changes). A page is the data of a virtual znode.
 */
import { JuteReader } from './jute-reader.js';
import { JuteWriter } from './jute-writer.js';
import { isWithin } from './path.js';
import { ProtocolError } from './protocol-error.js';
import type { Zxid } from './zxid.js';

/** The beginning of a page's path. A cursor or `NOW` follows, and then the subtree's path. */
export const CHANGES_PATH = '/zookeeper/quorate/changes/';

/** The place after a txn. */
export interface Cursor {
  /** The txn before it, from which a log can be read. */
  readonly before: Zxid;
  readonly zxid: Zxid;
  /** The time in its header. Servers on old copies of their stores use its zxid again. */
  readonly time: number;
}

/** One change of a znode. */
export type ChangeOf<Data> =
  | { readonly type: 'CREATED' | 'CHANGED'; readonly path: string; readonly data: Data; readonly version: number }
  | { readonly type: 'DELETED'; readonly path: string };

/** The changes that one txn has made in a subtree. */
export interface PageItem {
  readonly cursor: Cursor;
  readonly changes: readonly ChangeOf<Uint8Array | null>[];
}

/**
 * The reasons why a server has no page:
 *
 * - `NO_CURSOR`: the request was for `NOW`, and the last txn is not in memory.
 * - The others are the codes of a client's `ChangesError`.
 */
const REFUSALS = ['NO_CURSOR', 'TOO_OLD', 'OTHER_HISTORY', 'UNREADABLE'] as const;

export interface PageRefusal {
  readonly refusal: (typeof REFUSALS)[number];
  readonly reason: string;
}

export interface ChangesPage {
  readonly refusal?: undefined;
  readonly items: readonly PageItem[];
  /** The place up to which the server has looked. It is not before the last item. */
  readonly end: Cursor;
  /** True if the server has txns after `end`. */
  readonly hasMore: boolean;
}

/** The text of a cursor, after its format's number. Users store it, so it must stay readable. */
const CURSOR = /^1\.(\d{1,16})\.(\d{1,16})\.(-?\d{1,16})$/;

const CHANGE_TYPES = ['CREATED', 'CHANGED', 'DELETED'] as const;
const NO_REFUSAL = -1;
const ITEM_BYTES_MIN = 28;
const CHANGE_BYTES_MIN = 8;

/** Returns false for the servers' own znodes, whose data can change without a txn. */
export function hasHistory(path: string): boolean {
  return !isWithin('/zookeeper', path);
}

export function formatCursor({ before, zxid, time }: Cursor): string {
  return `1.${before}.${zxid}.${time}`;
}

/** Returns undefined for a text that is no cursor. */
export function parseCursor(text: string): Cursor | undefined {
  const numbers = CURSOR.exec(text)?.slice(1).map(Number);
  if (numbers?.every(Number.isSafeInteger) !== true) return undefined;
  const [before, zxid, time] = numbers as [Zxid, Zxid, number];
  return before < zxid ? { before, zxid, time } : undefined;
}

/** Returns the virtual znode with the changes of a subtree after a place. */
export function pagePath(root: string, after: Cursor | 'NOW'): string {
  return CHANGES_PATH + (after === 'NOW' ? after : formatCursor(after)) + (root === '/' ? '' : root);
}

/** Returns the arguments of `pagePath`; undefined if the cursor is malformed. */
export function parsePagePath(path: string): { readonly root: string; readonly after: Cursor | 'NOW' } | undefined {
  const slash = path.indexOf('/', CHANGES_PATH.length);
  const place = path.slice(CHANGES_PATH.length, slash === -1 ? undefined : slash);
  const after = place === 'NOW' ? place : parseCursor(place);
  return after === undefined ? undefined : { root: slash === -1 ? '/' : path.slice(slash), after };
}

export function encodePage(page: ChangesPage | PageRefusal): Uint8Array {
  const writer = new JuteWriter();
  if (page.refusal === undefined) {
    writer.int(NO_REFUSAL);
    writer.vector(page.items, writeItem);
    writeCursor(writer, page.end);
    writer.bool(page.hasMore);
  } else {
    writer.int(REFUSALS.indexOf(page.refusal));
    writer.string(page.reason);
  }
  return writer.take();
}

/**
 * Decodes a page. Each change has a copy of its data.
 *
 * @throws ProtocolError if the bytes are no page.
 */
export function decodePage(bytes: Uint8Array): ChangesPage | PageRefusal {
  const reader = new JuteReader(bytes);
  const index = reader.int();
  const page =
    index === NO_REFUSAL
      ? { items: reader.vector(readItem, ITEM_BYTES_MIN), end: readCursor(reader), hasMore: reader.bool() }
      : { refusal: nameAt(REFUSALS, index), reason: reader.string() };
  reader.finish();
  return page;
}

function writeItem(writer: JuteWriter, { cursor, changes }: PageItem): void {
  writeCursor(writer, cursor);
  writer.vector(changes, writeChange);
}

function readItem(reader: JuteReader): PageItem {
  return { cursor: readCursor(reader), changes: reader.vector(readChange, CHANGE_BYTES_MIN) };
}

function writeCursor(writer: JuteWriter, { before, zxid, time }: Cursor): void {
  writer.zxid(before);
  writer.zxid(zxid);
  writer.longNumber(time);
}

function readCursor(reader: JuteReader): Cursor {
  return { before: reader.zxid(), zxid: reader.zxid(), time: reader.longNumber() };
}

function writeChange(writer: JuteWriter, change: ChangeOf<Uint8Array | null>): void {
  writer.int(CHANGE_TYPES.indexOf(change.type));
  writer.string(change.path);
  if (change.type === 'DELETED') return;
  writer.buffer(change.data);
  writer.int(change.version);
}

function readChange(reader: JuteReader): ChangeOf<Uint8Array | null> {
  const type = nameAt(CHANGE_TYPES, reader.int());
  const path = reader.string();
  return type === 'DELETED' ? { type, path } : { type, path, data: reader.buffer(), version: reader.int() };
}

function nameAt<Name>(names: readonly Name[], index: number): Name {
  const name = names[index];
  if (name === undefined) throw new ProtocolError('BAD_VALUE', `a page of changes has the unknown type ${index}`);
  return name;
}
