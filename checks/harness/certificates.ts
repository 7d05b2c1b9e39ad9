/** A certificate authority for tests. */
import 'reflect-metadata';
import { webcrypto } from 'node:crypto';
import { isIP } from 'node:net';
import * as x509 from '@peculiar/x509';

const ALGORITHM = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' };
const DAY_MS = 86_400_000;

// The library's types expect the browser's Web Crypto, which has the same API.
x509.cryptoProvider.set(webcrypto as never);

/** A key with its certificate chain, and the authority that has signed it, as PEM. */
export interface Issued {
  readonly key: string;
  readonly cert: string;
  readonly ca: string;
}

export class Authority {
  readonly #keys: webcrypto.CryptoKeyPair;
  readonly #certificate: x509.X509Certificate;
  /** The certificates from this authority up to its root, without the root. */
  readonly #chain: string;

  private constructor(keys: webcrypto.CryptoKeyPair, certificate: x509.X509Certificate, chain = '') {
    this.#keys = keys;
    this.#certificate = certificate;
    this.#chain = chain;
  }

  static async found(name: string): Promise<Authority> {
    const keys = await newKeys();
    const certificate = await x509.X509CertificateGenerator.createSelfSigned({
      ...validity(),
      serialNumber: '01',
      name: `CN=${name}`,
      keys,
      signingAlgorithm: ALGORITHM,
      extensions: [new x509.BasicConstraintsExtension(true, undefined, true)],
    });
    return new Authority(keys, certificate);
  }

  get cert(): string {
    return pemOf(this.#certificate);
  }

  /** Creates an intermediate authority. */
  async delegate(name: string): Promise<Authority> {
    const keys = await newKeys();
    const certificate = await this.#sign(keys, {
      subject: `CN=${name}`,
      extensions: [new x509.BasicConstraintsExtension(true, undefined, true)],
    });
    return new Authority(keys, certificate, pemOf(certificate) + this.#chain);
  }

  /** Issues a key and a certificate for one host. Without `host`, it is valid for no host. */
  async issue(
    host?: string,
    { commonName = 'server', organization = '', isExpired = false, extensions = [] as x509.Extension[] } = {},
  ): Promise<Issued> {
    const keys = await newKeys();
    const certificate = await this.#sign(keys, {
      subject: new x509.Name([
        ...(organization === '' ? [] : [{ O: [{ utf8String: organization }] }]),
        { CN: [{ utf8String: commonName }] },
      ]),
      extensions: [
        ...(host === undefined ? [] : [new x509.SubjectAlternativeNameExtension([{ type: isIP(host) ? 'ip' : 'dns', value: host }])]),
        ...extensions,
      ],
      ...(isExpired && { notAfter: new Date(Date.now() - DAY_MS / 2) }),
    });
    const key = x509.PemConverter.encode(await webcrypto.subtle.exportKey('pkcs8', keys.privateKey), 'PRIVATE KEY');
    return { key: `${key}\n`, cert: pemOf(certificate) + this.#chain, ca: this.cert };
  }

  #sign({ publicKey }: webcrypto.CryptoKeyPair, fields: Pick<x509.X509CertificateCreateParams, 'subject' | 'extensions' | 'notAfter'>) {
    return x509.X509CertificateGenerator.create({
      ...validity(),
      serialNumber: '02',
      issuer: this.#certificate.subject,
      publicKey,
      signingKey: this.#keys.privateKey,
      signingAlgorithm: ALGORITHM,
      ...fields,
    });
  }
}

function pemOf(certificate: x509.X509Certificate): string {
  return `${certificate.toString('pem')}\n`;
}

function newKeys(): Promise<webcrypto.CryptoKeyPair> {
  return webcrypto.subtle.generateKey(ALGORITHM, true, ['sign', 'verify']) as Promise<webcrypto.CryptoKeyPair>;
}

function validity() {
  const now = Date.now();
  return { notBefore: new Date(now - DAY_MS), notAfter: new Date(now + DAY_MS) };
}
