import { once } from 'node:events';
import { createServer, type RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import { onTestFinished } from 'vitest';
import { type Fetched, fetched } from './http.ts';

type Call = (route: string, options?: Parameters<typeof fetched>[1]) => Promise<Fetched>;

/**
 * Serves a dashboard on loopback during a test, and returns the function that calls its API.
 *
 * @param localAddress the address that the handler sees as its own.
 */
export async function servedHandler(handler: RequestListener & { close(): Promise<void> }, localAddress = '127.0.0.1'): Promise<Call> {
  const server = createServer(handler).on('connection', (socket) => Object.defineProperty(socket, 'localAddress', { value: localAddress }));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(async () => {
    server.close().closeAllConnections();
    await handler.close();
  });
  return (route, options) => fetched(`http://127.0.0.1:${(server.address() as AddressInfo).port}/api/${route}`, options);
}
