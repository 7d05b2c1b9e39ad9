/**
 * The sockets by which the processes of one computer meet. Each is a file in a directory, on any
 * system and at a path of any length. The system closes it when its process or its thread ends.
 */
import { createServer, type Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import { closeAtEnd } from '@quorate/connect/internal';
import { system } from '../../system.js';
import { listenOnPipe } from './own-pipe.js';
import { type CloseOptions, listenOwned, type OwnSocket } from './own-socket.js';
import { FOREIGN_PIPE, PipeConnection } from './pipe-connection.js';
import { connectUnix } from './short-path.js';

export { type CloseOptions, FOREIGN_PIPE, type OwnSocket };

/**
 * Listens at a path that does not exist yet.
 *
 * @param options.keepsAlive false if the listener must not keep the process alive.
 * @throws the error of the operating system, with the code EADDRINUSE if the path exists.
 */
export function listenLocal(path: string, onSocket: (socket: Socket) => void, { keepsAlive = true } = {}): Promise<OwnSocket> {
  if (!system().hasSocketFiles) return listenOnPipe(path, onSocket, keepsAlive);
  const server = createServer(onSocket).on('connection', closeAtEnd);
  return listenOwned(keepsAlive ? server : server.unref(), path);
}

/**
 * Connects to a path. The stream emits `connect` even if the listener's event loop is blocked. It
 * fails with ENOENT if the file is missing, and with ECONNREFUSED if the file is a copy or this
 * system knows of no listener. Bun 1.3 reports both as ENOENT.
 */
export function connectLocal(path: string): Duplex {
  return system().hasSocketFiles ? connectUnix(path) : new PipeConnection(path);
}
