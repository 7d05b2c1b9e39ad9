/** A client that sends many requests at once, and keeps nothing of a reply but its error code. */
import { connect, type Socket } from 'node:net';
import { setImmediate as nextTurn } from 'node:timers/promises';
import {
  type Acl,
  encodeClientMessage,
  errorName,
  FrameSplitter,
  type MultiOp,
  NO_ZXID,
  OPEN_ACL_UNSAFE,
  OpCode,
  type Request,
  Xid,
} from '@quorate/protocol/internal';

const ROUNDS_MAX = 200;
const PING_EVERY_MS = 500;
const HEADER_BYTES = 16;
/** A single request up to this size, such as the bystander's read, is sent at once. */
const SMALL_BYTES_MAX = 1_000;

export const times = <T>(length: number, make: (index: number) => T): T[] => Array.from({ length }, (_, index) => make(index));
export const repeated = <const T>(length: number, item: T): T[] => new Array<T>(length).fill(item);
export const frameOf = (request: Request): Uint8Array => encodeClientMessage({ kind: 'request', xid: 1, request });
export const multi = (ops: readonly MultiOp[]): Request => ({ type: OpCode.multi, ops });
export const setData = (path: string, bytes = 0): MultiOp => ({ type: OpCode.setData, path, data: new Uint8Array(bytes), version: -1 });
export const watch = (path: string): Request => ({ type: OpCode.exists, path, watch: true });
export const login = (user: number): Request => ({ type: OpCode.auth, authType: 0, scheme: 'digest', auth: Buffer.from(`${user}:`) });

export function create(path: string, { bytes = 0, flags = 0, acl = OPEN_ACL_UNSAFE } = {}): MultiOp {
  return { type: OpCode.create, path, data: new Uint8Array(bytes), acl, flags };
}

/** Returns an ACL whose last entry admits everybody. */
export function longAcl(length: number, first = 0): Acl[] {
  return [...times(length, (n) => ({ perms: 31, id: { scheme: 'ip', id: `${first}.0.${n >> 8}.${n & 255}` } })), ...OPEN_ACL_UNSAFE];
}

export class Pipeline {
  readonly #socket: Socket;
  readonly #splitter = new FrameSplitter(0);
  #answers = new Set<string>();
  #unanswered = 0;
  #onDone = (): void => {};

  private constructor(socket: Socket) {
    this.#socket = socket;
    socket.on('data', (chunk: Buffer) => this.#receive(chunk)).on('close', () => this.#onDone());
  }

  static async open(port: number): Promise<Pipeline> {
    const socket = connect({ port, host: '127.0.0.1', noDelay: true }).on('error', () => {});
    const session = { timeOut: 600_000, sessionId: 0n, passwd: new Uint8Array(16) };
    socket.write(encodeClientMessage({ kind: 'connect', protocolVersion: 0, lastZxidSeen: NO_ZXID, readOnly: false, ...session }));
    await new Promise((resolve) => socket.once('data', resolve).once('close', resolve));
    return new Pipeline(socket);
  }

  /** Returns the different answers, with `closed` if the connection ends before the last one. */
  async send(requests: readonly (Request | Uint8Array)[]): Promise<string[]> {
    const frames = new Map<Request | Uint8Array, Uint8Array>();
    for (const request of requests)
      if (!frames.has(request)) frames.set(request, request instanceof Uint8Array ? request : frameOf(request));
    // Clients that work together encode first, so that this process is idle while the server works.
    // Otherwise the bystander would see its reply late, and count that work as its own wait.
    if (requests.length > 1 || [...frames.values()].some(({ length }) => length > SMALL_BYTES_MAX)) await nextTurn();
    [this.#answers, this.#unanswered] = [new Set(), requests.length];
    this.#socket.write(Buffer.concat(requests.map((request) => frames.get(request) as Uint8Array)));
    if (!this.#socket.destroyed) await new Promise<void>((resolve) => (this.#onDone = resolve));
    return [...this.#answers, ...(this.#unanswered > 0 ? ['closed'] : [])];
  }

  /** Sends the start of a frame. `send` can complete it. */
  sendPart(bytes: Uint8Array): Promise<this> {
    return new Promise((resolve) => this.#socket.write(bytes, () => resolve(this)));
  }

  /** Sends any bytes, and resolves when the server has closed the connection. */
  async sendUntilClosed(bytes: Uint8Array): Promise<string[]> {
    this.#socket.write(bytes);
    if (!this.#socket.destroyed) await new Promise((resolve) => this.#socket.once('close', resolve));
    return ['closed'];
  }

  /** Does the same without reading. Only a write then shows that the connection has ended. */
  sendUnread(bytes: Uint8Array): Promise<string[]> {
    const ping = encodeClientMessage({ kind: 'request', xid: Xid.ping, request: { type: OpCode.ping } });
    const timer = setInterval(() => this.#socket.write(ping), PING_EVERY_MS);
    this.#socket.pause();
    return this.sendUntilClosed(bytes).finally(() => clearInterval(timer));
  }

  /** Sends rounds of requests until one has another answer than `usual`, and returns that. */
  async untilRefused(usual: string, round: (index: number) => readonly Request[]): Promise<string[]> {
    for (let index = 0; index < ROUNDS_MAX; index++) {
      const others = (await this.send(round(index))).filter((answer) => answer !== usual);
      if (others.length > 0) return others;
    }
    return [usual];
  }

  /** Creates a directory, with names of this length. */
  async fill(
    parent: string,
    count: number,
    { length = 0, ...options }: Parameters<typeof create>[1] & { length?: number } = {},
  ): Promise<this> {
    await this.send([create(parent)]);
    const each = Math.min(count, Math.ceil(100_000 / (length + parent.length + 50)));
    for (let from = 0; from < count; from += each)
      await this.send([multi(times(each, (n) => create(`${parent}/${`${from + n}`.padEnd(length, 'x')}`, options)))]);
    return this;
  }

  #receive(chunk: Uint8Array): void {
    this.#splitter.push(chunk);
    for (
      let frame = this.#splitter.skipTooLong(HEADER_BYTES);
      typeof frame === 'object';
      frame = this.#splitter.skipTooLong(HEADER_BYTES)
    ) {
      const header = Buffer.from(frame.head);
      if (header.readInt32BE(0) === Xid.notification) continue;
      this.#answers.add(errorName(header.readInt32BE(12)) as string);
      if (--this.#unanswered === 0) this.#onDone();
    }
  }
}
