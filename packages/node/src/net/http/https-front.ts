/** Puts TLS in front of an HTTP server. With `alsoPlain`, one port accepts both HTTP and HTTPS. */
import type { Server as HttpServer } from 'node:http';
import { createServer, type Server, type Socket } from 'node:net';
import { createServer as createTlsServer, type TLSSocket } from 'node:tls';
import type { Logger } from '../../logging/logger.js';
import { onFirstByte, TLS_HANDSHAKE } from '../first-byte.js';
import { noCounts } from '../listener-counts.js';
import { type ClientTls, certificateFault, checkClientTls, tlsServer } from '../tls/client-tls.js';
import { TlsFailures } from '../tls/tls-failures.js';

const HANDSHAKE_MS_MAX = 5_000;

/**
 * Returns the server that is to listen in place of `http`, to which it passes its connections.
 *
 * @throws TypeError if the settings, keys or certificates cannot be used.
 */
export function httpsFront(http: HttpServer, tls: ClientTls, log: Logger | undefined): Server {
  checkClientTls(tls);
  const failures = new TlsFailures(noCounts(), log);
  const onSecure = (socket: TLSSocket): void => {
    const fault = certificateFault(socket, tls);
    if (fault === undefined) return void http.emit('connection', socket);
    failures.record(socket, fault);
    socket.destroy();
  };
  const secure = tlsServer((options) => createTlsServer(options, onSecure), tls, HANDSHAKE_MS_MAX);
  secure.on('tlsClientError', (error, socket) => {
    failures.record(socket, error);
    socket.destroy();
  });
  const route = (socket: Socket): void =>
    onFirstByte(socket, { timeoutMs: HANDSHAKE_MS_MAX }, (byte) => (byte === TLS_HANDSHAKE ? secure : http).emit('connection', socket));
  const front = tls.alsoPlain === true ? createServer(route) : secure;
  // An HTTP server enforces its timeouts only between this event and `close`.
  return front.once('listening', () => http.emit('listening')).once('close', () => http.close());
}
