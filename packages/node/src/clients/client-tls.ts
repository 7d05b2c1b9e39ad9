/**
 * TLS for client ports, and client identities from certificates (ZooKeeper:
 * `X509AuthenticationProvider`).
 */
import type { Socket } from 'node:net';
import { createServer, type Server, TLSSocket, type TlsOptions } from 'node:tls';
import { type RenewableTls, withCurrentTls } from '@quorate/connect';
import type { Id } from '@quorate/protocol';
import { subjectName } from './x500-name.js';

/** The TLS settings of a client port, as PEM. `tlsFiles` reads and reloads them from files. */
export interface ClientTls extends RenewableTls {
  readonly key: string | Uint8Array;
  readonly cert: string | Uint8Array;
  /** The passphrase of the key, if it is encrypted. */
  readonly passphrase?: string | undefined;
  /** The authorities that sign client certificates. */
  readonly ca?: string | Uint8Array | undefined;
  /**
   * The policy for client certificates, which `ca` must have signed (`ssl.clientAuth`). `NONE` does
   * not ask for one. Defaults to `REQUIRED`.
   */
  readonly clientCertificates?: 'REQUIRED' | 'OPTIONAL' | 'NONE' | undefined;
  /**
   * True to accept plain connections on the same port (`client.portUnification`); false by default.
   */
  readonly alsoPlain?: boolean | undefined;
}

/**
 * The first byte of a TLS connection. A plain ZooKeeper client starts with 0, and a four-letter
 * word with a letter.
 */
export const TLS_HANDSHAKE = 0x16;

/** @throws TypeError that names the invalid option. The message never contains key material. */
export function checkClientTls({ key, cert, ca, clientCertificates = 'REQUIRED' }: ClientTls): void {
  if (!isPem(key)) throw new TypeError('tls.key must be a key as PEM');
  if (!isPem(cert)) throw new TypeError('tls.cert must be a certificate as PEM');
  if (!['REQUIRED', 'OPTIONAL', 'NONE'].includes(clientCertificates))
    throw new TypeError('tls.clientCertificates must be REQUIRED, OPTIONAL or NONE');
  if (clientCertificates !== 'NONE' && !isPem(ca))
    throw new TypeError("tls.ca must be the authorities that sign client certificates, as PEM; or set clientCertificates: 'NONE'");
}

/**
 * Creates a TLS server without a port. Emit `connection` to hand it a socket; it emits
 * `secureConnection` after the handshake.
 */
export function tlsServer(tls: ClientTls, handshakeTimeoutMs: number): Server {
  return withCurrentTls(createServer(tlsOptions(tls, handshakeTimeoutMs)), tls, () => tlsOptions(tls, handshakeTimeoutMs));
}

/** Returns the options of a TLS server, with the current keys and certificates. */
export function tlsOptions(tls: ClientTls, handshakeTimeoutMs: number): TlsOptions {
  const { key, cert, passphrase, ca, clientCertificates = 'REQUIRED' } = { ...tls, ...tls.current?.() } as ClientTls;
  return {
    key: pem(key),
    cert: pem(cert),
    passphrase,
    ca: ca === undefined ? undefined : pem(ca),
    requestCert: clientCertificates !== 'NONE',
    // An optional certificate is checked after the handshake.
    rejectUnauthorized: clientCertificates === 'REQUIRED',
    minVersion: 'TLSv1.2',
    handshakeTimeout: handshakeTimeoutMs,
  };
}

/** Returns true if the client presented a certificate that failed verification. */
export function hasUntrustedCertificate(socket: TLSSocket): boolean {
  return !socket.authorized && socket.getPeerX509Certificate() !== undefined;
}

/** Returns the id proven by the client's certificate, if it has a valid one. */
export function certificateIds(socket: Socket): readonly Id[] {
  if (!(socket instanceof TLSSocket) || !socket.authorized) return [];
  const certificate = socket.getPeerX509Certificate();
  return certificate === undefined ? [] : [{ scheme: 'x509', id: subjectName(certificate.raw) }];
}

function isPem(value: string | Uint8Array | undefined): boolean {
  return value !== undefined && pem(value).includes('-----BEGIN ');
}

function pem(value: string | Uint8Array): string {
  return typeof value === 'string' ? value : new TextDecoder().decode(value);
}
