/**
 * Mutual TLS between servers. A certificate that the ensemble's authority has not signed fails the
 * handshake, so no byte reaches a state machine (CVE-2018-8012). The certificate must also name the
 * configured host of its server. That is a text comparison without DNS lookups (CVE-2026-24281).
 */
import { checkServerIdentity, type PeerCertificate, type SecureContextOptions, type TLSSocket } from 'node:tls';
import type { RenewableTls } from '@quorate/connect';
import type { PeerAddress } from './peer-address.js';

/** The TLS settings for peers. `tlsFiles` reads and reloads them from files. */
export interface PeerTls extends RenewableTls {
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

/** Returns the TLS options for either end, with the current keys and certificates. */
export function secureContext(tls: PeerTls): SecureContextOptions & { readonly rejectUnauthorized: true } {
  const { key, cert, ca } = { ...tls, ...tls.current?.() } as PeerTls;
  return { key: Buffer.from(key), cert: Buffer.from(cert), ca: Buffer.from(ca), minVersion: 'TLSv1.2', rejectUnauthorized: true };
}

/** Returns an error if the certificate does not name the host, otherwise undefined. */
export function identityFault({ host }: Pick<PeerAddress, 'host'>, certificate: PeerCertificate): Error | undefined {
  return checkServerIdentity(host, certificate);
}

/** Returns true if the peer's certificate is valid and names this address. */
export function isFrom(socket: TLSSocket, address: Pick<PeerAddress, 'host'>): boolean {
  return socket.authorized && identityFault(address, socket.getPeerCertificate()) === undefined;
}
