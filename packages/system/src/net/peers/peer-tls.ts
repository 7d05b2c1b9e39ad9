/**
 * Mutual TLS between servers. A certificate that the ensemble's authority has not signed fails the
 * handshake, so no byte reaches a state machine (CVE-2018-8012). The certificate must also name the
 * configured host of its server. That is a text comparison without DNS lookups (CVE-2026-24281).
 */

import type { Server, TLSSocket, TlsOptions } from 'node:tls';
import { type RenewableTls, TLS_NAMES, type TlsProtocols, tlsOptionsOf, withCurrentTls } from '@quorate/connect/internal';
import { checkBoolean, checkOption, type OptionNames } from '@quorate/protocol/internal';
import { PEER_CONNECT_TIMEOUT_MS } from '../limits.js';
import type { PeerAddress } from './peer-address.js';

/** The TLS settings for peers. `tlsFiles` reads and reloads them from files. */
export interface PeerTls extends RenewableTls, TlsProtocols {
  /** This server's private key, PEM. */
  readonly key: string | Uint8Array;
  /** This server's certificate and any intermediate certificates, PEM. */
  readonly cert: string | Uint8Array;
  /**
   * The authorities that sign this ensemble's servers, PEM. No others are trusted, not even those
   * of the operating system.
   */
  readonly ca: string | Uint8Array;
}

/** The TLS settings of the election and quorum ports. */
export interface QuorumTls extends PeerTls {
  /**
   * True to accept plain connections too, during a move to TLS (`portUnification`); false by
   * default. On an address other than loopback it takes effect only with `insecurePeers`. Otherwise
   * the port accepts only TLS, and logs that.
   */
  readonly alsoPlain?: boolean | undefined;
  /** True to connect without TLS, in the first step of that move; false by default. */
  readonly dialPlain?: boolean | undefined;
  /**
   * The certificates that must name the host of their server: `ALL` by default. With `DIALLED`, a
   * server that connects to this one needs only a certificate of `ca`, whatever sid it claims. With
   * `NONE`, so does a server to which this one connects. In zoo.cfg,
   * `ssl.quorum.clientHostnameVerification=false` means `DIALLED`, and
   * `ssl.quorum.hostnameVerification=false` means `NONE`.
   */
  readonly verifyHosts?: 'ALL' | 'DIALLED' | 'NONE' | undefined;
}

export const QUORUM_TLS_NAMES: OptionNames<QuorumTls> = { ...TLS_NAMES, alsoPlain: true, dialPlain: true, verifyHosts: true };

/** @throws TypeError that names the invalid option. */
export function checkQuorumTls({ alsoPlain = false, dialPlain = false, verifyHosts = 'ALL' }: QuorumTls): void {
  checkBoolean('tls.alsoPlain', alsoPlain);
  checkOption(
    dialPlain === false || (dialPlain === true && alsoPlain),
    'tls.dialPlain',
    'false, or true together with alsoPlain',
    dialPlain,
  );
  checkOption(['ALL', 'DIALLED', 'NONE'].includes(verifyHosts), 'tls.verifyHosts', 'ALL, DIALLED or NONE', verifyHosts);
}

/** The checked and current TLS options of a server, for both ends of its connections. */
export class PeerContext {
  readonly #current: ReturnType<typeof tlsOptionsOf>;

  /** @throws TypeError if the settings cannot be used. */
  constructor(tls: PeerTls) {
    this.#current = tlsOptionsOf(tls);
    const options = this.#current();
    for (const name of ['key', 'cert', 'ca'] as const)
      if (options[name] === undefined) throw new TypeError(`TLS between servers needs key, cert and ca as PEM, but ${name} is missing`);
  }

  /** Returns the options for `tls.connect`. */
  dialOptions({ verifiesHost = true } = {}) {
    return { ...this.#current(), rejectUnauthorized: true, ...(!verifiesHost && { checkServerIdentity: () => undefined }) };
  }

  /** Creates a server that demands a certificate, and follows renewals. */
  server<S extends Server>(create: (options: TlsOptions) => S, onFailure?: (socket: TLSSocket, error: Error) => void): S {
    const current = this.#current;
    const server = create({ ...current(), requestCert: true, rejectUnauthorized: true, handshakeTimeout: PEER_CONNECT_TIMEOUT_MS });
    server.on('tlsClientError', (error, socket) => {
      onFailure?.(socket, error);
      // Node reports a handshake timeout, but leaves the socket open.
      socket.destroy();
    });
    return withCurrentTls(server, { current }, current);
  }

  /** Returns true if the peer's certificate is valid and names this address. */
  isFrom(socket: TLSSocket, { host }: Pick<PeerAddress, 'host'>): boolean {
    return socket.authorized && this.#current().checkServerIdentity(host, socket.getPeerCertificate()) === undefined;
  }
}
