/**
 * Reads keys and certificates in ZooKeeper's formats: PEM, PKCS12 and JKS. The format is detected
 * from the content.
 */
import { createPrivateKey, X509Certificate } from 'node:crypto';
import { createRequire } from 'node:module';
import { fileText } from '@quorate/connect';
import type * as Jks from 'jks-js';
import type * as Forge from 'node-forge';

/** An unencrypted private key and its certificate chain, leaf first, as PEM. */
export interface KeyAndCertificates {
  readonly key: string;
  readonly cert: string;
}

const PEM = '-----BEGIN ';

/** Loads the key store libraries on demand. Loading them takes longer than starting a server. */
const load = createRequire(import.meta.url);

/** @throws Error that says what is wrong with the file or its password. */
export function readKeyStore(file: Uint8Array, password: string | undefined): KeyAndCertificates {
  const text = fileText(file);
  if (text.includes(PEM)) return { key: withoutPassword(text, password), cert: text };
  const { keys, certificates } = entriesOf(file, password);
  const [key] = keys;
  if (key === undefined) throw new Error('there is no private key in it');
  const isOwn = (certificate: string): boolean => new X509Certificate(certificate).checkPrivateKey(createPrivateKey(key));
  return { key, cert: [...certificates.filter(isOwn), ...certificates.filter((certificate) => !isOwn(certificate))].join('\n') };
}

/**
 * Returns all certificates in the file, as PEM.
 *
 * @throws the same errors as `readKeyStore`.
 */
export function readTrustStore(file: Uint8Array, password: string | undefined): string {
  const text = fileText(file);
  return text.includes(PEM) ? text : entriesOf(file, password).certificates.join('\n');
}

function withoutPassword(pem: string, passphrase: string | undefined): string {
  if (passphrase === undefined) return pem;
  return createPrivateKey({ key: pem, passphrase }).export({ type: 'pkcs8', format: 'pem' }) as string;
}

interface Entries {
  readonly keys: readonly string[];
  readonly certificates: readonly string[];
}

const JKS_BEGIN = [0xfe, 0xed, 0xfe, 0xed];
const DER_SEQUENCE = 0x30;

function entriesOf(file: Uint8Array, password: string | undefined): Entries {
  if (password === undefined) throw new Error('a key store needs its password');
  if (JKS_BEGIN.every((byte, at) => file[at] === byte)) return jksEntries(file, password);
  if (file[0] === DER_SEQUENCE) return pkcs12Entries(file, password);
  throw new Error('it is neither PEM nor PKCS12 nor JKS');
}

function jksEntries(file: Uint8Array, password: string): Entries {
  const { toPem } = load('jks-js') as typeof Jks;
  const entries = Object.values(toPem(Buffer.from(file), password));
  return {
    keys: entries.map(({ key }) => key).filter((key) => key !== undefined),
    certificates: entries.map(({ cert, ca }) => cert ?? ca).filter((pem) => pem !== undefined),
  };
}

function pkcs12Entries(file: Uint8Array, password: string): Entries {
  const { asn1, pkcs12, pki, pem } = load('node-forge') as typeof Forge;
  const der = asn1.fromDer(Buffer.from(file).toString('binary'));
  const store = pkcs12.pkcs12FromAsn1(der, password);
  const keys: string[] = [];
  const certificates: string[] = [];
  const written = (type: string, value: Forge.asn1.Asn1): string =>
    pem.encode({ type, body: asn1.toDer(value).getBytes() } as Parameters<typeof pem.encode>[0]);
  for (const { type, key, cert, asn1: value } of store.safeContents.flatMap(({ safeBags }) => safeBags)) {
    // The library parses only RSA keys and certificates, and returns others as raw ASN.1.
    if (type === pki.oids.certBag) certificates.push(written('CERTIFICATE', cert ? pki.certificateToAsn1(cert) : value));
    else if (type === pki.oids.keyBag || type === pki.oids.pkcs8ShroudedKeyBag)
      keys.push(written('PRIVATE KEY', key ? pki.wrapRsaPrivateKey(pki.privateKeyToAsn1(key)) : value));
  }
  return { keys, certificates };
}
