/**
 * The handshake between the processes of a computer. A process that lacks its mark would take zxids
 * for fencing tokens, which are out of order with the others'
 * (docs/decisions/services.md#fencing-tokens).
 */
import type { ClientMessage } from '@quorate/protocol';
import type { Acceptor, Logger } from '@quorate/system/internal';
import { screening } from './hosted-server.js';

/** ZooKeeper's clients send 0, and its servers ignore the field. */
const PROTOCOL_VERSION = 1;

/** Marks a handshake. Any other message stays as it is. */
export function marked(message: ClientMessage): ClientMessage {
  return message.kind === 'connect' ? { ...message, protocolVersion: PROTOCOL_VERSION } : message;
}

/** Returns an acceptor that closes each unmarked client. It logs the first, since they redial. */
export function refusingUnmarked(server: Acceptor, directory: string, log: Logger): Acceptor {
  let hasWarned = false;
  return screening(server, ({ protocolVersion }) => {
    if (protocolVersion >= PROTOCOL_VERSION) return true;
    if (!hasWarned)
      log.warn({ directory }, 'a process is refused, because it runs no supported release of Quorate: upgrade it, or stop it');
    hasWarned = true;
    return false;
  });
}
