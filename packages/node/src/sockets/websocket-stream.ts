import type { Duplex } from 'node:stream';
import { createWebSocketStream, type WebSocket } from 'ws';

/** The binary messages of a WebSocket as one stream of bytes. */
export function streamOf(webSocket: WebSocket): Duplex {
  // The stream hears of the first error alone, and another one would end the process.
  webSocket.on('error', () => {});
  webSocket.on('message', (_, isBinary) => {
    if (!isBinary) webSocket.terminate();
  });
  const stream = createWebSocketStream(webSocket, { allowHalfOpen: false });
  // Where the other end has gone without a goodbye, the stream would wait for ever for its own goodbye to be sent.
  webSocket.once('close', () => {
    if (stream.readableEnded) stream.destroy();
    else stream.once('end', () => stream.destroy());
  });
  return stream;
}
