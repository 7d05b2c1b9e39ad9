/**
 * All that the WebSocket ports need from `ws` and Node's HTTP modules. Load it with `import()`, so
 * that a server without such a port starts sooner.
 */
import type { Duplex } from 'node:stream';
import type * as Ws from 'ws';
import { loadWs } from '../libraries.cjs';

export { createServer } from 'node:http';
export { createServer as createSecureServer } from 'node:https';

const ws = loadWs();

export const WebSocket: typeof Ws.WebSocket = ws.WebSocket;
export const WebSocketServer: typeof Ws.WebSocketServer = ws.WebSocketServer;
export type WebSocketServer = Ws.WebSocketServer;

/** Wraps the binary messages of a WebSocket as a byte stream. */
export function streamOf(webSocket: Ws.WebSocket): Duplex {
  // The stream handles only the first error. A second would crash the process.
  webSocket.on('error', () => {});
  webSocket.on('message', (_, isBinary) => {
    if (!isBinary) webSocket.terminate();
  });
  const stream = ws.createWebSocketStream(webSocket, { allowHalfOpen: false });
  // If the peer vanished without a close frame, the stream would wait forever to send its own.
  webSocket.once('close', () => {
    if (stream.readableEnded) stream.destroy();
    else stream.once('end', () => stream.destroy());
  });
  return stream;
}
