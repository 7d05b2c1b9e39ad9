/**
 * Reads keys and certificates in ZooKeeper's formats: PEM, PKCS12 and JKS. The format is detected
 * from the content.
 */

import { createHash, createPrivateKey, X509Certificate } from 'node:crypto';
import { lenientFileText } from '@quorate/protocol/internal';
import type * as Forge from 'node-forge';
import { loadForge, loadJks } from '../../libraries.cjs';
import { elements } from '../../net/tls/der.js';

/** An unencrypted private key and its certificate chain, leaf first, as PEM. */
export interface KeyAndCertificates {
  readonly key: string;
  readonly cert: string;
}

const PEM = '-----BEGIN ';

/** @throws Error that says what is wrong with the file or its password. */
export function readKeyStore(file: Uint8Array, password: string | undefined): KeyAndCertificates {
  const text = lenientFileText(file);
  if (text.includes(PEM)) return { key: withoutPassword(text, password), cert: text };
  const { keys, certificates } = entriesOf(file, password);
  const key = keys[0]?.();
  if (key === undefined) throw new Error('there is no private key in it');
  const all = certificates.map(({ certificate }) => certificate);
  const own = all.find((certificate) => certificate.checkPrivateKey(createPrivateKey(key)));
  if (own === undefined) throw new Error('there is no certificate for its private key in it');
  return { key, cert: chainOf(own, all).join('') };
}

/** Returns a certificate, its issuer, and so on. A store may hold unrelated certificates too. */
function chainOf(certificate: X509Certificate, all: readonly X509Certificate[]): readonly X509Certificate[] {
  const others = all.filter(({ raw }) => !raw.equals(certificate.raw));
  const issuer = others.find((other) => certificate.checkIssued(other));
  return issuer === undefined ? [certificate] : [certificate, ...chainOf(issuer, others)];
}

/**
 * Returns the trusted certificates in the file, as PEM. As in Java (`PKIXParameters`), the chain of
 * a key entry is not among them. In a PEM file, all certificates are trusted.
 *
 * @throws the same errors as `readKeyStore`.
 */
export function readTrustStore(file: Uint8Array, password: string | undefined): string {
  const text = lenientFileText(file);
  if (text.includes(PEM)) return text;
  const trusted = entriesOf(file, password).certificates.filter(({ isTrusted }) => isTrusted);
  if (trusted.length === 0)
    throw new Error('no certificate in it is marked as trusted: add one by keytool -importcert, or give a PEM file');
  return trusted.map(({ certificate }) => certificate).join('');
}

function withoutPassword(pem: string, passphrase: string | undefined): string {
  if (passphrase === undefined) return pem;
  return createPrivateKey({ key: pem, passphrase }).export({ type: 'pkcs8', format: 'pem' }) as string;
}

interface Entries {
  /** The functions that return the keys as PEM. The keys in a JKS trust store stay encrypted. */
  readonly keys: readonly (() => string)[];
  readonly certificates: readonly { readonly certificate: X509Certificate; readonly isTrusted: boolean }[];
}

const JKS_BEGIN = [0xfe, 0xed, 0xfe, 0xed];
const DER_SEQUENCE = 0x30;

function entriesOf(file: Uint8Array, password: string | undefined): Entries {
  if (JKS_BEGIN.every((byte, at) => file[at] === byte)) {
    if (password === undefined) throw new Error('a key store needs its password');
    return jksEntries(file, password);
  }
  if (file[0] !== DER_SEQUENCE)
    throw new Error(file.length === 0 ? 'it is empty' : 'it is neither PEM nor PKCS12 nor JKS. If it is PEM, save it as UTF-8');
  try {
    // As in ZooKeeper, a missing password is the empty one.
    return pkcs12Entries(file, password ?? '');
  } catch (cause) {
    throw password === undefined ? new Error('a key store needs its password', { cause }) : cause;
  }
}

function jksEntries(file: Uint8Array, password: string): Entries {
  const { parseJks } = loadJks();
  const entries = parseJks(Buffer.from(file), password);
  return {
    keys: entries.flatMap((entry) => ('chain' in entry ? () => jksKey(entry.protectedPrivateKey, password) : [])),
    certificates: entries.flatMap((entry) =>
      ('chain' in entry ? entry.chain : [entry.cert]).map(({ value }) => ({
        certificate: new X509Certificate(value),
        isTrusted: 'cert' in entry,
      })),
    ),
  };
}

const SHA1_BYTES = 20;

/**
 * Decrypts a key (`sun.security.provider.KeyProtector`); the library does so only for RSA, DSA and
 * EC. The data is a salt, the key XORed with a chain of SHA-1 digests, and a checksum.
 */
function jksKey(encrypted: Uint8Array, password: string): string {
  const data = elements(elements(encrypted)[0]?.content)[1]?.content ?? new Uint8Array(0);
  const secret = Buffer.from(password, 'utf16le').swap16();
  const digestOf = (bytes: Uint8Array): Buffer => createHash('sha1').update(secret).update(bytes).digest();
  let pad = data.subarray(0, SHA1_BYTES);
  const key = Buffer.from(data.subarray(SHA1_BYTES, -SHA1_BYTES)).map((byte, at) => {
    if (at % SHA1_BYTES === 0) pad = digestOf(pad);
    return byte ^ (pad[at % SHA1_BYTES] as number);
  });
  if (!digestOf(key).equals(data.subarray(-SHA1_BYTES))) throw new Error('its key must have the same password as the store');
  return pemOf(Buffer.from(key));
}

/** The attribute by which Java marks a trusted certificate in PKCS12. */
const TRUSTED_KEY_USAGE = '2.16.840.1.113894.746875.1.1';

function pkcs12Entries(file: Uint8Array, password: string): Entries {
  const { asn1, pkcs12, pki } = loadForge();
  // The library drops the attributes that it has no name for.
  pki.oids[TRUSTED_KEY_USAGE] ??= 'trustedKeyUsage';
  const trustMark = pki.oids[TRUSTED_KEY_USAGE];
  const store = pkcs12.pkcs12FromAsn1(asn1.fromDer(Buffer.from(file).toString('binary')), password);
  const bags = store.safeContents.flatMap(({ safeBags }) => safeBags);
  const derOf = (value: Forge.asn1.Asn1): Buffer => Buffer.from(asn1.toDer(value).getBytes(), 'binary');
  // The library parses only RSA keys and certificates, and returns others as raw ASN.1.
  return {
    keys: bags
      .filter(({ type }) => type === pki.oids.keyBag || type === pki.oids.pkcs8ShroudedKeyBag)
      .map((bag) => () => pemOf(derOf(bag.key ? pki.wrapRsaPrivateKey(pki.privateKeyToAsn1(bag.key)) : bag.asn1))),
    certificates: bags
      .filter(({ type }) => type === pki.oids.certBag)
      .map((bag) => ({
        certificate: new X509Certificate(derOf(bag.cert ? pki.certificateToAsn1(bag.cert) : bag.asn1)),
        isTrusted: trustMark in bag.attributes,
      })),
  };
}

function pemOf(pkcs8: Buffer): string {
  return createPrivateKey({ key: pkcs8, format: 'der', type: 'pkcs8' }).export({ type: 'pkcs8', format: 'pem' }) as string;
}
