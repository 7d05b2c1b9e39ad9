/** The server that a host runs: the single one of `file:`, or a member of an ensemble. */
import type { ClientMessage } from '@quorate/protocol';
import type { Acceptor } from '@quorate/system/internal';

export interface HostedServer extends Acceptor {
  /** Resolves when it has stopped, with the error if it has failed. */
  readonly ended: Promise<Error | undefined>;
  /** Hands a member's vote over. */
  retire?(): Promise<void>;
  close(): Promise<void>;
}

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
        mayDecode: (bytes) => port.mayDecode?.(bytes) ?? true,
        heard: () => port.heard(),
        closed: () => port.closed(),
      };
    },
  };
}
