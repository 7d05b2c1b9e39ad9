/**
 * Finds the processes of 0.3.0 among the clients of a computer's server. They take zxids for
 * fencing tokens, so all must do so before they are served (docs/decisions/fencing-tokens.md).
 */
import type { ClientMessage } from '@quorate/protocol';
import type { Acceptor } from '../../server/clients/listen.js';
import { type HostedServer, screening } from './hosted-server.js';

/** The `protocolVersion` of a later release's handshake. Servers ignore that field. */
const READS_TOKEN_SPANS = 1;

/** Marks a handshake as that of a client which knows the spans of tokens. */
export function asSpanReader(message: ClientMessage): ClientMessage {
  return message.kind === 'connect' ? { ...message, protocolVersion: READS_TOKEN_SPANS } : message;
}

/** Returns an acceptor that closes an unmarked client until the host admits it. It dials again. */
export function screeningPlainUsers(host: Pick<HostedServer, 'accept' | 'admitPlainUser'>): Acceptor {
  return screening(host, ({ protocolVersion }) => protocolVersion >= READS_TOKEN_SPANS || host.admitPlainUser());
}
