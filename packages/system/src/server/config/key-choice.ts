/** Chooses among the keys of a store, as Java's `X509KeyManagerImpl` does for each handshake. */
import { createPrivateKey, type X509Certificate } from 'node:crypto';

/** An unencrypted private key and its certificate chain, leaf first, as PEM. */
export interface KeyAndCertificates {
  readonly key: string;
  readonly cert: string;
}

/** Returns the pair to use at a time of the wall clock. */
export type KeyChoice = (nowMs: number) => KeyAndCertificates;

const ANY_USE = '2.5.29.37.0';
const SERVER_AUTH = '1.3.6.1.5.5.7.3.1';

/** The extension `keyUsage` as hexadecimal DER, up to its first 8 bits. Node does not read it. */
const KEY_USAGE = /0603551d0f(?:0101..)?04..03..0.(..)/;
const SIGNS_OR_ENCIPHERS = 0b1010_0000;

/** @throws Error if no key has a certificate. */
export function keyChoice(keys: readonly string[], certificates: readonly X509Certificate[]): KeyChoice {
  const pairs = keys.flatMap((key) => {
    const privateKey = createPrivateKey(key);
    return certificates.filter((own) => own.checkPrivateKey(privateKey)).map((own) => ({ key, own }));
  });
  if (pairs.length === 0) throw new Error('there is no certificate for its private key in it');
  return (nowMs) => {
    const { key, own } = pairs.reduce((best, pair) => (rankOf(pair.own, nowMs) > rankOf(best.own, nowMs) ? pair : best));
    return { key, cert: chainOf(own, certificates, nowMs).join('') };
  };
}

/** Returns a number that is higher for a certificate that is fitter for a server. */
function rankOf(certificate: X509Certificate, nowMs: number): number {
  // Node gives the extended uses under this name, and undefined if there is no limit.
  const uses = certificate.keyUsage as readonly string[] | undefined;
  const isForServers = uses?.some((use) => use === SERVER_AUTH || use === ANY_USE) ?? true;
  const byWeight = [
    certificate.publicKey.asymmetricKeyType !== 'dsa',
    isForServers && isForHandshakes(certificate),
    isValid(certificate, nowMs),
  ];
  return byWeight.reduce((rank, holds) => 2 * rank + Number(holds), 0);
}

/** Returns false for a key with another task, such as that of an authority. */
function isForHandshakes({ raw }: X509Certificate): boolean {
  const bits = KEY_USAGE.exec(raw.toString('hex'))?.[1];
  return bits === undefined || (Number.parseInt(bits, 16) & SIGNS_OR_ENCIPHERS) !== 0;
}

function isValid({ validFrom, validTo }: X509Certificate, nowMs: number): boolean {
  return Date.parse(validFrom) <= nowMs && nowMs <= Date.parse(validTo);
}

/** Returns a certificate, its issuer, and so on. A store may hold unrelated certificates too. */
function chainOf(certificate: X509Certificate, all: readonly X509Certificate[], nowMs: number): readonly X509Certificate[] {
  const others = all.filter(({ raw }) => !raw.equals(certificate.raw));
  const issuers = others.filter((other) => certificate.checkIssued(other));
  // An authority's certificate may have been renewed too.
  const issuer = issuers.find((other) => isValid(other, nowMs)) ?? issuers[0];
  return issuer === undefined ? [certificate] : [certificate, ...chainOf(issuer, others, nowMs)];
}
