/**
 * Answers a client that closes its sending side after its request, as `nc -N` does. By itself, Node
 * would end such a connection at once, and drop a request that still waits for its turn.
 */
import type { Server, ServerResponse } from 'node:http';
import type { Socket } from 'node:net';

export function allowHalfOpen(http: Server): void {
  // Node has no documented way. If it ignores this property, only such clients miss their answers.
  Object.assign(http, { httpAllowHalfOpen: true });
  // A connection that has come through TLS does not have the settings of this server.
  http.on('connection', (socket) => (socket.allowHalfOpen = true));
}

/**
 * Ends the connection unless its answer begins within a time after the client has closed its side.
 * A client that has gone looks the same, and must not keep one of the port's few connections.
 */
export function limitHalfOpen(socket: Socket, response: ServerResponse, ms: number): void {
  let timer: NodeJS.Timeout | undefined;
  const onEnd = (): void => {
    timer = setTimeout(() => response.headersSent || socket.destroy(), ms).unref();
  };
  if (socket.readableEnded) onEnd();
  else socket.once('end', onEnd);
  response.once('close', () => {
    socket.off('end', onEnd);
    clearTimeout(timer);
  });
}
