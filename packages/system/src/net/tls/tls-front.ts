/** Puts TLS in front of a port for clients. With `alsoPlain`, the port accepts both kinds. */
import type { Socket } from 'node:net';
import { createServer, type TLSSocket } from 'node:tls';
import { type FirstByteOptions, onFirstByte, TLS_HANDSHAKE } from '../first-byte.js';
import { type ClientTls, certificateFault, tlsServer } from './client-tls.js';
import type { TlsFailures } from './tls-failures.js';

type OnSocket = (socket: Socket) => void;

/**
 * Returns the handler for the TCP sockets of a port. It passes those that it admits to `take`.
 *
 * @throws TypeError if the keys or certificates cannot be used.
 */
export function tlsFront(tls: ClientTls, failures: TlsFailures, wait: FirstByteOptions, take: OnSocket): OnSocket {
  const secure = tlsServer((options) => createServer(options), tls, wait.timeoutMs);
  const refuse = (socket: TLSSocket, error: Error): void => {
    failures.record(socket, error);
    socket.destroy();
  };
  secure.on('secureConnection', (socket) => {
    const fault = certificateFault(socket, tls);
    if (fault === undefined) take(socket);
    else refuse(socket, fault);
  });
  secure.on('tlsClientError', (error, socket) => refuse(socket, error));
  return (socket) => {
    if (tls.alsoPlain !== true) secure.emit('connection', socket);
    else onFirstByte(socket, wait, (byte) => (byte === TLS_HANDSHAKE ? secure.emit('connection', socket) : take(socket)));
  };
}
