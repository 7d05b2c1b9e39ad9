/**
 * All that the WebSocket ports need from `ws` and Node's HTTP modules. Load it with `import()`, so
 * that a server without such a port starts sooner.
 */
import type { Duplex } from 'node:stream';
import { createWebSocketStream, type WebSocket } from 'ws';

export { createServer } from 'node:http';
export { createServer as createSecureServer } from 'node:https';
export { WebSocket, WebSocketServer } from 'ws';

/** Wraps the binary messages of a WebSocket as a byte stream. */
export function streamOf(webSocket: WebSocket): Duplex {
  // The stream handles only the first error. A second would crash the process.
  webSocket.on('error', () => {});
  webSocket.on('message', (_, isBinary) => {
    if (!isBinary) webSocket.terminate();
  });
  const stream = createWebSocketStream(webSocket, { allowHalfOpen: false });
  // If the peer vanished without a close frame, the stream would wait forever to send its own.
  webSocket.once('close', () => {
    if (stream.readableEnded) stream.destroy();
    else stream.once('end', () => stream.destroy());
  });
  return stream;
}
