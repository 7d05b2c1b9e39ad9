/**
 * TLS for client ports, and client identities from certificates (ZooKeeper:
 * `X509AuthenticationProvider`).
 */
import type { Socket } from 'node:net';
import type { Server, TLSSocket, TlsOptions } from 'node:tls';
import { type RenewableTls, TLS_NAMES, type TlsProtocols, tlsOptionsOf, withCurrentTls } from '@quorate/connect/internal';
import { checkBoolean, type Id, type OptionNames } from '@quorate/protocol/internal';
import { plainAddress } from '../plain-address.js';
import { subjectNames } from './x500-name.js';

/** The TLS settings of a client port, as PEM. `tlsFiles` reads and reloads them from files. */
export interface ClientTls extends RenewableTls, TlsProtocols {
  readonly key: string | Uint8Array;
  readonly cert: string | Uint8Array;
  /** The passphrase of the key, if it is encrypted. */
  readonly passphrase?: string | undefined;
  /** The authorities that sign client certificates. */
  readonly ca?: string | Uint8Array | undefined;
  /**
   * The policy for client certificates, which `ca` must have signed (`ssl.clientAuth`). `NONE` does
   * not ask for one. Defaults to `REQUIRED`.
   *
   * With `OPTIONAL`, a certificate that a client sends must still be valid.
   */
  readonly clientCertificates?: 'REQUIRED' | 'OPTIONAL' | 'NONE' | undefined;
  /**
   * True if a client's certificate must list the IP address from which the client connects
   * (`ssl.clientHostnameVerification`); false by default.
   */
  readonly verifyClientAddress?: boolean | undefined;
  /** True to accept plain connections too, which need no certificate; false by default. */
  readonly alsoPlain?: boolean | undefined;
}

export const CLIENT_TLS_NAMES: OptionNames<ClientTls> = {
  ...TLS_NAMES,
  clientCertificates: true,
  verifyClientAddress: true,
  alsoPlain: true,
};

/** @throws TypeError that names the invalid option. The message never contains key material. */
export function checkClientTls({ key, cert, ca, clientCertificates = 'REQUIRED', verifyClientAddress = false }: ClientTls): void {
  checkBoolean('tls.verifyClientAddress', verifyClientAddress);
  if (!isPem(key)) throw new TypeError('tls.key must be a key as PEM');
  if (!isPem(cert)) throw new TypeError('tls.cert must be a certificate as PEM');
  if (!['REQUIRED', 'OPTIONAL', 'NONE'].includes(clientCertificates))
    throw new TypeError('tls.clientCertificates must be REQUIRED, OPTIONAL or NONE');
  if (clientCertificates !== 'NONE' && !isPem(ca))
    throw new TypeError("tls.ca must be the authorities that sign client certificates, as PEM; or set clientCertificates: 'NONE'");
}

/**
 * Creates a TLS server that follows renewals.
 *
 * @throws TypeError if the keys or certificates cannot be used.
 */
export function tlsServer<S extends Server>(create: (options: TlsOptions) => S, tls: ClientTls, handshakeTimeoutMs: number): S {
  const { clientCertificates = 'REQUIRED' } = tls;
  // A port that asks for no certificates does not use `ca`, whatever it holds.
  const current = tlsOptionsOf(clientCertificates === 'NONE' ? { ...tls, current: () => ({ ...tls.current?.(), ca: undefined }) } : tls);
  const server = create({
    ...current(),
    requestCert: clientCertificates !== 'NONE',
    // An optional certificate is checked after the handshake.
    rejectUnauthorized: clientCertificates === 'REQUIRED',
    handshakeTimeout: handshakeTimeoutMs,
  });
  return withCurrentTls(server, { current }, current);
}

/** Returns the reason to refuse a client after its handshake; undefined if there is none. */
export function certificateFault(socket: TLSSocket, { verifyClientAddress = false }: ClientTls): NodeJS.ErrnoException | undefined {
  const certificate = socket.getPeerX509Certificate();
  if (certificate === undefined) return undefined;
  if (!socket.authorized) return new Error('the certificate is not trusted');
  if (!verifyClientAddress) return undefined;
  const address = plainAddress(socket.remoteAddress).replace(/%.*/, '');
  if (address !== '' && certificate.checkIP(address) !== undefined) return undefined;
  return Object.assign(new Error('the certificate does not list the address of the client'), { code: 'IP_ADDRESS_MISMATCH' });
}

/** Returns the id proven by the client's certificate, in each spelling, if it has a valid one. */
export function certificateIds(socket: Socket | TLSSocket): readonly Id[] {
  // `instanceof` would load `node:tls`, and with it all root certificates.
  if (!('encrypted' in socket) || !socket.authorized) return [];
  const certificate = socket.getPeerX509Certificate();
  return certificate === undefined ? [] : subjectNames(certificate.raw).map((id) => ({ scheme: 'x509', id }));
}

function isPem(value: string | Uint8Array | undefined): boolean {
  return value !== undefined && Buffer.from(value).includes('-----BEGIN ');
}
