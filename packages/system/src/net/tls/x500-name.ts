/**
 * Formats the subject of a certificate for an `x509` ACL, like Java's `X500Principal.getName`: RFC
 * 2253 with the last attribute first, as in `CN=client,O=Example`. An attribute without a name in
 * RFC 2253 is written as its OID, with its DER value in hexadecimal.
 */
import { type Element, elements } from './der.js';

/** RFC 2253, section 2.3. */
const NAMES: ReadonlyMap<string, string> = new Map([
  ['2.5.4.3', 'CN'],
  ['2.5.4.6', 'C'],
  ['2.5.4.7', 'L'],
  ['2.5.4.8', 'ST'],
  ['2.5.4.9', 'STREET'],
  ['2.5.4.10', 'O'],
  ['2.5.4.11', 'OU'],
  ['0.9.2342.19200300.100.1.1', 'UID'],
  ['0.9.2342.19200300.100.1.25', 'DC'],
]);

const BMP_STRING = 0x1e;
/** UTF8String, PrintableString, TeletexString, IA5String. */
const BYTE_STRINGS: ReadonlyMap<number, string> = new Map([
  [0x0c, 'utf-8'],
  [0x13, 'latin1'],
  [0x14, 'latin1'],
  [0x16, 'latin1'],
]);
const VERSION = 0xa0;

/**
 * Returns the subject of a DER certificate as Java spells it. If RFC 2253's minimal escaping gives
 * another text, that follows: stored ACLs may have this spelling. So an ACL matches
 * `CN=env\=prod,O=Team \#1` even if it leaves that `=` and `#` unescaped.
 *
 * @throws RangeError if the bytes are not a certificate.
 */
export function subjectNames(der: Uint8Array): readonly string[] {
  const certificate = elements(elements(der)[0]?.content)[0];
  const fields = elements(certificate?.content);
  // version, serialNumber, signature, issuer, validity, subject; the first may be absent.
  const subject = fields[fields[0]?.tag === VERSION ? 5 : 4];
  const parts = elements(subject?.content).map(({ content }) => elements(content));
  const spelled = (escaped: Escape): string =>
    parts
      .map((part) => part.map((each) => attribute(each, escaped)).join('+'))
      .reverse()
      .join(',');
  return [...new Set([spelled(escapedLikeJava), spelled(escapedMinimally)])];
}

type Escape = (text: string) => string;

function attribute({ content }: Element, escaped: Escape): string {
  const [type, value] = elements(content);
  if (type === undefined || value === undefined) throw new RangeError('an attribute has a type and a value');
  const oid = objectId(type.content);
  const name = NAMES.get(oid);
  const text = name === undefined ? undefined : textOf(value);
  return text === undefined ? `${name ?? oid}=#${Buffer.from(value.whole).toString('hex')}` : `${name}=${escaped(text)}`;
}

function textOf({ tag, content }: Element): string | undefined {
  const encoding = BYTE_STRINGS.get(tag);
  if (encoding !== undefined) return Buffer.from(content).toString(encoding as BufferEncoding);
  return tag === BMP_STRING ? Buffer.from(content).swap16().toString('utf16le') : undefined;
}

/** `sun.security.x509.AVA.toRFC2253String`. */
function escapedLikeJava(text: string): string {
  const characters = [...text];
  const isWord = (character: string): boolean => character !== ' ' && character !== '\r';
  const [first, last] = [characters.findIndex(isWord), characters.findLastIndex(isWord)];
  return characters
    .map((character, at) => {
      if (character === '\0') return '\\00';
      return at < first || at > last || ',=+<>#;"\\'.includes(character) ? `\\${character}` : character;
    })
    .join('');
}

/** RFC 2253, section 2.4. */
function escapedMinimally(text: string): string {
  return text
    .replace(/[,+"\\<>;]/g, '\\$&')
    .replace(/^[ #]/, '\\$&')
    .replace(/(?<!\\) $/, '\\ ');
}

function objectId(bytes: Uint8Array): string {
  const numbers: number[] = [];
  let number = 0;
  for (const byte of bytes) {
    number = number * 128 + (byte & 0x7f);
    if (byte >= 0x80) continue;
    // The first two arcs are encoded together: 40 times the first (0, 1 or 2) plus the second.
    if (numbers.length === 0) numbers.push(Math.min(2, Math.floor(number / 40)), number - 40 * Math.min(2, Math.floor(number / 40)));
    else numbers.push(number);
    number = 0;
  }
  return numbers.join('.');
}
