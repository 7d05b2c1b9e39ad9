/** A fuzz target for the whole byte stream of a client, as TCP, TLS or WebSocket delivers it. */
import { Duplex } from 'node:stream';
import { encodeClientMessage } from '@quorate/protocol';
import * as fc from 'fast-check';
import * as client from '../../../packages/protocol/test/arbitraries.ts';
import { noCounts } from '../../../packages/system/src/net/listener-counts.ts';
import { EventFrames } from '../../../packages/system/src/server/clients/event-frames.ts';
import { FlushScheduler } from '../../../packages/system/src/server/clients/flush-scheduler.ts';
import { LinkMemory } from '../../../packages/system/src/server/clients/link-memory.ts';
import { ReadTurns } from '../../../packages/system/src/server/clients/read-turns.ts';
import { StreamLink } from '../../../packages/system/src/server/clients/stream-link.ts';
import type { FuzzTarget } from './target.ts';

const CONNECTIONS = 60;
const REQUESTS_MAX = 4;
const MEMORY_BYTES = 1024 * 1024;

/** @param seed selects the corpus. */
export async function linkTargets(seed: number): Promise<readonly FuzzTarget[]> {
  const connection = fc.tuple(client.connectRequest, fc.array(client.requestMessage, { maxLength: REQUESTS_MAX }));
  const drawn = await fc.sample(connection, { seed, numRuns: CONNECTIONS });
  const corpus = drawn.map(
    ([handshake, requests]) => new Uint8Array(Buffer.concat([handshake, ...requests].map((message) => encodeClientMessage(message)))),
  );
  return [
    {
      name: 'client: a connection from its first byte',
      corpus: [...corpus, new TextEncoder().encode('ruok')],
      read: converse,
      share: 0.2,
    },
  ];
}

/** A socket that produces no data and discards writes. */
class Socket extends Duplex {
  override _read(): void {}

  override _write(_chunk: Uint8Array, _encoding: BufferEncoding, done: () => void): void {
    done();
  }
}

const share = {
  flushes: new FlushScheduler(),
  largeFlushes: new FlushScheduler(),
  events: new EventFrames(),
  memory: new LinkMemory(MEMORY_BYTES),
  turns: new ReadTurns(),
  counts: noCounts(),
  log: { warn() {} },
  wordTurns: { isOver: false, wait() {} },
  answerWord: (word: string) => (word === 'ruok' ? 'imok' : undefined),
};

async function converse(bytes: Uint8Array): Promise<void> {
  const socket = new Socket();
  const link = new StreamLink(
    socket,
    () => ({ receive: () => {}, heard: () => {}, closed: () => {} }),
    { handshakeTimeoutMs: 10_000, outboxBytesMax: MEMORY_BYTES },
    share,
    { address: '127.0.0.1', remotePort: 1, ids: [], socket: socket as never },
  );
  for (const chunk of [bytes.subarray(0, bytes.length >> 1), bytes.subarray(bytes.length >> 1)]) socket.emit('data', Buffer.from(chunk));
  link.destroy();
  await new Promise((resolve) => socket.once('close', resolve));
}
