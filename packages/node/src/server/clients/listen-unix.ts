/** ZooKeeper's client protocol on a Unix socket. */

import { createServer, type Socket } from 'node:net';
import { track } from '../../net/listen-port.js';
import { listenOwned } from '../../net/own-socket.js';
import { type Acceptor, newLinks, newListenerShare } from './listen.js';
import { originOf } from './stream-link.js';

/**
 * Serves the clients of `unixConnector` at a path that does not exist yet. The permissions of its
 * directory decide who may connect. Disposal closes all connections and removes the socket.
 *
 * @throws the error of the operating system if the socket cannot be created.
 */
export async function listenUnix(acceptor: Acceptor, path: string): Promise<AsyncDisposable> {
  const serve = newLinks(acceptor, {}, newListenerShare({}));
  const sockets = new Set<Socket>();
  const server = createServer((socket) => serve(track(sockets, socket), { ...originOf(socket), isLocal: true }));
  const listener = await listenOwned(server, path);
  return {
    [Symbol.asyncDispose]() {
      for (const socket of sockets) socket.destroy();
      return listener.close();
    },
  };
}
