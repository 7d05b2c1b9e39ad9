/** Turns TLS settings into options for `node:tls`. All who accept or dial with TLS use this. */

import { X509Certificate } from 'node:crypto';
import { isIPv6 } from 'node:net';
import { checkServerIdentity, createSecureContext, type PeerCertificate } from 'node:tls';
import type { OptionNames } from '@quorate/protocol/internal';
import type { RenewableTls } from './tls-files.js';
import { trustOptions } from './trust-anchors.js';
import { checkPair, lastUsable, type TlsIdentity, warnOfRenewal } from './usable-identity.js';

/** The versions and cipher suites that an end of a connection allows. */
export interface TlsProtocols {
  /** The oldest version; `TLSv1.2` by default. */
  readonly minVersion?: 'TLSv1.2' | 'TLSv1.3' | undefined;
  /** The newest version; `TLSv1.3` by default. */
  readonly maxVersion?: 'TLSv1.2' | 'TLSv1.3' | undefined;
  /** The cipher suites by OpenSSL's names, separated by colons. Defaults to those of Node. */
  readonly ciphers?: string | undefined;
}

/**
 * The client's identity and trusted authorities, as PEM; `tlsFiles` reads them from files. A
 * server's certificate must name the host in the connect string, or in the configuration if the
 * client follows the ensemble to that server.
 */
export interface ConnectorTls extends RenewableTls, TlsProtocols {
  /**
   * The authorities that sign server certificates. Defaults to those the platform trusts. An empty
   * text is an error.
   */
  readonly ca?: string | Uint8Array | undefined;
  /** The client's key and certificate. By default it presents none. */
  readonly key?: string | Uint8Array | undefined;
  readonly cert?: string | Uint8Array | undefined;
  readonly passphrase?: string | undefined;
}

export const TLS_NAMES: OptionNames<ConnectorTls> = {
  key: true,
  cert: true,
  ca: true,
  passphrase: true,
  current: true,
  minVersion: true,
  maxVersion: true,
  ciphers: true,
};

interface TlsOptions extends TlsIdentity, TlsProtocols {
  readonly passphrase: string | undefined;
  /** Returns an error if a certificate does not name a host. It looks nothing up in DNS. */
  readonly checkServerIdentity: (host: string, certificate: PeerCertificate) => Error | undefined;
}

const VERSIONS = ['TLSv1.2', 'TLSv1.3'];

/**
 * Returns a function that provides the options for the next handshake, and never throws. It returns
 * the same object until the keys or certificates change. If a change cannot be used, the previous
 * ones stay in use and the process emits a warning.
 *
 * @throws TypeError if the settings cannot be used now.
 */
export function tlsOptionsOf(tls: ConnectorTls): () => TlsOptions {
  let used = identityIn(tls);
  let options = firstOptions(tls, used);
  if (tls.current === undefined) return () => options;
  const choose = lastUsable(used, { origin: 'tls.current', passphrase: tls.passphrase });
  let complaint: string | undefined;
  return () => {
    try {
      const identity = choose(identityIn(tls));
      if (identity !== used) options = optionsOf(tls, identity);
      used = identity;
      complaint = undefined;
    } catch (error) {
      const { message } = error as Error;
      if (message !== complaint) warnOfRenewal(`tls.current: ${message}`);
      complaint = message;
    }
    return options;
  };
}

function identityIn(tls: ConnectorTls): TlsIdentity {
  const { key, cert, ca } = { ...tls, ...tls.current?.() };
  return { key: textOf(key) || undefined, cert: textOf(cert) || undefined, ca: textOf(ca) };
}

function textOf(pem: string | Uint8Array | undefined): string | undefined {
  return typeof pem === 'object' ? Buffer.from(pem).toString() : pem;
}

function firstOptions(tls: ConnectorTls, identity: TlsIdentity): TlsOptions {
  const { minVersion = 'TLSv1.2', maxVersion = 'TLSv1.3' } = tls;
  if (!VERSIONS.includes(minVersion) || !VERSIONS.includes(maxVersion) || minVersion > maxVersion)
    throw new TypeError(`tls.minVersion and tls.maxVersion must be TLSv1.2 or TLSv1.3, in this order, not ${minVersion} and ${maxVersion}`);
  try {
    checkPair(identity, tls.passphrase);
    return optionsOf(tls, identity);
  } catch (cause) {
    throw new TypeError(`tls must be { ca, key, cert, passphrase } with PEM: ${(cause as Error).message}`, { cause });
  }
}

function optionsOf({ passphrase, minVersion = 'TLSv1.2', maxVersion, ciphers }: ConnectorTls, { key, cert, ca }: TlsIdentity): TlsOptions {
  const options = {
    key,
    cert,
    passphrase,
    minVersion,
    checkServerIdentity: hostFault,
    ...(maxVersion !== undefined && { maxVersion }),
    ...(ciphers !== undefined && { ciphers }),
    ...(ca !== undefined && trustOptions(ca)),
  };
  // If OpenSSL refuses the options, it must do so here, and not in the middle of a connect.
  createSecureContext(options);
  return options;
}

function hostFault(host: string, certificate: PeerCertificate): Error | undefined {
  if (!isIPv6(host)) return checkServerIdentity(host, certificate);
  // Some versions of Node compare an IPv6 address as if it were a name (nodejs/node#64144).
  if (new X509Certificate(certificate.raw).checkIP(host.replace(/%.*/, '')) !== undefined) return undefined;
  return Object.assign(new Error(`the certificate does not list the address ${host}`), { code: 'ERR_TLS_CERT_ALTNAME_INVALID' });
}
