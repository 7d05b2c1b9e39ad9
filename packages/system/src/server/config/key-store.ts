/**
 * Reads keys and certificates in ZooKeeper's formats: PEM, PKCS12 and JKS. The format is detected
 * from the content.
 */

import { createHash, createPrivateKey, X509Certificate } from 'node:crypto';
import { certificatesIn } from '@quorate/connect/internal';
import { lenientFileText } from '@quorate/protocol/internal';
import { ignoringErrors } from '../../ignoring-errors.js';
import { loadJks } from '../../libraries.cjs';
import { elements } from '../../net/tls/der.js';
import { type KeyChoice, keyChoice } from './key-choice.js';
import { readPkcs12 } from './pkcs12.js';

const PEM = '-----BEGIN ';
const PEM_KEY = /-----BEGIN ([A-Z\d ]*PRIVATE KEY)-----[\s\S]*?-----END \1-----\n/g;

/** @throws Error that says what is wrong with the file or its password. */
export function readKeyStore(file: Uint8Array, password: string | undefined): KeyChoice {
  const text = pemIn(file);
  if (text === undefined) {
    const { keys, certificates } = entriesOf(file, password);
    return keyChoice(
      readableKeys(keys),
      certificates.map(({ certificate }) => certificate),
    );
  }
  const keys = text.match(PEM_KEY) ?? [];
  if (keys.length > 1)
    return keyChoice(
      readableKeys(keys.map((key) => () => withoutPassword(key, password))),
      certificatesIn('cert', text).map((certificate) => new X509Certificate(certificate)),
    );
  const only = { key: withoutPassword(text, password), cert: text };
  return () => only;
}

/** Leaves out the keys that have another password, as Java does, unless none remains. */
function readableKeys(keys: Entries['keys']): readonly string[] {
  const [first] = keys;
  if (first === undefined) throw new Error('there is no private key in it');
  const readable = keys.flatMap((key) => ignoringErrors(key) ?? []);
  return readable.length > 0 ? readable : [first()];
}

/**
 * Returns the text of a PEM file; undefined for another format. OpenSSL needs each mark on a line
 * of its own, but ZooKeeper does not, and `cat` joins files that lack their last line end.
 */
function pemIn(file: Uint8Array): string | undefined {
  const text = lenientFileText(file);
  if (!text.includes(PEM)) return undefined;
  return text.replace(/(?<=\S)-----(?:BEGIN|END) /g, '\n$&').replace(/(-----END [A-Z\d ]+-----)(?:\r?\n)?/g, '$1\n');
}

/**
 * Returns the trusted certificates in the file, as PEM. As in Java (`PKIXParameters`), the chain of
 * a key entry is not among them. In a PEM file, all certificates are trusted.
 *
 * @throws the same errors as `readKeyStore`.
 */
export function readTrustStore(file: Uint8Array, password: string | undefined): string {
  const text = pemIn(file);
  if (text !== undefined) return text;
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

function pkcs12Entries(file: Uint8Array, password: string): Entries {
  const { keys, certificates } = readPkcs12(file, password);
  return {
    keys: keys.map((key) => () => pemOf(key())),
    certificates: certificates.map(({ der, isTrusted }) => ({ certificate: new X509Certificate(der), isTrusted })),
  };
}

function pemOf(pkcs8: Buffer): string {
  return createPrivateKey({ key: pkcs8, format: 'der', type: 'pkcs8' }).export({ type: 'pkcs8', format: 'pem' }) as string;
}
