/**
 * The load generator's client for etcd. It writes gRPC's HTTP/2 frames (RFC 9113) directly, so that
 * it takes as little processor time from the servers as the client for ZooKeeper does.
 */
import type { Socket } from 'node:net';
import type { Latencies } from './latencies.js';
import { DATA_BYTES, type Work, ZNODES, znode } from './order.js';

const Frame = { DATA: 0, HEADERS: 1, SETTINGS: 4, PING: 6, WINDOW_UPDATE: 8 } as const;
const Flag = { END_STREAM: 1, ACK: 1, END_HEADERS: 4 } as const;
const HEAD_BYTES = 9;
/** The preface, default settings, and a receive window of a gibibyte. */
const OPENING = Buffer.concat([
  Buffer.from('PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n'),
  frame(Frame.SETTINGS, 0, 0, Buffer.alloc(0)),
  frame(Frame.WINDOW_UPDATE, 0, 0, Buffer.of(0x40, 0, 0, 0)),
]);
/** References to the six headers that the first request has put into the table (RFC 7541). */
const SAME_HEADERS = Buffer.from([67, 66, 65, 64, 63, 62].map((index) => 0x80 | index));

/** The counterpart of each workload: its method, and the protobuf fields that follow the key. */
const CALLS = {
  write: { method: 'Put', fields: [0x12, ...withLength('x'.repeat(DATA_BYTES))] },
  // Field 7 is `serializable`. Without it, a read is linearizable.
  read: { method: 'Range', fields: [0x38, 1] },
  syncRead: { method: 'Range', fields: [] },
} as const;

export type EtcdWork = keyof typeof CALLS;

export function etcdDoes(work: Work): work is EtcdWork {
  return work in CALLS;
}

export async function etcdLeads(port: number): Promise<boolean | undefined> {
  const response = await fetch(`http://127.0.0.1:${port}/metrics`).catch(() => undefined);
  const metrics = await response?.text();
  return metrics?.includes('\netcd_server_has_leader 1') ? metrics.includes('\netcd_server_is_leader 1') : undefined;
}

/** A connection that is used for a single run of a workload. */
export class EtcdSession {
  readonly #socket: Socket;
  readonly #work: EtcdWork;
  readonly #messages: Buffer[] = [];
  /** The send time of each stream that has no reply yet. */
  readonly #sentAt = new Map<number, number>();
  #rest: Buffer = Buffer.alloc(0);
  #sent = 0;
  #left = 0;

  constructor(socket: Socket, work: EtcdWork) {
    this.#socket = socket;
    this.#work = work;
    socket.write(OPENING);
  }

  /** Sends `count` requests, or fewer after `stop`, and closes when all are answered. */
  async run(outstanding: number, latencies?: Latencies, count = Infinity): Promise<void> {
    this.#left = count;
    this.#send(outstanding);
    for await (const chunk of this.#socket) {
      this.#readFrames(Buffer.concat([this.#rest, chunk as Buffer]), latencies);
      this.#send(outstanding);
      if (this.#sentAt.size === 0) return;
    }
    throw new Error('etcd has closed the connection');
  }

  stop(): void {
    this.#left = 0;
  }

  #send(outstanding: number): void {
    const { method, fields } = CALLS[this.#work];
    const frames: Buffer[] = [];
    const now = performance.now();
    for (; this.#sentAt.size < outstanding && this.#left > 0; this.#left--) {
      const stream = 2 * this.#sent + 1;
      const key = this.#sent++ % ZNODES;
      this.#messages[key] ??= messageOf([0x0a, ...withLength(znode(key)), ...fields]);
      frames.push(frame(Frame.HEADERS, Flag.END_HEADERS, stream, stream === 1 ? headersOf(method) : SAME_HEADERS));
      frames.push(frame(Frame.DATA, Flag.END_STREAM, stream, this.#messages[key]));
      this.#sentAt.set(stream, now);
    }
    if (frames.length > 0) this.#socket.write(Buffer.concat(frames));
  }

  #readFrames(bytes: Buffer, latencies: Latencies | undefined): void {
    const now = performance.now();
    let at = 0;
    while (at + HEAD_BYTES <= bytes.length) {
      const end = at + HEAD_BYTES + bytes.readUIntBE(at, 3);
      if (end > bytes.length) break;
      const [type, flags, stream] = [bytes.readUInt8(at + 3), bytes.readUInt8(at + 4), bytes.readUInt32BE(at + 5)];
      const sentAt = this.#sentAt.get(stream);
      if (sentAt !== undefined && type === Frame.DATA) {
        latencies?.add(now - sentAt);
        this.#sentAt.delete(stream);
      } else if (sentAt !== undefined && (flags & Flag.END_STREAM) !== 0) {
        // A call that fails ends without a message.
        throw new Error('etcd has answered with an error');
      } else if ((type === Frame.PING || type === Frame.SETTINGS) && flags !== Flag.ACK) {
        this.#socket.write(frame(type, Flag.ACK, 0, bytes.subarray(type === Frame.PING ? at + HEAD_BYTES : end, end)));
      }
      at = end;
    }
    this.#rest = bytes.subarray(at);
  }
}

function frame(type: number, flags: number, stream: number, payload: Buffer): Buffer {
  const bytes = Buffer.allocUnsafe(HEAD_BYTES + payload.length);
  bytes.writeUIntBE(payload.length, 0, 3);
  bytes.writeUInt8(type, 3);
  bytes.writeUInt8(flags, 4);
  bytes.writeUInt32BE(stream, 5);
  bytes.set(payload, HEAD_BYTES);
  return bytes;
}

/** Encodes a call's headers as literals that the server adds to its table. */
function headersOf(method: string): Buffer {
  const headers = {
    ':method': 'POST',
    ':scheme': 'http',
    ':path': `/etcdserverpb.KV/${method}`,
    ':authority': '127.0.0.1',
    'content-type': 'application/grpc',
    te: 'trailers',
  };
  return Buffer.from(Object.entries(headers).flatMap(([name, value]) => [0x40, ...withLength(name), ...withLength(value)]));
}

/** Adds gRPC's prefix to a message of fewer than 256 bytes. */
export function messageOf(bytes: readonly number[]): Buffer {
  return Buffer.from([0, 0, 0, 0, bytes.length, ...bytes]);
}

/** Encodes ASCII text of fewer than 127 characters, for both protobuf and HPACK. */
export function withLength(text: string): number[] {
  return [text.length, ...Buffer.from(text)];
}
