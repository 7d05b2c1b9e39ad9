import type { Connector } from '@quorate/client';
import { realClock } from '@quorate/ports';
import type { ClientLink, ClientPort } from '@quorate/server';
import { InProcessConnection } from './in-process-connection.js';

/**
 * Creates a connector to a single server in this process.
 *
 * @param current returns the server for each new connection, or undefined while there is none.
 */
export function inProcessConnector(
  current: () => { accept(link: ClientLink): Pick<ClientPort, 'receive' | 'closed'> } | undefined,
): Connector {
  return {
    servers: 1,
    connect(_index, handler) {
      const connection = new InProcessConnection(realClock, handler);
      const server = current();
      if (server === undefined) connection.refuse(new Error('the server is not running'));
      else connection.open((link) => server.accept(link));
      return connection;
    },
  };
}
