/** Pre-encodes requests, so that the load generator takes little CPU away from the server. */
import { encodeClientMessage, OPEN_ACL_UNSAFE, OpCode, type Request } from '@quorate/protocol';
import { createFolder, DATA_BYTES, directory, type Work, ZNODES, znode } from './order.js';

/** An endless stream of requests. */
export interface Requests {
  /** Returns the frames of the next `count` requests, in few buffers. */
  next(count: number): readonly Uint8Array[];
}

const DATA = new Uint8Array(DATA_BYTES).fill(0x78);
/** The size of all large values together. */
const LARGE_DATA_BYTES = 10_000_000;
const READS_OF_TEN = 7;
const DIGITS = 10;
const XID_OFFSET = 4;

/** Returns a session's requests for a workload. Sessions start at different znodes. */
export function requestsOf(work: Work, session: number): Requests {
  switch (work) {
    case 'read':
      return new Circle(session, (path) => getData(path));
    case 'write':
      return new Circle(session, (path) => setData(path));
    case 'write10k':
      return largeWrites(session, 10_000);
    case 'write100k':
      return largeWrites(session, 100_000);
    case 'mixed':
      return new Circle(session, (path, index) => (index % 10 < READS_OF_TEN ? getData(path) : setData(path)));
    case 'syncRead':
      return new Circle(session, (path, index) => (index % 2 === 0 ? { type: OpCode.sync, path } : getData(path)));
    case 'list':
      return new Circle(session, (_, index) => ({ type: OpCode.getChildren2, path: directory(index * 7 + session * 131), watch: false }));
    case 'create':
      return new Numbered((path) => create(path), session);
  }
}

/** Returns the deletes for the znodes that a session has created, in order. */
export function deletesOf(session: number): Requests {
  return new Numbered((path) => ({ type: OpCode.delete, path, version: -1 }), session);
}

function largeWrites(session: number, valueBytes: number): Requests {
  const value = new Uint8Array(valueBytes).fill(0x78);
  return new Circle(session, (path) => setData(path, value), LARGE_DATA_BYTES / valueBytes);
}

function getData(path: string): Request {
  return { type: OpCode.getData, path, watch: false };
}

export function setData(path: string, data = DATA): Request {
  return { type: OpCode.setData, path, data, version: -1 };
}

export function create(path: string, data = DATA): Request {
  return { type: OpCode.create, path, data, acl: OPEN_ACL_UNSAFE, flags: 0 };
}

/** Cycles through a fixed list of requests in one buffer. */
class Circle implements Requests {
  readonly #bytes: Buffer;
  /** The start of each request, and the end of the last. */
  readonly #offsets: number[] = [0];
  #next = 0;

  constructor(session: number, request: (path: string, index: number) => Request, znodes = ZNODES) {
    const frames: Uint8Array[] = [];
    for (let i = 0; i < znodes; i++) {
      const bytes = encodeClientMessage({ kind: 'request', xid: i + 1, request: request(znode((i * 7 + session * 131) % znodes), i) });
      frames.push(bytes);
      this.#offsets.push((this.#offsets[i] as number) + bytes.length);
    }
    this.#bytes = Buffer.concat(frames);
  }

  next(count: number): readonly Uint8Array[] {
    const end = this.#next + count;
    const length = this.#offsets.length - 1;
    if (end < length) return [this.#piece(end)];
    const first = this.#piece(length);
    this.#next = 0;
    return end === length ? [first] : [first, ...this.next(end - length)];
  }

  #piece(end: number): Uint8Array {
    const piece = this.#bytes.subarray(this.#offsets[this.#next], this.#offsets[end]);
    this.#next = end;
    return piece;
  }
}

/** Copies one request, and writes an ascending number at the end of each copy's path. */
class Numbered implements Requests {
  readonly #frame: Buffer;
  readonly #lastDigit: number;
  #next = 0;

  constructor(request: (path: string) => Request, session: number) {
    const path = `${createFolder(session)}/${'0'.repeat(DIGITS)}`;
    this.#frame = Buffer.from(encodeClientMessage({ kind: 'request', xid: 0, request: request(path) }));
    this.#lastDigit = this.#frame.indexOf(path) + path.length - 1;
  }

  next(count: number): readonly Uint8Array[] {
    const { length } = this.#frame;
    const bytes = Buffer.allocUnsafe(count * length);
    for (let at = 0; at < bytes.length; at += length) {
      this.#frame.copy(bytes, at);
      const number = this.#next++;
      bytes.writeInt32BE(number + 1, at + XID_OFFSET);
      let rest = number;
      for (let digit = at + this.#lastDigit; rest > 0; digit--) {
        bytes[digit] = 0x30 + (rest % 10);
        rest = Math.floor(rest / 10);
      }
    }
    return [bytes];
  }
}
