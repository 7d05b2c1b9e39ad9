/** Bounds what `ws` holds for a client outside its link: unfinished messages, and pongs. */
import type { Duplex } from 'node:stream';
import type { WebSocket } from 'ws';
import { PART_BYTES_MIN } from './limits.js';
import type { LinkMemory } from './link-memory.js';

/**
 * Counts the bytes that have arrived but belong to no finished message toward the listener's limit.
 * `ws` does not tell how many it holds. The WebSocket must have `autoPong` off.
 */
export function limitMemory(webSocket: WebSocket, socket: Duplex, memory: LinkMemory): void {
  const holder = { destroy: () => webSocket.terminate() };
  let heldBytes = 0;
  let chunkBytes = 0;
  socket.prependListener('data', ({ length }: Buffer) => {
    chunkBytes = length;
    heldBytes += length;
  });
  webSocket.on('message', ({ length }: Buffer) => {
    // A message ends within the last chunk, so no earlier byte is held any more.
    heldBytes = Math.min(chunkBytes, heldBytes - length - headerBytes(length));
  });
  // This runs after `ws` has read the chunk.
  socket.on('data', () => memory.keep(holder, heldBytes < PART_BYTES_MIN || socket.destroyed ? 0 : heldBytes));
  socket.once('close', () => memory.keep(holder, 0));
  answerPings(webSocket);
}

/** Returns the size of the shortest header of a client's frame (RFC 6455, section 5.2). */
function headerBytes(payloadBytes: number): number {
  if (payloadBytes < 126) return 6;
  return payloadBytes < 65_536 ? 8 : 14;
}

/** Keeps one pong in flight, and then answers only the latest ping (RFC 6455, section 5.5.3). */
function answerPings(webSocket: WebSocket): void {
  let isWriting = false;
  let latest: Buffer | undefined;
  const answer = (): void => {
    const data = latest;
    latest = undefined;
    isWriting = data !== undefined;
    if (isWriting) webSocket.pong(data, false, answer);
  };
  webSocket.on('ping', (data) => {
    latest = Buffer.from(data);
    if (!isWriting) answer();
  });
}
