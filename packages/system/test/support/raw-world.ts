/** Servers in virtual time behind real `StreamLink`s, and clients that send raw bytes. */
import { EventEmitter } from 'node:events';
import type { Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import {
  decodeConnectResponse,
  encodeClientMessage,
  encodeConnectRequest,
  FrameSplitter,
  frame,
  JuteReader,
  JuteWriter,
  NO_ZXID,
  type Request,
  type Zxid,
} from '@quorate/protocol/internal';
import { MemoryNetwork, MemoryStorage, Server } from '@quorate/server';
import { VirtualClock } from 'quorate';
import { StreamLink } from '../../src/server/clients/stream-link.js';
import { linkShare } from './link-share.js';

/** The header of a reply, or the reply to a handshake. */
export type Answer = { readonly xid: number; readonly err: number } | { readonly timeOut: number; readonly sessionId: bigint };

/** The credentials for resuming a session. */
interface Session {
  readonly sessionId: bigint;
  readonly passwd: Uint8Array;
}

const NO_PASSWORD = new Uint8Array(16);

export class RawWorld {
  readonly clock = new VirtualClock();
  readonly failures: Error[] = [];
  /** The leader. */
  readonly server: Server;
  readonly followers: readonly Server[];
  readonly #clients: RawClient[] = [];

  constructor(size = 1) {
    const network = new MemoryNetwork({ clock: this.clock });
    const voters = Array.from({ length: size }, (_, index) => index + 1);
    const servers = voters.map(
      (sid) =>
        new Server({
          sid,
          config: { version: 0, voters },
          transport: network.transport(sid),
          storage: new MemoryStorage({ clock: this.clock }).format({ ensembleId: 'raw' }),
          clock: this.clock,
          onFailure: (error) => this.failures.push(error),
        }),
    );
    for (const server of servers) server.start();
    this.clock.advance(0);
    while (!servers.every(({ status }) => status.serving)) this.clock.step();
    this.server = servers.find(({ status }) => status.state === 'LEADING') as Server;
    this.followers = servers.filter((server) => server !== this.server);
  }

  connect(server = this.server): RawClient {
    const client = new RawClient(server);
    this.#clients.push(client);
    return client;
  }

  /** Connects a client and opens a session. */
  async open(server = this.server): Promise<RawClient> {
    const client = this.connect(server);
    client.handshake();
    await this.settle();
    client.take();
    return client;
  }

  /** Delivers everything in flight. */
  async settle(): Promise<void> {
    this.clock.advance(0);
    // Writes are flushed at the end of the turn.
    await new Promise<void>((resolve) => process.nextTick(resolve));
  }

  /** The whole tree as text. It omits the last zxid, which a failed write also advances. */
  get tree(): string {
    const { tree } = this.server;
    const lines: string[] = [];
    const visit = (path: string): void => {
      const node = tree.find(path);
      if (node === undefined) return;
      const all = { path, data: tree.data(node), stat: tree.stat(node), acl: tree.acl(node) };
      lines.push(JSON.stringify(all, (_, value: unknown) => (typeof value === 'bigint' ? value.toString() : value)));
      for (const name of tree.children(node)) visit(path === '/' ? `/${name}` : `${path}/${name}`);
    };
    visit('/');
    return lines.join('\n');
  }

  get lastZxid(): Zxid {
    return this.server.lastZxid;
  }

  close(): void {
    for (const client of this.#clients) client.destroy();
    for (const server of [this.server, ...this.followers]) server.stop();
  }
}

export class RawClient {
  readonly #socket = new FakeSocket();
  #greeted = false;
  #session: Session = { sessionId: 0n, passwd: NO_PASSWORD };

  constructor(server: Server) {
    const limits = { handshakeTimeoutMs: 10_000, outboxBytesMax: 1 << 24 };
    const share = linkShare(1 << 24);
    // The link needs no reference: its listeners on the socket keep it alive.
    const origin = { address: '127.0.0.1', remotePort: 0, ids: [], socket: this.#socket as unknown as Socket };
    void new StreamLink(this.#socket as unknown as Duplex, (link) => server.accept(link), limits, share, origin);
  }

  get session(): Session {
    return this.#session;
  }

  get isClosed(): boolean {
    return this.#socket.ended;
  }

  /** Sends bytes without framing. */
  bytes(bytes: Uint8Array): void {
    if (!this.#socket.ended) this.#socket.emit('data', bytes);
  }

  handshake(session = this.#session): void {
    this.bytes(
      encodeConnectRequest({ kind: 'connect', protocolVersion: 0, lastZxidSeen: NO_ZXID, timeOut: 20_000, readOnly: false, ...session }),
    );
  }

  request(xid: number, request: Request): void {
    this.bytes(encodeClientMessage({ kind: 'request', xid, request }));
  }

  /** Sends a request with any type and body. */
  raw(xid: number, type: number, body: Uint8Array): void {
    const writer = new JuteWriter();
    writer.int(xid);
    writer.int(type);
    writer.raw(body);
    this.bytes(frame(writer.finish()));
  }

  /** Returns the replies received since the last call. */
  take(): Answer[] {
    const answers: Answer[] = [];
    for (let body = this.#socket.received.next(); body !== undefined; body = this.#socket.received.next()) answers.push(this.#read(body));
    return answers;
  }

  destroy(): void {
    this.#socket.destroy();
  }

  #read(body: Uint8Array): Answer {
    const reader = new JuteReader(body);
    if (this.#greeted) {
      const xid = reader.int();
      reader.zxid();
      return { xid, err: reader.int() };
    }
    this.#greeted = true;
    const { timeOut, sessionId, passwd } = decodeConnectResponse(body);
    this.#session = { sessionId, passwd };
    return { timeOut, sessionId };
  }
}

/** The part of a socket that a link uses. Writes arrive immediately. */
class FakeSocket extends EventEmitter {
  readonly received = new FrameSplitter();
  readonly remoteAddress = '127.0.0.1';
  readonly writableLength = 0;
  writable = true;
  ended = false;

  write(bytes: Uint8Array, done?: () => void): boolean {
    this.received.push(bytes);
    if (done !== undefined) process.nextTick(done);
    return true;
  }

  end(): void {
    this.destroy();
  }

  destroy(): void {
    if (this.ended) return;
    this.ended = true;
    this.writable = false;
    process.nextTick(() => this.emit('close'));
  }

  pause(): void {}
  resume(): void {}
  setNoDelay(): void {}
}
