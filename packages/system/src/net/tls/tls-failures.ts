/** Counts and logs failed TLS handshakes. Often only the end that accepts knows the reason. */
import type { Socket } from 'node:net';
import type { TLSSocket } from 'node:tls';
import { type Logger, silent } from '../../logging/logger.js';
import { withoutRepeats } from '../../logging/without-repeats.js';
import type { ListenerCounts } from '../listener-counts.js';

export class TlsFailures {
  readonly #counts: ListenerCounts;
  readonly #log: Logger;
  readonly #who: string;

  constructor(counts: ListenerCounts, log: Logger = silent, who: 'client' | 'peer' = 'client') {
    this.#counts = counts;
    this.#log = withoutRepeats(log, { keyOf: (fields) => (fields as { readonly code: string }).code });
    this.#who = who;
  }

  record(socket: TLSSocket, error?: NodeJS.ErrnoException): void {
    this.#counts.handshakesFailed++;
    // Node declares this as an Error, but stores OpenSSL's code, or null.
    const distrust = socket.authorizationError as unknown as string | null;
    const code = distrust ?? error?.code;
    // Health checks connect and hang up without a handshake.
    if (code === undefined || code === 'ECONNRESET') return;
    this.#log.warn(
      { address: addressOf(socket), code },
      distrust ? `a ${this.#who} certificate is not trusted` : `a ${this.#who} failed the TLS handshake`,
    );
  }
}

/** Returns the remote address. Once Node has closed a TLS socket, only its TCP socket knows it. */
function addressOf(socket: TLSSocket): string | undefined {
  const { _parent: tcp } = socket as { readonly _parent?: Socket | null };
  return socket.remoteAddress ?? tcp?.remoteAddress;
}
