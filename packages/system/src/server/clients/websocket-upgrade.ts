/** The part of the WebSocket client port that needs `ws`. Load it with `import()`. */
import type { IncomingMessage } from 'node:http';
import type { Duplex } from 'node:stream';
import { streamOf, WebSocketServer } from '../../net/websocket-stream.js';
import { WEBSOCKET_MESSAGE_BYTES_MAX } from './limits.js';
import type { LinkMemory } from './link-memory.js';
import { limitMemory } from './websocket-memory.js';

/** The fields of a request that the opening handshake reads (RFC 6455, section 4.2.1). */
export type UpgradeRequest = Pick<IncomingMessage, 'method' | 'url' | 'headers'>;

/** Answers an opening handshake. If it is valid, `opened` gets the bytes of the messages. */
export type Upgrade = (request: UpgradeRequest, socket: Duplex, head: Buffer, opened: (stream: Duplex) => void) => void;

export function webSocketUpgrade(memory: LinkMemory): Upgrade {
  // Compression would cost memory per client, and message lengths could leak secrets.
  const sockets = new WebSocketServer({
    noServer: true,
    clientTracking: false,
    maxPayload: WEBSOCKET_MESSAGE_BYTES_MAX,
    perMessageDeflate: false,
    autoPong: false,
  });
  return (request, socket, head, opened) =>
    sockets.handleUpgrade(request as IncomingMessage, socket, head, (webSocket) => {
      limitMemory(webSocket, socket, memory);
      opened(streamOf(webSocket));
    });
}
