/** Binding a port, in the one way in which all ports of a server are bound. */
import type { Server } from 'node:net';
import { listenError } from './listen-error.js';

/** The host that stands for every address of this machine: IPv4 and IPv6, or IPv4 alone if the system has no IPv6. */
const ALL_ADDRESSES = '*';

/**
 * Binds a port for this process alone.
 *
 * @param host an address or a name of this machine; `*` for all its addresses.
 * @throws ListenError if the port cannot be bound.
 */
export function listenAt(server: Server, host: string, port: number): Promise<void> {
  return new Promise((resolve, reject) => {
    // The listener stays for the server's whole life: a connection that the system cannot accept
    // is an 'error' too, and would end the process if nobody listened.
    server.on('error', (error) => reject(listenError(error, host, port)));
    // Workers of node:cluster share a port unless it is exclusive. Clients would then reach one
    // server after the other behind one address.
    server.listen({ port, ...(host !== ALL_ADDRESSES && { host }), exclusive: true }, () => resolve());
  });
}
