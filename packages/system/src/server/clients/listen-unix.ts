/** ZooKeeper's client protocol on a local socket. */

import type { Socket } from 'node:net';
import { track } from '../../net/listen-port.js';
import { listenLocal } from '../../net/local/local-socket.js';
import { type Acceptor, newLinks, newListenerShare } from './listen.js';
import { originOf } from './stream-link.js';

/**
 * Serves the clients of `localConnector` at a path that does not exist yet. The permissions of its
 * directory decide who may connect. Disposal closes all connections and removes the socket.
 *
 * @throws the error of the operating system if the socket cannot be created.
 */
export async function listenUnix(acceptor: Acceptor, path: string): Promise<AsyncDisposable> {
  const serve = newLinks(acceptor, {}, newListenerShare({}));
  const sockets = new Set<Socket>();
  const listener = await listenLocal(path, (socket) => serve(track(sockets, socket), { ...originOf(socket), isLocal: true }));
  return {
    [Symbol.asyncDispose]() {
      for (const socket of sockets) socket.destroy();
      return listener.close();
    },
  };
}
