import type { ClientMessage } from '@quorate/protocol';
import type { Acceptor } from '../../server/clients/listen.js';

/** Returns an acceptor that closes a connection, unless `admits` lets its handshake through. */
export function screening(server: Acceptor, admits: (handshake: Extract<ClientMessage, { kind: 'connect' }>) => boolean): Acceptor {
  return {
    accept(link) {
      const port = server.accept(link);
      let isRefused = false;
      return {
        receive(message) {
          isRefused ||= message.kind === 'connect' && !admits(message);
          if (isRefused) link.close();
          else port.receive(message);
        },
        heard: () => port.heard(),
        closed: () => port.closed(),
      };
    },
  };
}
