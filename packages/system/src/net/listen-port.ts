/** Binds and releases ports. Every TCP port of a server goes through here. */
import dns from 'node:dns';
import { once } from 'node:events';
import { type AddressInfo, createServer, isIP, type Server, type Socket } from 'node:net';
import { listenError } from './listen-error.js';
import { isLoopback } from './plain-address.js';

/**
 * The host that stands for every address of this computer: IPv4 and IPv6, or IPv4 alone if the
 * system has no IPv6.
 */
const ALL_ADDRESSES = '*';

/** The errors of an address that this computer does not have, or cannot use. */
const NOT_HERE: readonly unknown[] = ['EADDRNOTAVAIL', 'EAFNOSUPPORT', 'EINVAL'];

/** The number of ports that are tried for port 0. One may be free on only some of the addresses. */
const FREE_PORT_TRIES = 8;

/**
 * Binds a port for this process alone. A name binds each of its addresses that this computer has,
 * because callers differ in the one that they dial. If the first is one of loopback, only those
 * are bound: such a port may have no protection.
 *
 * @param host an address or a name of this computer; `*` for all its addresses.
 * @returns the bound addresses. The first is that of `server.address()`.
 * @throws ListenError if the port cannot be bound.
 */
export async function listenAt(server: Server, host: string, port: number): Promise<readonly AddressInfo[]> {
  for (let tries = 1; ; tries++) {
    try {
      return await bindAll(server, host === ALL_ADDRESSES || isIP(host) !== 0 ? [host] : await addressesOf(host), port);
    } catch (cause) {
      if (server.listening) server.close();
      const error = listenError(cause as Error, host, port);
      if (port !== 0 || error.code !== 'PORT_IN_USE' || tries === FREE_PORT_TRIES) throw error;
    }
  }
}

/** Returns the addresses of a name in both versions of IP, each once. */
export function addressesOf(name: string): Promise<readonly string[]> {
  return new Promise((resolve, reject) =>
    dns.lookup(name, { all: true }, (error, found) => (error ? reject(error) : resolve([...new Set(found.map(({ address }) => address))]))),
  );
}

async function bindAll(server: Server, addresses: readonly string[], port: number): Promise<readonly AddressInfo[]> {
  const bound: AddressInfo[] = [];
  let firstError: unknown;
  for (const address of addresses) {
    if (bound[0] !== undefined && isLoopback(bound[0].address) && !isLoopback(address)) continue;
    const next = bound.length === 0 ? server : forwarderTo(server);
    try {
      await bindOne(next, address, bound[0]?.port ?? port);
      bound.push(next.address() as AddressInfo);
    } catch (error) {
      if (!NOT_HERE.includes((error as NodeJS.ErrnoException).code)) throw error;
      firstError ??= error;
    }
  }
  if (bound.length === 0) throw firstError;
  return bound;
}

/** Returns a server for a further address, which feeds `server` and closes with it. */
function forwarderTo(server: Server): Server {
  const forwarder = createServer({ noDelay: true }, (socket) => server.emit('connection', socket));
  forwarder.on('drop', (dropped) => server.emit('drop', dropped));
  Object.defineProperty(forwarder, 'maxConnections', { get: () => server.maxConnections });
  // The event 'close' would be too late, because it waits for the last connection.
  const close = server.close.bind(server);
  server.close = (done) => {
    forwarder.close();
    return close(done);
  };
  return forwarder;
}

async function bindOne(server: Server, host: string, port: number): Promise<void> {
  // Workers of node:cluster share a port unless it is exclusive. One address would then lead to
  // different servers in turn.
  await once(server.listen({ port, ...(host !== ALL_ADDRESSES && { host }), exclusive: true }), 'listening');
  // A failed accept also emits 'error', which would otherwise crash the process.
  server.on('error', () => {});
}

/** Keeps a socket in a set until it closes. Returns the socket. */
export function track(sockets: Set<Socket>, socket: Socket): Socket {
  sockets.add(socket);
  return socket.once('close', () => sockets.delete(socket));
}

/** Stops listening and destroys the given sockets. Resolves when all connections have ended. */
export function closeServer(server: Server, sockets: Iterable<Socket> = []): Promise<void> {
  for (const socket of sockets) socket.destroy();
  return new Promise((resolve) => server.close(() => resolve()));
}
