/**
 * Reads the keys and certificates of a PKCS12 file (RFC 7292).
 *
 * The library's own reader fails at a secret entry, and encodes each certificate anew, which breaks
 * a signature by RSA-PSS. So the library only parses and decrypts here.
 */
import { createHmac } from 'node:crypto';
import type * as Forge from 'node-forge';
import { loadForge } from '../../libraries.cjs';

type Value = Forge.asn1.Asn1;

export interface Pkcs12 {
  /** The functions that return the keys as PKCS8. A key may have a password of its own. */
  readonly keys: readonly (() => Buffer)[];
  readonly certificates: readonly { readonly der: Buffer; readonly isTrusted: boolean }[];
}

const ENCRYPTED_DATA = '1.2.840.113549.1.7.6';
const KEY_BAG = '1.2.840.113549.1.12.10.1.1';
const ENCRYPTED_KEY_BAG = '1.2.840.113549.1.12.10.1.2';
const CERTIFICATE_BAG = '1.2.840.113549.1.12.10.1.3';

/** The attribute by which Java marks a trusted certificate. */
const TRUSTED_KEY_USAGE = '2.16.840.1.113894.746875.1.1';

/** The purpose of a derived key, in appendix B.3. */
const FOR_MAC = 3;

/** @throws Error that says what is wrong with the file or its password. */
export function readPkcs12(file: Uint8Array, password: string): Pkcs12 {
  const [, authenticated, mac] = partsOf(parsed(Buffer.from(file)));
  const safes = bytesOf(at(authenticated, 1));
  if (mac !== undefined) checkMac(mac, safes, password);
  const bags = partsOf(parsed(safes)).flatMap((safe) => partsOf(parsed(contentOf(safe, password))));
  const ofType = (...types: readonly string[]): readonly Value[] => bags.filter((bag) => types.includes(typeOf(bag)));
  return {
    keys: ofType(KEY_BAG, ENCRYPTED_KEY_BAG).map((bag) => () => keyOf(bag, password)),
    certificates: ofType(CERTIFICATE_BAG).map((bag) => ({
      der: bytesOf(at(bag, 1, 0, 1)),
      isTrusted: partsOf(partsOf(bag)[2]).some((attribute) => typeOf(attribute) === TRUSTED_KEY_USAGE),
    })),
  };
}

function checkMac(mac: Value, safes: Buffer, password: string): void {
  const { asn1, md, pkcs12, pki, util } = loadForge();
  const algorithm = typeOf(at(mac, 0, 0));
  const name = pki.oids[algorithm] as 'sha1';
  const hash = md[name]?.create();
  if (hash === undefined) throw new Error(`its MAC has the unsupported algorithm ${algorithm}: export it again, or give a PEM file`);
  const [, salt, iterations] = partsOf(mac);
  const count = iterations === undefined ? 1 : asn1.derToInteger(iterations.value as string);
  const key = pkcs12.generateKey(password, util.createBuffer(bytesOf(salt).toString('binary')), FOR_MAC, count, hash.digestLength, hash);
  const expected = createHmac(name, Buffer.from(key.getBytes(), 'binary')).update(safes).digest();
  if (!expected.equals(bytesOf(at(mac, 0, 1)))) throw new Error('its password is wrong, or it is damaged');
}

function contentOf(safe: Value, password: string): Buffer {
  if (typeOf(safe) !== ENCRYPTED_DATA) return bytesOf(at(safe, 1));
  const [, algorithm, content] = partsOf(at(safe, 1, 0, 1));
  return decrypted(algorithm, content, password);
}

function keyOf(bag: Value, password: string): Buffer {
  const key = at(bag, 1, 0);
  if (typeOf(bag) === KEY_BAG) return Buffer.from(loadForge().asn1.toDer(key).getBytes(), 'binary');
  return decrypted(at(key, 0), at(key, 1), password);
}

/** A part of the library that its types omit. */
interface PasswordCiphers {
  readonly pbe: { getCipher(oid: string, parameters: Value, password: string): Forge.cipher.BlockCipher };
}

function decrypted(algorithm: Value | undefined, content: Value | undefined, password: string): Buffer {
  const { pki, util } = loadForge();
  const type = typeOf(algorithm);
  // The newer scheme takes bytes, and the older ones take characters.
  const secret = type === pki.oids.pkcs5PBES2 ? util.encodeUtf8(password) : password;
  const cipher = (pki as unknown as PasswordCiphers).pbe.getCipher(type, at(algorithm, 1), secret);
  cipher.update(util.createBuffer(bytesOf(content).toString('binary')));
  if (!cipher.finish()) throw new Error('its password is wrong, or its key has another one');
  return Buffer.from(cipher.output.getBytes(), 'binary');
}

function parsed(bytes: Buffer): Value {
  return loadForge().asn1.fromDer(bytes.toString('binary'));
}

function partsOf(value: Value | undefined): readonly Value[] {
  return Array.isArray(value?.value) ? value.value : [];
}

/** Returns the part to which some indexes lead. */
function at(value: Value | undefined, ...path: readonly number[]): Value {
  const found = path.reduce<Value | undefined>((outer, index) => partsOf(outer)[index], value);
  if (found === undefined) throw new Error('it is not PKCS12: give a key store or a PEM file');
  return found;
}

/** Returns the object identifier with which a value begins. */
function typeOf(value: Value | undefined): string {
  return loadForge().asn1.derToOid(bytesOf(at(value, 0)).toString('binary'));
}

/** Returns the bytes within a value. BER may split them into parts. */
function bytesOf(value: Value | undefined): Buffer {
  const { value: content } = at(value);
  return Array.isArray(content) ? Buffer.concat(content.map(bytesOf)) : Buffer.from(content, 'binary');
}
