/**
 * The side of etcd: a gRPC watch over Node's HTTP/2. It only counts the events, and so does less
 * than any real client. The numbers of the fields are those of `etcdserverpb/rpc.proto`.
 */
import { type ClientHttp2Session, type ClientHttp2Stream, connect } from 'node:http2';
import { buffer } from 'node:stream/consumers';
import { messageOf, withLength } from '../etcd.js';
import { DATA_BYTES, FOLDER, znode } from '../order.js';
import type { Feed, FeedPorts } from './feed.js';

const WINDOW_BYTES = 64 * 1024 * 1024;
/** The length of gRPC's prefix of a message. */
const PREFIX_BYTES = 5;
const Field = { HEADER: 1, REVISION: 3, CANCELED: 4, EVENT: 11 } as const;
const LENGTH_DELIMITED = 2;

export function etcdFeed(ports: FeedPorts): Feed {
  const [writer, consumer] = [sessionAt(ports.writer), sessionAt(ports.consumer)];
  const put = messageOf([0x0a, ...withLength(znode(0)), 0x12, ...withLength('x'.repeat(DATA_BYTES))]);
  const write = (): Promise<Buffer> => buffer(callOf(writer, 'KV/Put').end(put));
  let revision = 0;
  return {
    write,
    async mark() {
      const header = fieldsOf((await write()).subarray(PREFIX_BYTES)).find(([field]) => field === Field.HEADER)?.[1] as Buffer;
      revision = fieldsOf(header).find(([field]) => field === Field.REVISION)?.[1] as number;
    },
    async follow(onChanges) {
      // The character 0 follows the slash, so this range has every key in the folder.
      const request = [0x0a, ...withLength(`${FOLDER}/`), 0x12, ...withLength(`${FOLDER}0`), 0x18, ...varintOf(revision + 1)];
      const stream = callOf(consumer, 'Watch/Watch');
      stream.write(messageOf([0x0a, request.length, ...request]));
      for await (const message of messagesOf(stream)) {
        const fields = fieldsOf(message);
        if (fields.some(([field]) => field === Field.CANCELED)) break;
        const count = fields.filter(([field]) => field === Field.EVENT).length;
        if (count > 0 && onChanges(count)) return;
      }
      throw new Error('etcd has ended the watch');
    },
    async close() {
      for (const session of [writer, consumer]) session.destroy();
    },
  };
}

function sessionAt(port: number): ClientHttp2Session {
  const session = connect(`http://127.0.0.1:${port}`, { settings: { initialWindowSize: WINDOW_BYTES } });
  return session.on('connect', () => session.setLocalWindowSize(WINDOW_BYTES));
}

function callOf(session: ClientHttp2Session, method: string): ClientHttp2Stream {
  return session.request({ ':method': 'POST', ':path': `/etcdserverpb.${method}`, 'content-type': 'application/grpc', te: 'trailers' });
}

async function* messagesOf(stream: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  let bytes: Buffer = Buffer.alloc(0);
  for await (const chunk of stream) {
    bytes = Buffer.concat([bytes, chunk]);
    while (bytes.length >= PREFIX_BYTES && bytes.length >= PREFIX_BYTES + bytes.readUInt32BE(1)) {
      const end = PREFIX_BYTES + bytes.readUInt32BE(1);
      yield bytes.subarray(PREFIX_BYTES, end);
      bytes = bytes.subarray(end);
    }
  }
}

/** Decodes a protobuf message that has only numbers and length-delimited fields. */
function fieldsOf(bytes: Buffer): [field: number, value: number | Buffer][] {
  const fields: [number, number | Buffer][] = [];
  let at = 0;
  const varint = (): number => {
    let value = 0;
    for (let factor = 1; ; factor *= 128) {
      const byte = bytes.readUInt8(at++);
      value += (byte & 0x7f) * factor;
      if (byte < 0x80) return value;
    }
  };
  while (at < bytes.length) {
    const [tag, value] = [varint(), varint()];
    const hasBytes = (tag & 7) === LENGTH_DELIMITED;
    fields.push([tag >> 3, hasBytes ? bytes.subarray(at, at + value) : value]);
    if (hasBytes) at += value;
  }
  return fields;
}

function varintOf(value: number): number[] {
  return value < 128 ? [value] : [0x80 | (value % 128), ...varintOf(Math.floor(value / 128))];
}
